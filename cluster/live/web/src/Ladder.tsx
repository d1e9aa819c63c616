// The ladder diagram of one call: each step is an arrow from the process of the previous step.
// A SIP message is an arrow between its node and its device, which has a column of its own.
import { rehome, useAnswer } from "./api";
import { Prose } from "./Prose";
import type { Playback } from "./playback";
import type { Frame } from "./types";
import { duration } from "./words";

const COLUMN = 46;

interface Step {
  at: string | null;
  process: string | null;
  kind: string;
  text: string;
  sip_device?: string;
}

function Arrow({ from, to }: { from: number; to: number }) {
  const back = to > from ? -7 : 7;
  return <path d={`M${from} 10H${to}l${back} -3v6L${to} 10`} />;
}

export function Ladder({ call, playback, frame }: { call: string; playback: Playback; frame: Frame }) {
  const { value, error } = useAnswer(call, () =>
    rehome<{ story: Step[] }>("tcd", "--call", call, ...(playback.run ? ["--run", playback.run] : [])),
  );
  if (!value)
    return (
      <p class="soft">
        <Prose text={error ?? "Reading the events of this call …"} />
      </p>
    );
  const names = [
    ...new Set(
      value.story.flatMap((step) => [step.sip_device, step.process]).filter((name) => name && name !== "guest"),
    ),
  ];
  const column = (name?: string | null) => (names.indexOf(name) + 0.5) * COLUMN;
  const x = (step?: Step) => column(step?.process);
  const timeOf = (step?: Step) => Date.parse(step?.at ?? "") * 1000;
  return (
    <table class="ladder">
      <thead>
        <tr>
          <th class="n">Later by</th>
          <th>
            {names.map((name) => (
              <span key={name} title={name ?? ""}>
                {name}
              </span>
            ))}
          </th>
          <th />
        </tr>
      </thead>
      <tbody>
        {value.story.map((step, i, all) => {
          const from = x(all.findLast((other, k) => k < i && x(other) > 0) ?? step);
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
                {step.sip_device && (
                  <svg aria-label={step.sip_device}>
                    {step.kind === "sip_sent" ? (
                      <Arrow from={x(step)} to={column(step.sip_device)} />
                    ) : (
                      <Arrow from={column(step.sip_device)} to={x(step)} />
                    )}
                  </svg>
                )}
                {x(step) > 0 && !step.sip_device && (
                  <svg aria-label={step.process ?? ""}>
                    <path d={`M${from} 10H${x(step)}`} />
                    <circle cx={x(step)} cy={10} r={4} />
                  </svg>
                )}
              </td>
              <td>{step.text}</td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
