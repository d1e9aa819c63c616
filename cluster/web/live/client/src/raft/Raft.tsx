// The Raft view: the nodes and their messages, their logs, and one registration that waits for its entry.
import { useLayoutEffect } from "preact/hooks";
import { Action, whyNot } from "../Action";
import { News } from "../News";
import type { Playback } from "../playback";
import type { FrameProps } from "../types";
import { duration, isRaftOnly } from "../words";
import { useBlame, withBreaches } from "./blame";
import { isGuided, showsExtra } from "./extras";
import { Hands, InFlight } from "./Hands";
import { Headline } from "./Headline";
import { Logs } from "./Logs";
import { nodesOf } from "./nodes";
import { Phone } from "./Phone";
import { Requests } from "./Requests";
import { Ring } from "./Ring";
import { SpaceTime } from "./SpaceTime";
import { Steps } from "./Steps";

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

function Story(props: FrameProps & { playback: Playback }) {
  const { frame, playback } = props;
  return (
    <section class="story">
      {playback.traced.value && <h2>In flight</h2>}
      {playback.traced.value && <InFlight {...props} />}
      <h2>Votes and catch-ups</h2>
      <News
        items={withBreaches(frame.raft_news, playback.breaches.value, frame.at_us)}
        cut={frame.raft_news_cut}
        frame={frame}
        at={playback.at.value}
        seek={playback.pauseAt}
        precise
      />
      <LastStep {...props} />
    </section>
  );
}

export function Raft(props: FrameProps & { playback: Playback }) {
  const { site, frame, playback } = props;
  const nodes = nodesOf(frame);
  const blame = useBlame(props);
  useLayoutEffect(
    () => () => {
      playback.messagesSpan = 0;
    },
    [playback],
  );

  const hasTime = showsExtra(playback, "time");
  const hasSteps = isGuided(playback) && playback.simulation.value?.exercise;
  const hasPhone = showsExtra(playback, "phones") && !isRaftOnly(site);
  const hasVotes = showsExtra(playback, "votes");
  const hasSide = hasSteps || hasPhone || hasVotes;
  const isRoomy = !hasTime && nodes.length <= 3; // more logs need a column of their own
  if (!hasTime) playback.messagesSpan = site.election_timeout_us; // else SpaceTime asks for its own span

  return (
    <div class={`raft ${isRoomy ? "roomy" : ""} ${hasSide ? "" : "two-columns"}`}>
      <Headline {...props} nodes={nodes} breach={blame.breach} />
      <section class="nodes">
        <h2>
          Nodes
          {!whyNot() && (
            <Action
              playback={playback}
              label="Heal all"
              words={["heal", "--no-wait"]}
              lacks={!playback.present?.faults.length && "nothing is broken"}
            />
          )}
        </h2>
        <Ring {...props} nodes={nodes} blame={blame} />
      </section>
      <section class={whyNot() ? "controls-of-node only-read" : "controls-of-node"}>
        <Hands {...props} />
        {frame.raft.requests.length > 0 && <Requests frame={frame} />}
      </section>
      <div class="column middle">
        <Logs {...props} nodes={nodes} blame={blame} />
        {hasTime && <SpaceTime {...props} nodes={nodes} blame={blame} />}
      </div>
      {hasSide && (
        <div class="column side">
          {hasSteps && <Steps {...props} />}
          {hasPhone && <Phone {...props} nodes={nodes} />}
          {hasVotes && <Story {...props} />}
        </div>
      )}
    </div>
  );
}
