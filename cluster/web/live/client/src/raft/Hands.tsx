// What the user can do to the node or the message that was clicked.
import { signal } from "@preact/signals";
import { useState } from "preact/hooks";
import { Action, whyNot } from "../Action";
import { session } from "../api";
import { Cuts, nothingToStart } from "../Panel";
import type { Playback } from "../playback";
import { act } from "../simulation";
import type { FrameProps, Message } from "../types";
import { duration } from "../words";
import { fateOf, inFlight, isRead, kindOf, nameOf } from "./flight";
import { chosen, type Node, nodesOf } from "./nodes";

type Props = FrameProps & { playback: Playback };

/** As in the lessons. */
const [KEY_WITHOUT_PHONES, FIRST_VALUE] = ["1001", 21];

const TYPES: Record<string, string> = {
  append: "AppendEntries",
  append_result: "AppendEntries result",
  pre_vote: "RequestVote, as a pre-vote",
  pre_vote_result: "RequestVote result, for a pre-vote",
  vote: "RequestVote",
  vote_result: "RequestVote result",
  snapshot: "InstallSnapshot",
  timeout_now: "TimeoutNow",
  read_index: "ReadIndex request",
  read_index_result: "ReadIndex result",
  read_round: "Heartbeat round for a read",
  read_round_result: "Heartbeat round for a read, result",
};
/** The names of the paper's Figure 2, where it has one. */
const FIELDS: Record<string, string> = {
  prev: "prevLogIndex",
  prev_term: "prevLogTerm",
  commit: "leaderCommit",
  last: "lastLogIndex",
  last_term: "lastLogTerm",
  granted: "voteGranted",
  rejected: "rejectedIndex",
};
const SNAPSHOT_FIELDS: Record<string, string> = { last: "lastIncludedIndex", last_term: "lastIncludedTerm" };

function Close() {
  return (
    <button
      type="button"
      aria-label="Close"
      onClick={() => {
        chosen.value = {};
      }}
    >
      ✕
    </button>
  );
}

/** The value that this page sent last. On real processes, the frame that shows it may come after the next click. */
const sentValue = signal(0);

/** The key that the buttons write and read, and a value that it has not had. A simulation goes on with its steps' key. */
function nextWrite({ site, frame, playback }: Props): [number: string, value: number] {
  const { requests, highest_value } = (playback.present ?? frame).raft;
  const used = playback.simulated ? requests.at(-1)?.number : undefined;
  const number = used ?? site.phones[0]?.number ?? KEY_WITHOUT_PHONES;

  const value = Math.max(FIRST_VALUE, highest_value + 1, playback.simulated ? 0 : sentValue.value + 1);
  return [number, `${value}` === number ? value + 1 : value];
}

/** Whether the rarer actions are shown. It stays so from one node to the next. */
const showsMore = signal(false);

function NodeActions({ site, frame, playback, node }: Props & { node: Node }) {
  const { name } = node;
  const member = site.processes.find((m) => m.name === name);
  if (!member) return null;

  const spare = node.raft.member === "spare";
  // A node that the others cannot reach still answers its own clients.
  const stopped = node.stopped && node.role !== "unreachable" && `${name} is ${node.role}`;
  // On real processes, an unplugged node cannot hear its clients either.
  const unplugged = node.isolated && !playback.simulated && `${name} is unplugged`;
  const idle = stopped || unplugged || (spare && `${name} is a spare`);
  const noTimer = (node.role === "leader" || node.role === "standby") && `a ${node.role} has no election timer`;
  const noCuts = !session.value?.cuts && "this needs rehome up --backend netns";
  const [number, value] = nextWrite({ site, frame, playback });
  const button = (label: string, words: string[], lacks?: string | false, asks?: string | false) => (
    <Action playback={playback} label={label} words={words} lacks={lacks} asks={asks} />
  );
  const others = site.processes.filter((m) => m !== member && m.kind === "node");
  return (
    <>
      <div class="actions use">
        <span>Use</span>
        <Action
          playback={playback}
          label="Write"
          words={["forward", number, `${value}`, "--node", name, "--no-wait"]}
          lacks={idle}
          asks={sentValue.value === 0 && `Each Write forwards the calls of ${number} to another number.`}
          before={() => {
            sentValue.value = value;
          }}
        />
        {button("Local read", ["forward", number, "--node", name, "--read", "local"], idle)}
        {button("Linearizable read", ["forward", number, "--node", name, "--read", "linearizable"], idle)}
      </div>
      <div class="actions harm">
        <span>Break</span>
        {button("Kill", ["kill", name, "--how", "crash", "--no-wait"], node.role === "down" && stopped)}
        {button(
          "Isolate",
          ["kill", name, "--how", "unplug", "--no-wait"],
          noCuts || stopped || (node.isolated && `${name} is isolated`),
        )}
        {button("Time out", ["raft", "timeout", name], idle || noTimer)}
        <span class="mend">
          {button(
            node.isolated && !node.stopped ? "Reconnect" : "Restart",
            ["start", name, "--no-wait"],
            nothingToStart(member, playback.present),
          )}
        </span>
      </div>
      <details
        open={showsMore.value}
        onToggle={(e) => {
          showsMore.value = e.currentTarget.open;
        }}
      >
        <summary>More: hang, cut, snapshot, members</summary>
        <div class="actions harm">
          {button("Hang", ["kill", name, "--how", "hang", "--no-wait"], stopped)}
          <Cuts key={name} playback={playback} member={member} others={others} />
        </div>
        <div class="actions">
          {button("Snapshot", ["raft", "snapshot", name, "--no-wait"], idle, `${name} will drop its older entries.`)}
          {button(
            "Add",
            ["raft", "add", name, "--no-wait"],
            spare ? stopped : `${name} is a member`,
            `${name} will become a member of the cluster.`,
          )}
          <span class="harm">
            {button(
              "Remove",
              ["raft", "remove", name, "--no-wait"],
              spare && `${name} is a spare`,
              `${name} will leave the cluster, and serve no phones.`,
            )}
          </span>
        </div>
      </details>
      {unplugged && (
        <p class="soft">
          {unplugged}, so no client reaches it. To write and read at a node that is cut off, press Reconnect, and then
          Cut, under More.
        </p>
      )}
    </>
  );
}

function Decoded({ site, frame, playback, message }: Props & { message: Message }) {
  const timeout = site.election_timeout_us;
  const delays = [timeout / 5, timeout, 3 * timeout];
  const [delay, setDelay] = useState(delays[0] ?? 0);
  const names = message.type === "snapshot" ? SNAPSHOT_FIELDS : FIELDS;
  const button = (label: string, step: string, by?: number) => (
    <button
      type="button"
      class="simulated"
      disabled={!inFlight(message, frame.at_us)}
      onClick={() => act(playback, { step, message: message.number ?? 0, ...(by && { by: `${by / 1000}ms` }) })}
    >
      {label}
    </button>
  );
  return (
    <>
      {playback.drives && isRead(message) && <p class="soft">Only a cut can hold this message back.</p>}
      {playback.drives && !isRead(message) && (
        <div class="actions">
          {button("Drop", "drop")}
          {button("Delay", "delay", delay)}
          {button("Duplicate", "duplicate", delay)}
          <select aria-label="The delay" value={delay} onChange={(e) => setDelay(+e.currentTarget.value)}>
            {delays.map((us) => (
              <option key={us} value={us}>
                by {duration(us)}
              </option>
            ))}
          </select>
        </div>
      )}
      <p>
        <b>{TYPES[message.type]}</b>, {fateOf(message, frame.at_us)}
        {message.copy_of && ", a copy"}
      </p>
      <p class="fields">
        {Object.entries({ ...(message.term > 0 && { term: message.term }), ...message.fields }).map(([key, value]) => (
          <code key={key}>
            {names[key] ?? key} <b>{key === "granted" ? `${value === 1}` : value}</b>
          </code>
        ))}
      </p>
    </>
  );
}

function Discards({ playback, frame }: Props) {
  const later = (playback.head.value?.at_us ?? 0) - frame.at_us;
  if (!playback.drives || later <= 0) return null;
  return <small class="soft">An action here discards the {duration(later)} after this moment.</small>;
}

export function Hands(props: Props) {
  const { frame, playback } = props;
  const message = playback.messages.value.find((m) => m.number === chosen.value.message && m.sent_us <= frame.at_us);
  const node = nodesOf(playback.present ?? frame).find((one) => one.name === chosen.value.node);

  if (message)
    return (
      <div class="hands">
        <h2>
          {nameOf(message)} <Close />
        </h2>
        <Decoded {...props} message={message} />
        <Discards {...props} />
      </div>
    );
  if (node)
    return (
      <div class="hands">
        <h2>
          {node.name} <span class={`pill ${node.tone}`}>{node.role}</span> <Close />
        </h2>
        {whyNot() ? (
          <p class="soft">Nothing can be changed here: {whyNot()}.</p>
        ) : (
          <NodeActions {...props} node={node} />
        )}
        <Discards {...props} />
      </div>
    );
  return (
    <div class="hands soft">
      {!whyNot() && <p>Click a node to kill it, time it out, or write and read through it.</p>}
      {playback.traced.value && (
        <p>
          Click a message to read it{playback.drives && ", and to drop, delay or duplicate it"}. The ring around a node
          is its election timer.
        </p>
      )}
    </div>
  );
}

const isRoutine = (m: Message) => ["heartbeat", "acknowledgement"].includes(kindOf(m)) || m.type.startsWith("pre_");

/** The same messages as in the ring, where they may cover each other. */
export function InFlight({ frame, playback }: Props) {
  const messages = playback.messages.value
    .filter((m) => inFlight(m, frame.at_us))
    .sort((a, b) => Number(isRoutine(a)) - Number(isRoutine(b)));
  return (
    <ul class="in-flight" aria-label="Messages in flight">
      {messages.map((m) => (
        <li key={m.number}>
          <button
            type="button"
            class={kindOf(m)}
            aria-pressed={chosen.value.message === m.number}
            onClick={() => {
              playback.pauseAt(frame.at_us);
              chosen.value = { message: m.number };
            }}
          >
            {nameOf(m)}
          </button>
        </li>
      ))}
      {messages.length === 0 && <li class="soft">No message is in flight.</li>}
    </ul>
  );
}
