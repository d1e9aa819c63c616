// The servers of a lesson, large enough for a projector, with the phone and the messages in words.
import { kindOf, progressOf } from "../raft/flight";
import { type Node, nodesOf, timeLeft } from "../raft/nodes";
import { along, type Point } from "../raft/Ring";
import type { Place } from "./guide";
import { appliedOf, type Marks, phoneOf } from "./marks";

const [WIDTH, HEIGHT, RADIUS, LANE] = [560, 420, 54, 19];
/** Above and below the servers, for their notes. */
const MARGIN = RADIUS + 30;

function pointOf(nth: number, count: number): Point {
  if (count === 1) return [WIDTH / 2, MARGIN + 30];

  const angle = (i: number) => (2 * Math.PI * i) / count;
  const depth = (1 - Math.cos(angle(nth))) / (1 - Math.cos(angle(Math.floor(count / 2))));
  return [WIDTH / 2 - (WIDTH / 2 - RADIUS - 6) * Math.sin(angle(nth)), MARGIN + depth * (HEIGHT - 2 * MARGIN)];
}

export function roleOf({ shows }: Place, node: Node): string {
  if (node.role === "down") return "crashed";
  if (!shows("roles") && !node.stopped && node.role !== "spare") return "";
  return node.role === "pre-vote" ? "candidate" : node.role;
}

export function noteOf(place: Place, node: Node): string {
  if (place.shows("registry")) return `registry: phone at ${appliedOf(place, node, "node") ?? "…"}`;
  if (place.shows("forwards")) return `applied: ${appliedOf(place, node, "forward") ?? "nothing"}`;

  // A vote of an earlier term would read as one in this election.
  const outdated = place.frame.processes.some((other) => (other.raft?.term ?? 0) > node.raft.term);
  if (!place.shows("votes") || !node.voted_for || node.stopped || outdated) return "";
  return `voted for ${node.voted_for === node.name ? "itself" : node.voted_for}`;
}

/** Two leaders are possible only in different terms, so a picture that has two must say those. */
export const hasRivals = ({ frame }: Place) => nodesOf(frame).filter((node) => node.role === "leader").length > 1;

function Server({ place, node, at: [x, y] }: { place: Place; node: Node; at: Point }) {
  const role = roleOf(place, node);
  const left = place.shows("timers") ? timeLeft(node, place.frame.at_us) : undefined;
  const showsTerm = place.shows("terms") || (place.shows("roles") && hasRivals(place));
  const lines = [node.name, role, showsTerm && `term ${node.raft.term}`].filter(Boolean);
  return (
    <g class={`machine is-${role}`} transform={`translate(${x} ${y})`}>
      <circle r={RADIUS - 4} />
      {left !== undefined && (
        <circle
          class="countdown"
          r={RADIUS + 2}
          pathLength={1}
          stroke-dasharray={`${left} 1`}
          transform="rotate(-90)"
        />
      )}
      {lines.map((line, i) => (
        <text key={i} class={i === 0 ? "name" : ""} y={22 * (i - lines.length / 2) + 18}>
          {line}
        </text>
      ))}
      <text y={y < HEIGHT / 2 ? -RADIUS - 12 : RADIUS + 24}>{noteOf(place, node)}</text>
    </g>
  );
}

function Handset({ place: { frame }, points }: { place: Place; points: Map<string, Point> }) {
  const { node, state } = phoneOf(frame);
  const to = points.get(node ?? "");
  const [x, y] = [WIDTH / 2, 275];
  return (
    <g class="handset">
      {to && <path d={`M${x} ${y}L${to}`} />}
      <rect x={x - 86} y={y - 27} width={172} height={54} rx={8} />
      <text class="name" x={x} y={y - 4}>
        phone
      </text>
      <text x={x} y={y + 17}>
        {state}
      </text>
    </g>
  );
}

function Letter({
  packet: { message, words, lost },
  from,
  to,
  now,
}: {
  packet: Marks["packets"][0];
  from: Point;
  to: Point;
  now: number;
}) {
  const [x, y] = along(from, to, RADIUS + 25, progressOf(message, now), LANE);
  const text = lost ? `${words} lost` : words;
  const width = 10 * text.length + 40;
  const degrees = (Math.atan2(to[1] - from[1], to[0] - from[0]) * 180) / Math.PI;
  const side = to[0] < from[0] ? -1 : 1;
  return (
    <g class={`letter ${lost ? "missing" : kindOf(message)}`} transform={`translate(${x} ${y})`}>
      <title>{`${message.from} to ${message.to}`}</title>
      <rect x={-width / 2} y={-15} width={width} height={30} rx={15} />
      <text x={-10 * side} y={6}>
        {text}
      </text>
      <path d="M-8 0H8m-6-6l6 6l-6 6" transform={`translate(${side * (width / 2 - 17)}) rotate(${degrees})`} />
    </g>
  );
}

export function Scene({ place, marks: { nodes, packets, cuts, wired } }: { place: Place; marks: Marks }) {
  const points = new Map(nodes.map((node, i) => [node.name, pointOf(i, nodes.length)]));
  const pairs = [...points].flatMap((a, i) => [...points].slice(i + 1).map((b) => [...a, ...b] as const));
  return (
    <svg class="scene" viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-label="The servers">
      {wired &&
        pairs.map(([a, from, b, to]) => (
          <path
            key={`${a} ${b}`}
            class={cuts.has(`${a},${b}`) || cuts.has(`${b},${a}`) ? "cable broken" : "cable"}
            d={`M${from}L${to}`}
          />
        ))}
      {place.shows("phone") && <Handset place={place} points={points} />}
      {nodes.map((node, i) => (
        <Server key={node.name} place={place} node={node} at={pointOf(i, nodes.length)} />
      ))}
      {packets.map((packet) => {
        const [from, to] = [points.get(packet.message.from), points.get(packet.message.to)];
        return from && to && <Letter key={packet.message.number} {...{ packet, from, to }} now={place.frame.at_us} />;
      })}
    </svg>
  );
}
