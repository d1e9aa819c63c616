// The first view: a one-sentence summary, the active processes, the wiring, the phones and the
// latest events.
import { signal } from "@preact/signals";
import { Action, whyNot } from "./Action";
import { isLate, isRestarted, powerHint } from "./api";
import { Carpet } from "./Carpet";
import { Diagram } from "./Diagram";
import { News } from "./News";
import { Panel } from "./Panel";
import { type Census, census } from "./phones";
import type { Playback } from "./playback";
import type { Frame, FrameProps, Member, Process, Site } from "./types";
import { clock, count, duration, isGone, number } from "./words";

export const chosen = signal("");

function titleOf(frame: Frame, all: Census, live: boolean): [tone: string, title: string, aside?: string] {
  const fault = frame.faults.at(-1);
  const ill = frame.processes.find((p) => isGone(p.standing) || p.standing === "impaired");
  const more = frame.faults.length > 1 ? `, after ${count(frame.faults.length - 1, "other fault")}` : "";
  if (fault)
    return [
      "fail",
      fault.text,
      `${duration(frame.at_us - fault.from_us)} ${live ? "ago" : "before this moment"}${more}`,
    ];
  if (ill) return ["inconclusive", ill.why ? `${ill.name}: ${ill.why}` : `${ill.name} is ${ill.standing}`];
  if (all.idle + all.talking > 0) return ["inconclusive", "Phones are looking for a server"];
  return [frame.outage ? "inconclusive" : "pass", "All servers are up"];
}

/** The outage leaves out whoever is in a call. With them, it agrees with the counts of the phones and the agents. */
function finishing(frame: Frame, all: Census): string {
  const more = frame.outage ? "more " : "";
  const agents = frame.agents_talking ? ` and ${count(frame.agents_talking, `${more}agent`)}` : "";
  return `${count(all.talking, `${more}phone`)}${agents} can only finish the current call.`;
}

function storyOf({ site, frame }: FrameProps, all: Census): string {
  const parts = [...all.guests].map(
    ([node, n]) => `${site.processes[node]?.name} has taken over ${count(n, "phone")}.`,
  );
  // Phones at a branch router are not in the outage, and have no server either.
  if (all.idle > 0 && !frame.outage) parts.push(`${count(all.idle, "phone")} cannot reach a server.`);
  if (all.talking > 0) parts.push(finishing(frame, all));
  if (parts.length === 0 && !frame.outage) return "Every registered phone is with its home server.";
  return parts.join(" ");
}

function Role({ title, holder, frame, without }: { title: string; holder?: Process; frame: Frame; without: string }) {
  return (
    <div class={`card ${holder ? "" : "fail"}`}>
      <span>{title}</span>
      <b>
        {holder?.name ?? "none"} {holder && <small>for {duration(frame.at_us - holder.since_us)}</small>}
      </b>
      <span>{holder?.why ?? without}</span>
    </div>
  );
}

/** The commands that switch on the machines whose power is cut now. */
function PowerHints({ playback }: { playback: Playback }) {
  const off = playback.head.value?.faults.filter((f) => f.kind === "power").flatMap((f) => f.sides[0]) ?? [];
  const hints = new Set(off.flatMap((name) => powerHint(name) ?? []));
  if (playback.recorded || hints.size === 0) return null;

  return (
    <p>
      To restore the power, run <code>{[...hints].join("; ")}</code>
    </p>
  );
}

/** The first thing to try is the loss of the node with the most phones. Both buttons keep their places. */
function MainActions({ frame, playback }: { frame: Frame; playback: Playback }) {
  const isBroken = frame.faults.length > 0;
  const [busiest] = frame.processes.filter((p) => p.raft && !isGone(p.standing)).sort((a, b) => b.phones - a.phones);
  return (
    <div class="main-actions">
      <Action
        playback={playback}
        label={isBroken || !busiest ? "Kill a server" : `Kill ${busiest.name}`}
        words={["kill", busiest?.name ?? "leader", "--how", "crash", "--no-wait"]}
        lacks={isBroken && "heal first, or click a server to break that one too"}
        primary={!isBroken}
      />
      <Action
        playback={playback}
        label="Heal"
        words={["heal", "--no-wait"]}
        lacks={!isBroken && "nothing is broken"}
        primary={isBroken}
      />
    </div>
  );
}

/** What the boxes beside the call servers are. */
function Glossary({ site }: { site: Site }) {
  const has = (kind: Member["kind"]) => site.processes.some((m) => m.kind === kind);
  return (
    <p class="glossary">
      {has("pg") && (
        <span>
          A <b>PG</b> (Peripheral Gateway) links the call servers to the contact centre; one of its sides is active.{" "}
        </span>
      )}
      {has("controller") && (
        <span>
          The <b>controller</b> picks an agent for each caller, and keeps the call records.
        </span>
      )}
    </p>
  );
}

function Summary({ site, frame, playback, all }: FrameProps & { playback: Playback; all: Census }) {
  const [tone, title, aside] = titleOf(frame, all, playback.at.value === null && !playback.recorded);
  const pairs = [...new Set(site.processes.filter((m) => m.kind === "pg").map((m) => m.pair))];
  const newest = (holds: (p: Process, i: number) => boolean) =>
    frame.processes.filter(holds).sort((a, b) => b.since_us - a.since_us)[0];
  const leader = newest((p) => p.raft?.state === "leader" && !isGone(p.standing));
  return (
    <div class="summary">
      <div class={`headline ${tone}`}>
        <div>
          <h1>
            {title} <small>{aside}</small>
          </h1>
          <PowerHints playback={playback} />
          <p>
            {frame.outage && <b class="outage">{frame.outage}. </b>}
            {storyOf({ site, frame }, all)}
          </p>
        </div>
        {!whyNot() && <MainActions frame={playback.present ?? frame} playback={playback} />}
      </div>
      {pairs.map((pair) => (
        <Role
          key={pair}
          title={`Active PG side${pairs.length > 1 ? `, ${pair}` : ""}`}
          frame={frame}
          without={pairs.length > 1 ? "this pair is out of service" : "no caller reaches an agent"}
          holder={newest((p, i) => p.standing === "active" && site.processes[i]?.pair === pair)}
        />
      ))}
      <Role title="Raft leader" frame={frame} holder={leader} without="nothing can be committed" />
      {site.agents > 0 && (
        <div class="card narrow">
          <span>Agents</span>
          <b>{number(frame.agents)}</b>
          <span>of {number(site.agents)} logged in</span>
        </div>
      )}
    </div>
  );
}

/** `rehome down` ends the page's server too, so the last frame shows a shutdown half done. */
function Unreachable({ frame, playback }: { frame: Frame; playback: Playback }) {
  const fate = isRestarted(playback.trouble.value) ? "was restarted" : "is shut down, or out of reach";
  const gone = playback.simulated ? "The simulation has ended" : `The cluster ${fate}`;
  const headline = playback.isCutOff ? gone : "This page has had no news for some seconds";
  return (
    <div class="summary outdated">
      <div class="headline neutral">
        <div>
          <h1>{headline}</h1>
          <p>Below is how it stood at {clock(frame, frame.at_us)} UTC.</p>
          <PowerHints playback={playback} />
        </div>
      </div>
    </div>
  );
}

export function Cluster({ playback, ...frameProps }: FrameProps & { playback: Playback }) {
  const all = census(frameProps);
  const unreachable = playback.isCutOff || (!playback.recorded && isLate(playback.trouble.value));
  const choose = (name: string) => {
    chosen.value = name;
  };
  return (
    <div class="cluster">
      {unreachable ? (
        <Unreachable frame={frameProps.frame} playback={playback} />
      ) : (
        <Summary {...frameProps} playback={playback} all={all} />
      )}
      <section>
        <h2>
          Servers <small>click one {whyNot() ? "to learn more" : "to break it"}</small>
        </h2>
        <Diagram {...frameProps} census={all} chosen={chosen.value} choose={choose} />
        <Glossary site={frameProps.site} />
      </section>
      <section>
        <h2>
          Phones <small>one cell each</small>
        </h2>
        <Carpet {...frameProps} />
      </section>
      <div class="column">
        {chosen.value && <Panel {...frameProps} name={chosen.value} playback={playback} close={() => choose("")} />}
        <section>
          <h2>What happened</h2>
          <News
            items={frameProps.frame.news}
            cut={frameProps.frame.news_cut}
            frame={frameProps.frame}
            at={playback.at.value}
            seek={playback.pauseAt}
          />
        </section>
      </div>
    </div>
  );
}
