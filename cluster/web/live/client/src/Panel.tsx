// One process: what it is, what its loss would do, and the ways to break it.
import { useState } from "preact/hooks";
import { Action, whyNot } from "./Action";
import { poweredOff, powerHint, rehome, session, toType, useAnswer } from "./api";
import type { Playback } from "./playback";
import type { Frame, FrameProps, Member, Site } from "./types";
import { clock, isGone, toneOf } from "./words";

function purposeOf(m: Member): string {
  if (m.kind === "controller")
    return "A side of the central controller. It picks an agent for each caller, and keeps the call records.";
  if (m.kind === "pg")
    return `A side of a Peripheral Gateway. While active, it links the controller to agents' phones, through the CTI Manager of ${m.wired_to}.`;
  if (m.kind === "desktop_server") return "A desktop server. It links agents' desktops to the active side of their PG.";
  if (m.kind === "admin_server") return "An administration server. The desktop servers need one to sign agents in.";
  return m.publisher
    ? "The publisher of Unified CM. It alone takes changes of the configuration."
    : "A subscriber of Unified CM. Phones register with it, and it sets up their calls.";
}

/** Why `rehome start` would do nothing for this process now; false if it may bring something back. */
export function nothingToStart(member: Member, head: Frame | null): string | false {
  const p = head?.processes.find((one) => one.name === member.name);
  if (!head || !p || isGone(p.standing) || p.standing === "absent") return false;

  const lacksService = member.kind === "node" && ["no CallManager", "no CTI Manager"].includes(p.why);
  const removed = head.faults.some(
    (f) => ["remove", "replace", "unplug"].includes(f.kind) && f.sides[0].includes(p.name),
  );
  return !lacksService && !removed && `${p.name} is running`;
}

interface Study {
  profile: string;
  how: string;
  other_build: boolean;
  losses: { loss: string; summary: string }[];
}

function Impact({ name }: { name: string }) {
  const { value, error } = useAnswer("", () => rehome<Study>("impact", "--last"));
  const summary = value?.losses.find((one) => one.loss === name)?.summary;
  if (error)
    return (
      <p class="soft">
        Run <code>{toType("impact")}</code> to see here what its loss would do.
      </p>
    );
  return (
    <p>
      {summary}{" "}
      {summary && (
        <small class="soft">
          (computed for a {value.how === "power" ? "power cut" : value.how}, with {value.profile} timers
          {value.other_build && ", by another build of rehome"})
        </small>
      )}
    </p>
  );
}

function Machine({ name, site }: { name: string; site: Site }) {
  const hint = powerHint(name);
  if (!hint) return null;

  const others = site.processes.filter((m) => m.name !== name && powerHint(m.name) === hint).map((m) => m.name);
  return (
    <p class="soft">
      {others.length > 0 && `Its machine also runs ${others.join(", ")}. `}
      When the machine is off, <code>{hint}</code> switches it on.
    </p>
  );
}

interface CutsProps {
  playback: Playback;
  member: Member;
  others: Member[];
}

export function Cuts({ playback, member, others }: CutsProps) {
  const [other, setOther] = useState("rest");
  const partner = others.find((m) => m.kind === member.kind && m.pair === member.pair && m.kind !== "node");
  const cut = (from: string, ...how: string[]) => ["partition", `${member.name} / ${from}`, ...how, "--no-wait"];
  if (!session.value?.cuts)
    return (
      <p class="soft">
        Cuts need <code>rehome up --backend netns</code>.
      </p>
    );
  return (
    <>
      <select aria-label="The other side of the cut" value={other} onChange={(e) => setOther(e.currentTarget.value)}>
        <option value="rest">from all</option>
        {others.map((m) => (
          <option key={m.name} value={m.name}>
            from {m.name}
          </option>
        ))}
      </select>
      <Action playback={playback} label="Cut" words={cut(other)} />
      <Action playback={playback} label="Cut outgoing" words={cut(other, "--one-way")} />
      {partner && <Action playback={playback} label="Cut private" words={cut(partner.name, "--net", "private")} />}
    </>
  );
}

export function Panel({
  site,
  frame,
  name,
  playback,
  close,
}: FrameProps & { name: string; playback: Playback; close: () => void }) {
  const member = site.processes.find((m) => m.name === name);
  const p = frame.processes.find((one) => one.name === name);
  if (!member || !p) return null;
  const down = playback.present?.processes.find((one) => one.name === name)?.standing === "down" && `${name} is down`;
  const kill = (label: string, ...how: string[]) => (
    <Action playback={playback} label={label} words={["kill", name, ...how, "--no-wait"]} lacks={down} />
  );
  return (
    <section class="panel">
      <h2>
        {name} <span class={`pill ${toneOf(p.standing)}`}>{p.standing}</span>
        <button type="button" aria-label="Close" onClick={close}>
          ✕
        </button>
      </h2>
      <div class="actions harm">
        {kill("Kill", "--how", "crash")}
        {kill("Hang", "--how", "hang")}
        {kill("Stop", "--how", "stop")}
        {session.value?.power && (
          <Action
            playback={playback}
            label="Power off"
            words={["kill", name, "--how", "power", "--no-wait"]}
            lacks={down}
            asks={!!powerHint(name) && `The machine of ${name} will stay off until you run ${powerHint(name)}.`}
            before={() => {
              poweredOff.value = name;
            }}
          />
        )}
        <span class="mend">
          <Action
            playback={playback}
            label="Start"
            words={["start", name, "--no-wait"]}
            lacks={nothingToStart(member, playback.present)}
          />
        </span>
        {member.callmanager && kill("Kill CallManager", "--service", "callmanager")}
        {member.ctimanager && kill("Kill CTI Manager", "--service", "ctimanager")}
      </div>
      {whyNot() ? (
        <p class="soft">Nothing can be broken here: {whyNot()}.</p>
      ) : (
        <div class="actions harm">
          <Cuts
            playback={playback}
            key={name}
            member={member}
            others={site.processes.filter((m) => m !== member && m.kind !== "recorder")}
          />
        </div>
      )}
      <p class="soft">
        {p.standing} since {clock(frame, p.since_us)}
        {p.why && `: ${p.why}`}
      </p>
      <p>{purposeOf(member)}</p>
      {!playback.recorded && !playback.simulated && <Machine name={name} site={site} />}
      {!playback.recorded && !playback.simulated && <Impact name={name} />}
    </section>
  );
}
