// The ladder diagram of one call. Each device, node and other process of its story has a lane, so a phone that re-homes
// loses one node, and registers at the next.
import { rehome, useAnswer } from "./api";
import { Prose } from "./Prose";
import type { Playback } from "./playback";
import type { FrameProps, Site } from "./types";
import { duration } from "./words";

const COLUMN = 46;
const LOSSES = ["fault", "device_lost", "provider_down", "node_down"];
const MOVES = ["registered", "register_acked"];

interface Step {
  at: string | null;
  kind: string;
  text: string;
  /** From where to where; none for a fault of the network, or a record without an event. */
  lanes?: string[];
}

/** The devices, then the nodes, then the other processes. */
function lanesOf(story: Step[], site: Site) {
  const rank = (name: string) => site.processes.findIndex((process) => process.name === name);
  return [...new Set(story.flatMap((step) => step.lanes ?? []))].sort((a, b) => rank(a) - rank(b));
}

function Rung({ step, names }: { step: Step; names: string[] }) {
  const [from, to] = (step.lanes ?? []).map((name) => (names.indexOf(name) + 0.5) * COLUMN);
  if (from === undefined || to === undefined) return null;

  const label = [...new Set(step.lanes)].join(" to ");
  if (LOSSES.includes(step.kind))
    return (
      <svg aria-label={label} class="lost">
        <path d={`M${from} 10H${to}`} stroke-dasharray="3" />
        <path d={`M${to - 4} 6l8 8m0 -8l-8 8`} />
      </svg>
    );

  const back = to > from ? -7 : 7;
  return (
    <svg aria-label={label} class={MOVES.includes(step.kind) ? "moved" : ""}>
      {from === to ? <circle cx={to} cy={10} r={4} /> : <path d={`M${from} 10H${to}l${back} -3v6L${to} 10`} />}
    </svg>
  );
}

export function Ladder({ call, playback, site, frame }: FrameProps & { call: string; playback: Playback }) {
  const { value, error } = useAnswer(call, () =>
    rehome<{ story: Step[] }>("tcd", "--call", call, ...(playback.run ? ["--run", playback.run] : [])),
  );
  if (!value)
    return (
      <p class="soft">
        <Prose text={error ?? "Reading the events of this call …"} />
      </p>
    );
  const names = lanesOf(value.story, site);
  const timeOf = (step?: Step) => Date.parse(step?.at ?? "") * 1000;
  return (
    <table class="ladder">
      <thead>
        <tr>
          <th class="n">Later by</th>
          <th>
            {names.map((name) => (
              <span key={name} title={name}>
                {name}
              </span>
            ))}
          </th>
          <th />
        </tr>
      </thead>
      <tbody>
        {value.story.map((step, i, all) => {
          const later = timeOf(step) - timeOf(all[i - 1] ?? step);
          return (
            <tr key={i} class={step.kind === "fault" ? "worst" : ""}>
              <td class="n">
                {step.at && (
                  <button
                    type="button"
                    title="Wind to this step"
                    onClick={() => playback.pauseAt(timeOf(step) - frame.wall_us + frame.at_us + 1000)}
                  >
                    +{duration(later)}
                  </button>
                )}
              </td>
              <td class="rungs" style={{ width: `${names.length * COLUMN}px` }}>
                <Rung step={step} names={names} />
              </td>
              <td>{step.text}</td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
