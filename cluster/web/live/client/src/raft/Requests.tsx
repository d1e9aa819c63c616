// The last writes and reads of forwards, each with its answer.
import type { ForwardRequest, Frame } from "../types";
import { duration } from "../words";

const questionOf = (r: ForwardRequest) =>
  r.kind === "write" ? `Write ${r.value || "off"} for ${r.number}` : `Read ${r.number} (${r.kind})`;

function whenOf(took_us: number): string {
  if (took_us === 0) return "at once";
  return took_us < 1000 ? "in <1 ms" : `after ${duration(took_us)}`;
}

/** Only a wrong answer is red. A refusal is safe. */
function answerOf(r: ForwardRequest): [tone: string, text: string] {
  if (r.answered_us === null) return ["neutral", "no answer yet"];

  const when = whenOf(r.answered_us - r.asked_us);
  if (r.outcome === "refused") return ["inconclusive", `refused, ${when}`];
  if (r.outcome === "unknown") return ["inconclusive", `outcome unknown, ${when}`];

  const value = r.kind === "write" ? "acknowledged" : r.value || "no forward";
  return r.stale ? ["fail", `${value}. `] : ["pass", `${value}, ${when}`];
}

export function Requests({ frame }: { frame: Frame }) {
  return (
    <ol class="requests" aria-label="Writes and reads">
      {frame.raft.requests.map((r, i) => {
        const [tone, text] = answerOf(r);
        return (
          <li key={i} class={tone}>
            {questionOf(r)} at {r.node}: <b>{text}</b>
            {r.stale && <strong>Stale: it missed {r.missed || "a write"}</strong>}
          </li>
        );
      })}
    </ol>
  );
}
