// The last writes and reads of forwards, each with its answer.
import type { ForwardRequest, Frame } from "../types";
import { duration } from "../words";

const questionOf = (r: ForwardRequest) =>
  r.kind === "write" ? `Write ${r.value || "off"} for ${r.number}` : `Read ${r.number} (${r.kind})`;

function answerOf(r: ForwardRequest): [tone: string, text: string] {
  if (r.answered_us === null) return ["neutral", "no answer yet"];

  const took = r.answered_us - r.asked_us;
  const when = took > 0 ? `after ${duration(took)}` : "at once";
  if (r.outcome !== "succeeded") return ["fail", `${r.outcome === "refused" ? "refused" : "outcome unknown"}, ${when}`];
  return ["pass", `${r.kind === "write" ? "acknowledged" : r.value || "no forward"}, ${when}`];
}

export function Requests({ frame }: { frame: Frame }) {
  return (
    <ol class="requests" aria-label="Writes and reads">
      {frame.raft.requests.map((r, i) => {
        const [tone, text] = answerOf(r);
        return (
          <li key={i} class={tone}>
            {questionOf(r)} at {r.node}: <b>{text}</b>
          </li>
        );
      })}
    </ol>
  );
}
