// A space-time diagram: one line for each node, and an arrow for each message from its sending to its arrival.
import { scaleLinear } from "d3-scale";
import { useState } from "preact/hooks";
import { get, useAnswer } from "../api";
import { Key } from "../Key";
import type { Playback } from "../playback";
import type { FrameProps, Message } from "../types";
import { duration } from "../words";
import type { Blame } from "./blame";
import { fateOf, isBallot, kindOf, lostAt, nameOf, progressOf } from "./flight";
import { chosen, type Node } from "./nodes";
import { useSize } from "./size";

const [LABEL, TOP, AXIS] = [50, 8, 16];
/** How many election timeouts before its winner an election is looked for. */
const ELECTION = 4;

/** The messages of the last election that had a winner, from its first vote request on. */
function useElection({ site, frame, playback }: FrameProps & { playback: Playback }, wanted: boolean) {
  const [won, before] = [frame.terms.at(-1), frame.terms.at(-2)];
  const won_us = won?.at_us ?? 0;
  const from_us = Math.max(before?.at_us ?? 0, won_us - ELECTION * site.election_timeout_us);
  const { value } = useAnswer(`${wanted} ${won_us} ${playback.changes.value}`, async () =>
    wanted ? get<{ messages: Message[] }>("messages", { run: playback.run, from_us, until_us: won_us }) : undefined,
  );

  const ballots = value?.messages.filter((m) => isBallot(m) && m.sent_us > from_us && m.sent_us <= won_us) ?? [];
  const first = ballots[0]?.sent_us ?? won_us;
  const margin = Math.max((won_us - first) / 20, 100);
  return { won, messages: ballots, from: first - margin, until: won_us + margin };
}

interface ArrowProps {
  message: Message;
  now: number;
  x: (us: number) => number;
  y: (node: string) => number;
  blamed: boolean;
  choose: () => void;
}

const hasFailed = (m: Message, now: number) =>
  m.number && !["received", "in flight", "delayed"].includes(fateOf(m, now));

function Arrow({ message: m, now, x, y, blamed, choose }: ArrowProps) {
  const lost = lostAt(m);
  const due = m.delayed_until_us ?? m.due_us ?? m.sent_us;
  const end = Math.min(now, lost ?? m.received_us ?? due);
  const share = m.number ? Math.min(progressOf(m, end), 1) : 1;
  const tip = [x(end), y(m.from) + share * (y(m.to) - y(m.from))];
  return (
    <g
      class={`arrow ${kindOf(m)} ${m.number && chosen.value.message === m.number ? "chosen" : ""} ${blamed ? "blamed" : ""}`}
      onPointerDown={choose}
    >
      <title>{`${nameOf(m)} (term ${m.term})`}</title>
      <path class="reach" d={`M${x(m.sent_us)} ${y(m.from)}L${tip}`} />
      <path
        d={`M${x(m.sent_us)} ${y(m.from)}L${tip}`}
        stroke-dasharray={m.type.startsWith("pre_") ? "4 2" : undefined}
      />
      {hasFailed(m, now) ? (
        <path class="lost" d={`M${tip}m-3-3l6 6m0-6l-6 6`} />
      ) : (
        <circle cx={tip[0]} cy={tip[1]} r={2.5} />
      )}
    </g>
  );
}

export function SpaceTime({
  nodes,
  blame,
  ...props
}: FrameProps & { playback: Playback; nodes: Node[]; blame: Blame }) {
  const { site, frame, playback } = props;
  const { ref, width, height: room } = useSize();
  const [choice, setChoice] = useState<number>();
  const spans = playback.traced.value ? [1, 4].map((n) => n * site.election_timeout_us) : [];
  const span = choice ?? spans[0] ?? 0;
  const election = useElection(props, span === 0);
  playback.messagesSpan = spans.length > 0 ? Math.max(span, site.election_timeout_us) : 0;

  const now = frame.at_us;
  const [from, until] = span === 0 ? [election.from, election.until] : [now - span, now];
  const messages = span === 0 ? election.messages : playback.messages.value.filter((m) => m.sent_us <= now);
  const shown = nodes.filter((node) => node.role !== "spare" || messages.some((m) => m.to === node.name));

  const pitch = Math.min(70, Math.max(0, room - AXIS - 2 * TOP) / Math.max(1, shown.length - 1));
  const height = 2 * TOP + pitch * (shown.length - 1);
  const x = scaleLinear([from, until], [LABEL, width - 10]);
  const y = (name: string) => TOP + pitch * shown.findIndex((node) => node.name === name);
  const origin = span === 0 ? (election.won?.at_us ?? 0) : now;
  const ticks = scaleLinear([from - origin, until - origin], [0, 1]).ticks(width > 450 ? 5 : 3);

  const drawn = messages.map((m) => kindOf(m).replace("acknowledgement", "heartbeat"));
  if (messages.some((m) => hasFailed(m, now))) drawn.push("lost");
  if (frame.terms.some((term) => term.at_us >= from)) drawn.push("won");
  return (
    <section class="space-time">
      <h2>
        Messages in time
        <select aria-label="Span of the diagram" value={span} onChange={(e) => setChoice(+e.currentTarget.value)}>
          {spans.map((us) => (
            <option key={us} value={us}>
              the last {duration(us)}
            </option>
          ))}
          <option value={0}>the last election{election.won && `, for term ${election.won.term}`}</option>
        </select>
      </h2>
      <div ref={ref} class="sheet" style={{ minHeight: `${AXIS + 2 * TOP + 11 * (shown.length - 1)}px` }}>
        <svg width={width} height={height + AXIS} aria-label="The messages between the nodes over time">
          {shown.map((node) => (
            <path key={node.name} class="grid" d={`M${LABEL} ${y(node.name)}H${width}`} />
          ))}
          {messages.map((m, i) => (
            <Arrow
              key={m.number ?? i}
              {...{ message: m, now, x, y }}
              blamed={blame.messages.some((one) => one.number === m.number)}
              choose={() => {
                playback.pauseAt(Math.min(now, m.sent_us + ((m.due_us ?? m.sent_us) - m.sent_us) / 2));
                chosen.value = { message: m.number };
              }}
            />
          ))}
          {frame.terms.map(
            (term) =>
              term.at_us >= from && (
                <g
                  key={`${term.term} ${term.leader}`}
                  class={term.term === blame.breach?.term ? "won blamed" : "won"}
                  transform={`translate(${x(term.at_us)} ${y(term.leader)})`}
                >
                  <title>{`${term.leader} wins term ${term.term}`}</title>
                  <circle r={7} />
                  <text y={3.5}>{term.term}</text>
                </g>
              ),
          )}
          <rect class="labels" width={LABEL - 4} height={height} />
          {shown.map((node) => (
            <text key={node.name} class="ink" y={y(node.name) + 4}>
              {node.name.slice(-8)}
            </text>
          ))}
          {ticks.map((us) => (
            <text key={us} class="tick" x={x(origin + us)} y={height + AXIS - 4}>
              {us === 0 ? "0" : `${us / 1000} ms`}
            </text>
          ))}
        </svg>
      </div>
      <Key
        drawn={drawn}
        entries={{
          ballot: <span class="ballot">vote request (dashed: pre-vote)</span>,
          granted: <span class="granted">yes</span>,
          refusal: <span class="refusal">no</span>,
          data: <span class="data">entry</span>,
          read: <span class="read">for a read</span>,
          heartbeat: <span class="heartbeat">heartbeat, ack</span>,
          lost: "✕ lost",
          won: "◯ term won",
        }}
      />
      {spans.length === 0 && <p class="key">This run records when votes are sent, not when they arrive.</p>}
    </section>
  );
}
