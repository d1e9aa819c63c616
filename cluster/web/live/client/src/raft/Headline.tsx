// The top of the Raft view: one sentence on what is going on and what to click, or the rule that is broken.
import type { Playback } from "../playback";
import { openLesson } from "../simulation";
import type { Breach, FrameProps } from "../types";
import { isRaftOnly } from "../words";
import { EXTRAS, type Extra, isGuided, showsExtra, toggleExtra } from "./extras";
import { lastOf } from "./Logs";
import { leaderOf, type Node } from "./nodes";
import { cutsAmong } from "./Ring";

type Props = FrameProps & { playback: Playback; nodes: Node[] };
type Sentence = [what: string, next: string];

const namesOf = (nodes: Node[]) => new Intl.ListFormat("en").format(nodes.map((node) => node.name));
const isOrAre = (nodes: Node[]) => `${namesOf(nodes)} ${nodes.length === 1 ? "is" : "are"}`;

/** What is going on in free play, and what to try next. */
function situationOf({ frame, nodes }: Props): Sentence {
  const voters = nodes.filter((node) => node.raft.member === "voter");
  const cuts = cutsAmong(nodes, frame.faults);
  const reachedBy = (a: Node) =>
    voters.filter((b) => !b.stopped && !cuts.has(`${a.name},${b.name}`) && !cuts.has(`${b.name},${a.name}`));
  const hasMajority = (node: Node) => !node.stopped && 2 * reachedBy(node).length > voters.length;

  const leader = leaderOf(nodes);
  const deposed = nodes.find((node) => node.role === "leader" && node !== leader);
  const candidates = voters.filter((node) => node.role === "candidate" && hasMajority(node));
  const stopped = voters.find((node) => node.stopped);
  const repair = stopped ? `Click ${stopped.name}, and press Restart.` : "Press Heal all to mend the network.";

  if (!voters.some(hasMajority))
    return ["No majority can talk, so nobody is elected and nothing is committed.", repair];
  if (leader && deposed)
    return [
      `${leader.name} leads term ${leader.raft.term}, and ${deposed.name} still believes that it leads term ${deposed.raft.term}.`,
      `Write at ${leader.name}, and then read at ${deposed.name}.`,
    ];
  if (candidates.length > 0)
    return [
      `${isOrAre(candidates)} asking for votes. Who gets a majority becomes the leader.`,
      "Click a message to read, drop or delay it.",
    ];
  if (!leader)
    return [
      "There is no leader. The first server whose orange timer runs out asks for votes.",
      "Wait, or click a server and press Time out.",
    ];
  if (!hasMajority(leader))
    return [
      `${leader.name} leads, but reaches no majority, so it can commit nothing.`,
      `Click ${leader.name} and press Write, or wait for the others' timers.`,
    ];
  if (lastOf(leader) > (leader.raft.committed ?? 0))
    return [
      `${leader.name} sends entry ${lastOf(leader)} to the others, and commits it once a majority has it.`,
      "Watch the logs: a filled box is committed.",
    ];

  const missing = voters.filter((node) => !reachedBy(leader).includes(node));
  if (missing.length > 0) return [`${leader.name} leads without ${namesOf(missing)}: a majority is enough.`, repair];
  return [
    `${leader.name} is the leader, and its heartbeats keep the others from starting an election.`,
    `Click ${leader.name}, and press Write to add an entry, or Kill to see an election.`,
  ];
}

function sentenceOf(props: Props): Sentence {
  const { playback, frame } = props;
  const { exercise, acted, bug, bugs } = playback.simulation.value ?? {};
  const off = bugs?.find((one) => one.name === bug);
  const rule = off ? `This rule is off: ${off.rule}. ` : "";

  if (exercise && !acted) {
    const step = playback.review.value?.steps.findLast((one) => one.at_us <= frame.at_us);
    if (!step)
      return ["An exercise: read its steps, and predict how it ends.", `${rule}Then press Next step, or Play.`];
    if (frame.at_us >= frame.end_us) return ["The exercise is over.", "Click a server to go on by hand."];
    return [`Now: ${step.text}`, `${rule}Press Next step, or click a server to take over.`];
  }

  const [what, next] = situationOf(props);
  if (!playback.drives) return [what, ""];
  if (off) return [what, `Try to cause ${off.harm}. Pause to do several things at one moment.`];
  return [what, playback.playing.value ? next : `Time stands still until you press Play. ${next}`];
}

function Broken({ breach, playback }: { breach: Breach; playback: Playback }) {
  const { free, bug } = playback.simulation.value ?? {};
  return (
    <div class="says broken" role="alert">
      <div>
        <h1>Rule broken · {breach.rule}</h1>
        <p>{breach.text}.</p>
      </div>
      {free && playback.drives && (
        <button type="button" onClick={() => openLesson(playback, "", {}, bug)}>
          Start again
        </button>
      )}
    </div>
  );
}

function Rules({ playback }: { playback: Playback }) {
  const { bug = "", bugs = [] } = playback.simulation.value ?? {};
  return (
    <select
      aria-label="Switch a rule off"
      title="Start again, with one rule of Raft switched off"
      class={bug ? "off" : ""}
      value={bug}
      onChange={(e) => {
        const chosen = e.currentTarget.value;
        e.currentTarget.value = bug; // until the user has agreed to start again
        e.currentTarget.blur();
        openLesson(playback, "", {}, chosen);
      }}
    >
      <option value="">{bug ? "Switch all rules on" : "Switch a rule of Raft off …"}</option>
      {bugs.map(({ name, rule }) => (
        <option key={name} value={name}>
          Off: {rule}
        </option>
      ))}
    </select>
  );
}

function Choices({ site, playback }: Props) {
  const extras = (Object.keys(EXTRAS) as Extra[]).filter((extra) => extra !== "phones" || !isRaftOnly(site));
  return (
    <div class="extras">
      <p>
        <span class="soft">Show</span>
        {extras.map((extra) => (
          <button
            type="button"
            key={extra}
            aria-pressed={showsExtra(playback, extra)}
            onClick={() => toggleExtra(extra)}
          >
            {EXTRAS[extra]}
          </button>
        ))}
      </p>
      {playback.simulation.value?.free && playback.drives && <Rules playback={playback} />}
    </div>
  );
}

function Says({ sentence: [what, next] }: { sentence: Sentence }) {
  return (
    <div class="says">
      <div>
        <h1>{what}</h1>
        <p>{next}</p>
      </div>
    </div>
  );
}

/** A run that breaks a rule has the headline from its start, so that the picture stays in place when it does. */
export function Headline({ breach, ...props }: Props & { breach?: Breach }) {
  const { playback } = props;
  const guided = isGuided(playback);
  if (!guided && playback.breaches.value.length === 0) return null;

  return (
    <div class="top-line">
      {breach ? (
        <Broken breach={breach} playback={playback} />
      ) : (
        <Says sentence={guided ? sentenceOf(props) : ["No rule of Raft is broken so far.", ""]} />
      )}
      {guided && <Choices {...props} />}
    </div>
  );
}
