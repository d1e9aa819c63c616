// The ledger, the call records until the moment of the time bar, and one call from its first ring to its record.
import { useMemo, useState } from "preact/hooks";
import { rehome, useAnswer } from "./api";
import { Ladder } from "./Ladder";
import { Prose } from "./Prose";
import type { Playback } from "./playback";
import { link, route } from "./route";
import { save } from "./simulation";
import type { FrameProps } from "./types";
import { number } from "./words";

type Row = Record<string, string | number | null>;
type Explain = (word: string, kind: string) => string | undefined;

const COLUMNS = {
  DigitsDialed: "Dialled",
  AgentPeripheralNumber: "Agent",
  CallDisposition: "Disposition",
  Duration: "Seconds",
  FailCause: "Cut by",
};
const CLASSES = {
  ok: "pass",
  truncated: "inconclusive",
  split: "inconclusive",
  unseen: "inconclusive",
  lost: "fail",
  duplicate: "fail",
  unexplained: "fail",
};

const LACKS_OLDER =
  "This file has no room for the earlier records of the run. `rehome open RUN` shows them all, and " +
  "`rehome report RUN --replay --fault 1` writes a file with those around the first fault.";

function Ledger({ of, round, explain }: { of: string[]; round: number; explain: Explain }) {
  const { value, error } = useAnswer(`${round}`, () => rehome<{ ledger: Row }>("tcd", "--tail", "1", "--check", ...of));
  if (!value)
    return (
      <p class="soft">
        <Prose text={error ?? "Checking every call against its record …"} />
      </p>
    );
  return (
    <details class="ledger">
      <summary>
        {Object.entries(CLASSES).map(([word, tone]) => (
          <span key={word} class={`pill ${value.ledger[word] ? tone : "neutral"}`}>
            {number(Number(value.ledger[word]))} {word}
          </span>
        ))}
        {value.ledger.inconclusive && ` Inconclusive: ${value.ledger.inconclusive}`}
        {value.ledger.failed_earlier && ` Failed ${value.ledger.failed_earlier}`}
      </summary>
      {Object.keys(CLASSES).map((word) => (
        <p key={word}>
          <b>{word}</b>: {explain(word, "class of the ledger")}
        </p>
      ))}
    </details>
  );
}

/** What a code stands for, such as 13 in CallDisposition; undefined for a column without codes. */
const meaningOf = (column: string, cell: Row[string] | undefined, explain: Explain) => explain(`${cell}`, column);

/** On a narrow screen, the call is below the list. */
const showCall = () => document.querySelector(".one-call")?.scrollIntoView();

/** The record that was shown last. It stays when time is wound back to before it, or the view is left. */
const shownRows = new WeakMap<Playback, Row>();

function Rows({ rows, call, explain }: { rows: Row[]; call?: string; explain: Explain }) {
  return (
    <table class="rows">
      <thead>
        <tr>
          <th title={explain("DateTime", "column")}>Written</th>
          {Object.entries(COLUMNS).map(([name, head]) => (
            <th key={name} title={`${name}, ${explain(name, "column")}`}>
              {head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.toReversed().map((row) => (
          <tr key={row.RecoveryKey} class={row.FailCause ? "worst" : ""} aria-current={`${row.RecoveryKey}` === call}>
            <td>
              <a href={link({ ...route.value, call: `${row.RecoveryKey}` })} onClick={showCall}>
                {new Date(Number(row.WallUs) / 1000).toISOString().slice(11, 23)}
              </a>
            </td>
            {Object.keys(COLUMNS).map((name) => (
              <td key={name}>
                {row[name] ?? "–"} <span class="soft">{meaningOf(name, row[name], explain)}</span>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Records({
  playback,
  site,
  frame,
  round,
  refresh,
}: FrameProps & {
  playback: Playback;
  round: number;
  refresh: () => void;
}) {
  const of = playback.run ? ["--run", playback.run] : [];
  const until = new Date(frame.wall_us / 1000).toISOString();
  const words = useAnswer("", () => rehome<{ words: Record<string, string>[] }>("explain")).value?.words;
  const explain: Explain = (word, kind) =>
    words?.findLast((one) => one.word === word && one.kind === kind)?.text?.replace("of a record: ", "");
  const { value, error } = useAnswer(
    until,
    () => rehome<{ rows: Row[]; lacks_older?: boolean }>("tcd", "--tail", "100", "--before", until, ...of),
    200,
  );
  const shown = shownRows.get(playback);
  const call = route.value.call ?? (shown ?? value?.rows.at(-1))?.RecoveryKey?.toString();
  const row = [...(value?.rows ?? []), shown].find((one) => one && `${one.RecoveryKey}` === call);
  if (row) shownRows.set(playback, row);
  return (
    <div class="halves calls">
      <section>
        <h2>
          Ledger <small>every leg of the recording against its record</small>
        </h2>
        <Ledger of={of} round={round} explain={explain} />
        <h2>
          Records <small>the last 100 until {until.slice(11, 19)}</small>
          {!playback.recorded && (
            <button type="button" onClick={refresh}>
              Refresh
            </button>
          )}
        </h2>
        {!!value?.rows.length && <Rows rows={value.rows} call={call} explain={explain} />}
        <p class="soft">
          <Prose text={error ?? (value?.lacks_older ? LACKS_OLDER : undefined)} />
          {value?.rows.length === 0 && !value.lacks_older && "There is no record yet."}
        </p>
      </section>
      <section class="one-call">
        <h2>
          One call <small>click the time of a record for another</small>
        </h2>
        {call && <Ladder call={call} playback={playback} site={site} frame={frame} />}
        {row && <h2>Its record</h2>}
        <table class="record">
          <tbody>
            {Object.entries(row ?? {}).map(([name, cell]) => (
              <tr key={name}>
                <td>
                  <b>{name}</b>
                </td>
                <td>{cell ?? "–"}</td>
                <td class="soft">{meaningOf(name, cell, explain) ?? explain(name, "column")}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </section>
    </div>
  );
}

/** The ledger needs the end of every call, which a simulation has only once it is saved. */
function Unsaved({ playback }: { playback: Playback }) {
  const show = async () => {
    const run = (await save(playback))?.run;
    if (run) location.hash = link({ view: "calls", run });
  };
  return (
    <section>
      <p>The call records of a simulation are read from its saved run.</p>
      <p>
        <button type="button" class="primary" disabled={!playback.drives} onClick={show}>
          Save the run, and show its calls
        </button>
      </p>
    </section>
  );
}

function NoRecords() {
  return (
    <section>
      <h2>This site keeps no call records</h2>
      <p>
        A contact centre writes them, and this site has none: its phones only call each other. The site <b>small</b> has
        one.
      </p>
    </section>
  );
}

/** The list is not refreshed during playback, so that it can be read and clicked. */
export function Calls({ playback, site, frame }: FrameProps & { playback: Playback }) {
  const [round, setRound] = useState(0);
  const runs = playback.playing.value || (playback.at.value === null && !playback.recorded);
  return useMemo(() => {
    if (!site.processes.some((process) => process.kind === "pg")) return <NoRecords />;
    if (playback.simulated) return <Unsaved playback={playback} />;
    return <Records playback={playback} site={site} frame={frame} round={round} refresh={() => setRound(round + 1)} />;
  }, [round, runs || frame.at_us]);
}
