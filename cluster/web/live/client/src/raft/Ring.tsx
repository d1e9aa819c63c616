// The nodes in a ring, with their election timers, the links between them, and the messages on their way.
import type { Playback } from "../playback";
import type { Fault, FrameProps, Message } from "../types";
import type { Blame } from "./blame";
import { inFlight, kindOf, lostAt, nameOf, progressOf } from "./flight";
import { chosen, type Node, termColour, timeLeft } from "./nodes";
import { useSize } from "./size";

/** The picture is scaled to its element. It is this wide, and as high as the element's shape allows. */
const [WIDTH, LOWEST, HIGHEST] = [400, 290, 420];
/** The two directions between two nodes run this far from the middle line. */
const LANE = 6;
/** A lost message stays in the picture for this share of an election timeout. */
const LINGER = 0.08;

export type Point = [x: number, y: number];

function placeOf(nth: number, count: number, radius: number, height: number): Point {
  const angle = (2 * Math.PI * nth) / count;
  const [across, down] = [WIDTH / 2 - radius - 12, height / 2 - radius - 14];
  const lower = count <= 5 ? down / (count === 3 ? 4 : 14) : 0; // the ring's lowest point is a gap
  return [WIDTH / 2 - across * Math.sin(angle), height / 2 - 7 + lower - down * Math.cos(angle)];
}

/** The point at a share of the way from the rim of one node to the rim of another. */
export function along([ax, ay]: Point, [bx, by]: Point, radius: number, share: number, lane = LANE): Point {
  const length = Math.hypot(bx - ax, by - ay);
  const [dx, dy] = [(bx - ax) / length, (by - ay) / length];
  const far = radius + share * (length - 2 * radius);
  return [ax + dx * far - dy * lane, ay + dy * far + dx * lane];
}

/** Makes an element of the picture work like a button. */
const pressable = (pressed: boolean, press: () => void) => ({
  "aria-pressed": pressed,
  role: "button" as const,
  tabindex: 0,
  onClick: press,
  onKeyDown: (e: KeyboardEvent) => e.key === "Enter" && press(),
});

interface ServerProps {
  node: Node;
  at: Point;
  radius: number;
  now: number;
  blamed: boolean;
}

function Server({ node, at: [x, y], radius, now, blamed }: ServerProps) {
  const left = timeLeft(node, now);
  const pressed = chosen.value.node === node.name;
  const small = radius < 35;
  const whom = node.voted_for === node.name ? "itself" : node.voted_for;
  const vote = whom && `${small ? "vote:" : "voted for"} ${whom}`;
  return (
    <g
      class={`node ${node.tone} ${node.role} ${node.isolated ? "isolated" : ""} ${small ? "small" : ""} ${blamed ? "blamed" : ""}`}
      transform={`translate(${x} ${y})`}
      aria-label={`${node.name}: ${node.role}, term ${node.raft.term}`}
      {...pressable(pressed, () => {
        chosen.value = { node: node.name };
      })}
    >
      {blamed && <circle class="halo" r={radius + 4} />}
      <circle class="body" r={radius - 4} />
      {left !== undefined && (
        <circle class="timer" r={radius} pathLength={1} stroke-dasharray={`${left} 1`} transform="rotate(-90)" />
      )}
      <text
        class="name"
        y={-radius / 5}
        textLength={node.name.length > 7 ? 1.45 * radius : undefined}
        lengthAdjust="spacingAndGlyphs"
      >
        {node.name}
      </text>
      <text
        class="role"
        y={radius / 6}
        textLength={node.role.length > 9 ? 1.65 * radius : undefined}
        lengthAdjust="spacingAndGlyphs"
      >
        {node.role}
      </text>
      <text
        class="term"
        y={radius / 2 + 1}
        textLength={node.raft.term > 99 ? 1.25 * radius : undefined}
        lengthAdjust="spacingAndGlyphs"
        style={{ fill: termColour(node.raft.term) }}
      >
        term {node.raft.term}
      </text>
      <text class="vote" y={radius + 13}>
        {node.isolated ? "isolated" : vote}
      </text>
    </g>
  );
}

function Packet({ message, at: [x, y], choose }: { message: Message; at: Point; choose: () => void }) {
  const kind = kindOf(message);
  const sign = { granted: "✓", refusal: "✕", ballot: "?", read: "r" }[kind];
  const entry = message.type === "append" ? (message.fields.prev ?? 0) + 1 : "⋯";
  const label = kind === "data" ? `${entry}` : sign;
  const width = Math.max(18, 7 * (label?.length ?? 0) + 4);
  return (
    <g
      class={`packet ${kind} ${chosen.value.message === message.number ? "chosen" : ""}`}
      transform={`translate(${x} ${y})`}
      onPointerDown={choose}
    >
      <title>{nameOf(message)}</title>
      <circle class="reach" r={13} />
      {kind === "data" ? <rect x={-width / 2} y={-9} width={width} height={18} rx={4} /> : <circle r={label ? 8 : 5} />}
      <text y={4}>{label}</text>
    </g>
  );
}

/** A message that has helped to break a rule. It has arrived, so its whole way is drawn. */
function Culprit({ message, from, to, radius }: { message: Message; from: Point; to: Point; radius: number }) {
  const at = (share: number) => along(from, to, radius + 6, share);
  const degrees = (Math.atan2(to[1] - from[1], to[0] - from[0]) * 180) / Math.PI;
  return (
    <g class="culprit">
      <title>{nameOf(message)}</title>
      <path d={`M${at(0)}L${at(1)}`} />
      <path d="M-9-6l9 6l-9 6" transform={`translate(${at(1)}) rotate(${degrees})`} />
      <text transform={`translate(${at(0.5)})`} y={4}>
        {kindOf(message) === "granted" ? "vote" : message.text}
      </text>
    </g>
  );
}

/** The directions in which a fault cuts the visible network. */
function cutsOf(fault: Fault): [string, string][] {
  if (fault.kind !== "partition" && fault.kind !== "one_way") return [];

  const [first, second] = fault.sides;
  const forth = first.flatMap((a) => second.map((b): [string, string] => [a, b]));
  return fault.kind === "one_way" ? forth : [...forth, ...forth.map(([a, b]): [string, string] => [b, a])];
}

/** Each direction between two nodes that is cut or unplugged, as "FROM,TO". */
export function cutsAmong(nodes: Node[], faults: Fault[]): Set<string> {
  const cut = new Set(faults.flatMap(cutsOf).map((pair) => pair.join()));
  return new Set(
    nodes.flatMap((a) =>
      nodes.flatMap((b) => {
        const key = `${a.name},${b.name}`;
        return a !== b && (a.isolated || b.isolated || cut.has(key)) ? key : [];
      }),
    ),
  );
}

/** During a cut the whole links stand out, because they show the sides. An arrow marks a direction that still works. */
function Links({ places, cuts, radius }: { places: Map<string, Point>; cuts: Set<string>; radius: number }) {
  const pairs = [...places].flatMap((a, i) => [...places].slice(i + 1).map((b) => [...a, ...b] as const));
  return (
    <g class={cuts.size > 0 ? "mesh parted" : "mesh"}>
      {pairs.map(([a, first, b, second]) => {
        const [forth, back] = [cuts.has(`${a},${b}`), cuts.has(`${b},${a}`)];
        const [from, to] = forth ? [second, first] : [first, second];
        const at = (share: number) => along(from, to, radius, share, 0);
        const degrees = (Math.atan2(to[1] - from[1], to[0] - from[0]) * 180) / Math.PI;
        return (
          <g key={`${a} ${b}`}>
            <path class={forth || back ? "severed" : "intact"} d={`M${at(0)}L${at(1)}`} />
            {forth !== back && (
              <path d="M-9 0H7m-6-6l6 6l-6 6" transform={`translate(${at(0.5)}) rotate(${degrees})`} />
            )}
          </g>
        );
      })}
    </g>
  );
}

export function Ring({
  site,
  frame,
  playback,
  nodes,
  blame,
}: FrameProps & { playback: Playback; nodes: Node[]; blame: Blame }) {
  const now = frame.at_us;
  const size = useSize();
  const height = Math.min(Math.max(LOWEST, (WIDTH * size.height) / (size.width || 1)), HIGHEST);
  const radius = nodes.length > 6 ? 32 : 40;
  const places = new Map(nodes.map((node, i) => [node.name, placeOf(i, nodes.length, radius, height)]));
  const between = (from: string, to: string, share: number) => {
    const [a, b] = [places.get(from), places.get(to)];
    return a && b && along(a, b, radius, share);
  };

  const messages = playback.messages.value;
  const lost = messages.filter((m) => {
    const since = now - (lostAt(m) ?? Infinity);
    return since >= 0 && since < LINGER * site.election_timeout_us;
  });
  return (
    <div class="ring" ref={size.ref}>
      <svg viewBox={`0 0 ${WIDTH} ${height}`} aria-label="The nodes and their messages">
        <Links places={places} cuts={cutsAmong(nodes, frame.faults)} radius={radius} />
        {nodes.map((node) => (
          <Server
            key={node.name}
            node={node}
            at={places.get(node.name) ?? [0, 0]}
            radius={radius}
            now={now}
            blamed={blame.nodes.includes(node.name)}
          />
        ))}
        {blame.messages.map((m) => {
          const [from, to] = [places.get(m.from), places.get(m.to)];
          return from && to && <Culprit key={m.number} message={m} {...{ from, to, radius }} />;
        })}
        {lost.map((m) => {
          const at = between(m.from, m.to, progressOf(m, now));
          return at && <path key={m.number} class="lost" d={`M${at}m-5-5l10 10m0-10l-10 10`} />;
        })}
        {messages.map((m) => {
          const at = inFlight(m, now) && between(m.from, m.to, progressOf(m, now));
          const choose = () => {
            playback.pauseAt(now);
            chosen.value = { message: m.number };
          };
          return at && <Packet key={m.number} message={m} at={at} choose={choose} />;
        })}
      </svg>
    </div>
  );
}
