// The connections between processes, and their traffic. The server computes the layout, as for the
// impact page.

import { Key } from "./Key";
import type { Census } from "./phones";
import type { Box, Fault, FrameProps, Wire } from "./types";
import { colourOf, count, isGone, toneOf } from "./words";

const FLOW_US = 1.5e6; // how long a call or a registration shows on its wire

interface Props extends FrameProps {
  census: Census;
  chosen: string;
  choose: (name: string) => void;
}

interface Look {
  wire: Wire;
  line: string;
  flow: string; // what moves along the line, if anything
  forth: boolean; // that direction is cut
  back: boolean;
  colour?: string;
}

const LINES: Record<string, string> = { mesh: "peers", far: "peers", private: "private", backup: "backup" };

/** Whether what `from` sends to `to` is lost. */
function blocks(fault: Fault, wire: Wire, from: string[], to: string[]): boolean {
  const meets = (side: string[], ends: string[]) => ends.some((name) => side.includes(name));
  const [first, second] = fault.sides;
  if (fault.kind === "unplug") return meets(first, from) || meets(first, to);
  if (!fault.detail.startsWith("partition") || fault.detail.includes("private") !== (wire.kind === "private"))
    return false;
  return (
    (meets(first, from) && meets(second, to)) ||
    (!fault.detail.includes("one-way") && meets(second, from) && meets(first, to))
  );
}

/** How a wire is drawn in this frame. */
function lookOf(wire: Wire, { frame, census }: Props): Look | [] {
  const index = frame.processes.findIndex((p) => p.name === wire.to);
  const to = frame.processes[index];
  const from = frame.processes.find((p) => wire.from.includes(p.name));
  if (!to) return [];

  const forth = frame.faults.some((f) => blocks(f, wire, wire.from, [wire.to]));
  const back = frame.faults.some((f) => blocks(f, wire, [wire.to], wire.from));
  const dead = isGone(to.standing) || isGone(from?.standing ?? "");
  const ofPhones = wire.kind === "home" || wire.kind === "backup";
  const pg = wire.kind === "cti" ? to : wire.kind === "controller" ? from : undefined;
  const serves = (group: string) => census.groups.get(group)?.[index] !== undefined;
  const used = !dead && (ofPhones ? wire.groups.some(serves) : pg?.standing === "active");

  let line = LINES[wire.kind] ?? "idle";
  if (line === "peers" && [from, to].some((p) => p?.raft?.member === "spare")) return []; // Raft does not use it
  if (dead) line = "dead";
  if (used) line = "used";
  if (forth || back) line = "cut";

  const isRecent = (us = -Infinity) => line === "used" && frame.at_us - us < FLOW_US;
  let flow = "";
  if (isRecent(Math.min(to.call_us, (pg ?? to).call_us))) flow = "calls";
  if (wire.groups.some((group) => isRecent(to.registered_us[group]))) flow = "registrations";
  return { wire, line, flow, forth, back, colour: ofPhones ? colourOf(index) : undefined };
}

function Link({ wire, line, flow, forth, back, colour, at_us }: Look & { at_us: number }) {
  if (forth || back) {
    // For a one-way cut, draw only the half of the wire at the end whose packets still arrive.
    return (
      <g class={`cut ${forth && back ? "" : "one-way"}`}>
        <title>{forth && back ? "cut" : `cut one way: ${forth ? wire.to : wire.box} hears nothing`}</title>
        <path
          d={wire.path}
          pathLength={100}
          stroke-dasharray={`${forth ? 0 : 50} ${forth && back ? 100 : 50} ${back ? 0 : 50} 100`}
        />
        <path class="trace" d={wire.path} />
        <path class="cross" d="M-4-4l8 8m0-8l-8 8" style={{ offsetPath: `path("${wire.path}")` }} />
      </g>
    );
  }
  return (
    <g class={`link ${line}`} style={{ color: colour }}>
      <path d={wire.path} />
      {flow && <path class={flow} d={wire.path} stroke-dashoffset={-((at_us / 25000) % 16)} />}
    </g>
  );
}

const sample = (line: string, text: string, flow?: string) => (
  <>
    <svg class={`link ${line}`} aria-hidden="true">
      <path class={flow} d="M4 5h17" />
    </svg>
    {text}
  </>
);

const entries = () => ({
  peers: sample("peers", "Raft"),
  private: sample("private", "private network"),
  idle: sample("idle", "idle"),
  backup: sample("backup", "backup"),
  used: sample("used", "in use"),
  dead: sample("dead", "one end down"),
  cut: "✕ cut",
  calls: sample("used", "calls", "calls"),
  registrations: sample("used", "registrations", "registrations"),
});

const HEADS: Record<string, string> = { "Unified CM": "Call servers", PG: "PG (Peripheral Gateway)" };

function Server({ box, frame, chosen, choose }: Props & { box: Box }) {
  const index = frame.processes.findIndex((p) => p.name === box.name);
  const p = frame.processes[index];
  if (!p) return null;
  const state =
    p.standing === "impaired" ? p.why : p.standing === "leader" ? `leader, term ${p.raft?.term}` : p.standing;
  const low = box.height < 50; // it has no room for the third line
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no button
    <g
      class={`server ${toneOf(p.standing)}`}
      role="button"
      tabindex={0}
      aria-pressed={chosen === p.name}
      aria-label={`${p.name}: ${state}`}
      onClick={() => choose(p.name)}
      onKeyDown={(e) => e.key === "Enter" && choose(p.name)}
    >
      <rect x={box.x} y={-box.height / 2} width={box.width} height={box.height} rx={9} />
      {p.raft && <path d={`M${box.x + 10} ${-box.height / 2}h${box.width - 20}`} stroke={colourOf(index)} />}
      <text class="name" x={box.x + box.width / 2} y={low ? -1 : -9}>
        {p.name}
      </text>
      <text class="state" x={box.x + box.width / 2} y={low ? 13 : 8}>
        {isGone(p.standing) && "✕ "}
        {state}
      </text>
      {!low && (
        <text x={box.x + box.width / 2} y={23}>
          {p.serves && p.phones > 0 ? count(p.phones, "phone") : box.note}
        </text>
      )}
    </g>
  );
}

function Group({ box }: { box: Box }) {
  return (
    <g class="group">
      <rect x={box.x} y={-24} width={box.width} height={48} rx={24} />
      <text class="state" x={box.x + box.width / 2} y={-2}>
        {box.note}
      </text>
      <text x={box.x + box.width / 2} y={13}>
        “{box.name}”
      </text>
    </g>
  );
}

export function Diagram(props: Props) {
  const { width, height, boxes, wires } = props.site.wiring;
  const looks = wires.flatMap((wire) => lookOf(wire, props));
  return (
    <>
      <svg
        class="diagram"
        viewBox={`0 0 ${width} ${height}`}
        style={{ minHeight: `${height * 0.55}px` }}
        aria-label="The cluster"
      >
        {looks.map((look) => (
          <Link key={look.wire.path} {...look} at_us={props.frame.at_us} />
        ))}
        {boxes.map((box) => (
          <g key={`${box.x} ${box.y}`} transform={`translate(0 ${box.y})`}>
            {box.head && (
              <text x={box.x + box.width / 2} y={18 - box.y}>
                {HEADS[box.head] ?? box.head}
              </text>
            )}
            {box.group ? <Group box={box} /> : <Server {...props} box={box} />}
          </g>
        ))}
      </svg>
      <Key entries={entries()} drawn={looks.flatMap((look) => [look.line, look.flow])} />
    </>
  );
}
