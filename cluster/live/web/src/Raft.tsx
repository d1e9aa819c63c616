// Terms, the end of each node's log, and every vote with its reason.
import { News } from "./News";
import type { Playback } from "./playback";
import type { Log, Process, Scene } from "./types";
import { clock, isGone, number, toneOf } from "./words";

const CELLS = 14;
const MARKS = { applied: "A", committed: "C", stored: "S", missing: "" };

function markOf(log: Log, index: number): keyof typeof MARKS {
  if (index <= log.applied) return "applied";
  if (index <= (log.committed ?? 0)) return "committed";
  return index <= (log.stored ?? 0) ? "stored" : "missing";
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
            <i key={index} class={markOf(log, index)} title={`entry ${index}: ${markOf(log, index)}`}>
              {MARKS[markOf(log, index)]}
            </i>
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

export function Raft({ frame, playback }: Scene & { playback: Playback }) {
  const logs = frame.processes.flatMap((p) => p.raft ?? []);
  const commit = Math.max(...logs.map((log) => log.committed ?? log.applied));
  const last = Math.max(CELLS, commit, ...logs.map((log) => log.stored ?? 0));
  const indexes = Array.from({ length: CELLS }, (_, i) => last - CELLS + 1 + i);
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
                <th>
                  <div class="ends">
                    <span>entry {indexes[0]}</span>
                    <span>{last}</span>
                  </div>
                </th>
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
            <i class="committed">C</i> committed: a majority has it
          </span>
          <span>
            <i class="applied">A</i> applied to the registry
          </span>
          <span>
            <i class="missing" /> missing
          </span>
        </p>
        {logs.every((log) => log.stored === null) && (
          <p class="soft">This run recorded only the registrations that each node applied.</p>
        )}
      </section>
      <section>
        <h2>Votes and catch-ups</h2>
        <News items={frame.raft_news} frame={frame} seek={playback.pauseAt} />
      </section>
    </div>
  );
}
