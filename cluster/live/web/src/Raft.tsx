// Terms, the end of each node's log, and every vote with its reason.
import { News } from "./News";
import type { Playback } from "./playback";
import type { FrameProps, Log, Process } from "./types";
import { clock, isGone, number, toneOf } from "./words";

const CELLS = 14;
const MARKS = { applied: "A", committed: "C", stored: "S", missing: "", absent: "" };

/** `commit` is the highest index that any node knows to be committed. A node need not have later entries. */
function markOf(log: Log, index: number, commit: number): keyof typeof MARKS {
  if (index <= log.applied) return "applied";
  if (index <= (log.committed ?? 0)) return "committed";
  if (index <= (log.stored ?? 0)) return "stored";
  return index <= commit ? "missing" : "absent";
}

function Entry({ log, index, commit }: { log: Log; index: number; commit: number }) {
  const mark = markOf(log, index, commit);
  const unknown = mark === "missing" && log.stored === null;
  return (
    <i class={mark} title={`entry ${index}: ${unknown ? "not applied" : mark}`}>
      {MARKS[mark]}
    </i>
  );
}

function Row({ p, log, indexes, commit }: { p: Process; log: Log; indexes: number[]; commit: number }) {
  const standing = isGone(p.standing) || log.member === "spare" ? p.standing : log.state;
  const trails = log.member === "spare" ? 0 : commit - log.applied;
  const notes = [
    `term ${log.term}`,
    log.member === "standby" && "no vote",
    log.state === "follower" && log.served !== "unknown" && log.served,
    log.snapshot > 0 && `snapshot at ${log.snapshot}`,
  ];
  return (
    <tr>
      <td>
        <b>{p.name}</b> <span class={`pill ${toneOf(standing)}`}>{standing}</span>
        <br />
        <small>{notes.filter(Boolean).join(" · ")}</small>
      </td>
      <td>
        <div class="entries">
          {indexes.map((index) => (
            <Entry key={index} log={log} index={index} commit={commit} />
          ))}
        </div>
      </td>
      {[log.stored, log.committed, log.applied].map((index, i) => (
        <td key={i} class="n">
          {index ?? "–"}
        </td>
      ))}
      <td class="n">{trails > 0 ? <span class="pill inconclusive">{number(trails)}</span> : "–"}</td>
    </tr>
  );
}

export function Raft({ frame, playback }: FrameProps & { playback: Playback }) {
  const logs = frame.processes.flatMap((p) => p.raft ?? []);
  const commit = Math.max(...logs.map((log) => log.committed ?? log.applied));
  const last = Math.max(0, commit, ...logs.map((log) => log.stored ?? 0));
  const cells = Math.min(CELLS, last);
  const indexes = Array.from({ length: cells }, (_, i) => last - cells + 1 + i);
  const onlyApplied = logs.every((log) => log.stored === null);
  return (
    <div class="halves">
      <section>
        <h2>
          Terms <small>the latest that had a leader</small>
        </h2>
        <div class="terms">
          {frame.terms.map((term) => (
            <button key={term.term} type="button" onClick={() => playback.pauseAt(term.at_us)}>
              term {term.term}: <b>{term.leader}</b>
              <br />
              <small>{clock(frame, term.at_us, 3)}</small>
            </button>
          ))}
        </div>
        <h2>
          The log <small>registrations, in the same order on every node</small>
        </h2>
        <div class="scroll">
          <table class="log">
            <thead>
              <tr>
                <th>Node</th>
                <th>{cells > 1 ? `Entries ${indexes[0]} to ${last}` : "Entries"}</th>
                {["Stored", "Commit", "Applied", "Trails"].map((head) => (
                  <th key={head} class="n">
                    {head}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {frame.processes.map(
                (p) => p.raft && <Row key={p.name} p={p} log={p.raft} indexes={indexes} commit={commit} />,
              )}
            </tbody>
          </table>
        </div>
        <p class="key entries">
          <span>
            <i class="stored">S</i> stored on this disk
          </span>
          <span>
            <i class="committed">C</i> committed: no later leader can replace it
          </span>
          <span>
            <i class="applied">A</i> applied to the registry
          </span>
          <span>
            <i class="missing" /> {onlyApplied ? "not applied here" : "committed, but missing here"}
          </span>
        </p>
        {onlyApplied && <p class="soft">This run recorded only the registrations that each node applied.</p>}
      </section>
      <section>
        <h2>Votes and catch-ups</h2>
        <News items={frame.raft_news} frame={frame} seek={playback.pauseAt} />
      </section>
    </div>
  );
}
