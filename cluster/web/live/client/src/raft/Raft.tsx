// The Raft view: the nodes and their messages, their logs, and one registration that waits for its entry.
import { useLayoutEffect } from "preact/hooks";
import { Action, whyNot } from "../Action";
import { News } from "../News";
import type { Playback } from "../playback";
import type { FrameProps } from "../types";
import { duration, isRaftOnly } from "../words";
import { Hands, InFlight } from "./Hands";
import { Logs } from "./Logs";
import { nodesOf } from "./nodes";
import { Phone } from "./Phone";
import { Requests } from "./Requests";
import { Ring } from "./Ring";
import { SpaceTime } from "./SpaceTime";

function LastStep({ frame }: FrameProps) {
  const { step, step_us } = frame.raft;
  if (step.length === 0) return null;

  const ago = frame.at_us - step_us;
  return (
    <p class="last-step">
      <b>{ago < 1000 ? "Now" : `${duration(ago)} ago`}:</b> {step.join("; ")}.
    </p>
  );
}

export function Raft(props: FrameProps & { playback: Playback }) {
  const { frame, playback } = props;
  const nodes = nodesOf(frame);
  useLayoutEffect(
    () => () => {
      playback.messagesSpan = 0;
    },
    [playback],
  );

  return (
    <div class="raft">
      <section class="nodes">
        <h2>
          Nodes
          {!!playback.present?.faults.length && !whyNot() && (
            <Action playback={playback} label="Heal all" words={["heal", "--no-wait"]} />
          )}
        </h2>
        <Ring {...props} nodes={nodes} />
        <Hands {...props} />
        {frame.raft.requests.length > 0 && <Requests frame={frame} />}
      </section>
      <div class="column">
        <Logs {...props} nodes={nodes} />
        <SpaceTime {...props} nodes={nodes} />
      </div>
      <div class="column">
        {!isRaftOnly(props.site) && <Phone {...props} nodes={nodes} />}
        <section class="story">
          {playback.traced.value && <h2>In flight</h2>}
          {playback.traced.value && <InFlight {...props} />}
          <h2>Votes and catch-ups</h2>
          <News items={frame.raft_news} cut={frame.raft_news_cut} frame={frame} seek={playback.pauseAt} precise />
          <LastStep {...props} />
        </section>
      </div>
    </div>
  );
}
