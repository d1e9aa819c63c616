// One phone's registration on its way through the log: what the consensus is for.
import { Action, whyNot } from "../Action";
import type { Playback } from "../playback";
import type { FrameProps, Registration } from "../types";
import { duration } from "../words";
import type { Node } from "./nodes";

function stagesOf(r: Registration, voters: number): [done: boolean, text: string][] {
  if (r.provisional) {
    return [
      [true, `Phone ${r.phone} asks ${r.node}`],
      [true, `${r.node} has no quorum, and answers without a commit`],
    ];
  }

  const majority = Math.floor(voters / 2) + 1;
  const holds = r.term && !r.committed_us ? ` (${r.holders.length} of ${voters})` : "";
  return [
    [true, `Phone ${r.phone} asks ${r.node}`],
    [!!r.index, `The leader appends its entry${r.index ? `, ${r.index}` : ""}`],
    [!!r.committed_us || r.holders.length >= majority, `A majority stores that${holds}`],
    [!!r.committed_us, "The leader commits it"],
  ];
}

function Outcome({ registration: r, now }: { registration: Registration; now: number }) {
  if (!r.answered_us) return <li class="waits">The phone has waited {duration(now - r.asked_us)}</li>;
  if (r.refused) return <li class="refused">Refused: {r.refused}</li>;
  return (
    <li class="done">
      {r.provisional ? "Provisionally registered" : "Registered"}, after {duration(r.answered_us - r.asked_us)}
    </li>
  );
}

export function Phone({ site, frame, playback, nodes }: FrameProps & { playback: Playback; nodes: Node[] }) {
  const { registration } = frame.raft;
  const voters = nodes.filter((node) => node.raft.member === "voter").length;
  const stages = registration ? stagesOf(registration, voters) : [];
  return (
    <section class="phone">
      <h2>
        Meanwhile, a phone
        {!whyNot() && (
          <Action playback={playback} label="Register" words={["phone", `${site.phones[0]?.number}`, "register"]} />
        )}
      </h2>
      {registration ? (
        <ol>
          {stages.map(([done, text], i) => (
            <li key={i} class={done ? "done" : ""}>
              {text}
            </li>
          ))}
          <Outcome registration={registration} now={frame.at_us} />
        </ol>
      ) : (
        <p class="soft">No phone has asked yet.</p>
      )}
    </section>
  );
}
