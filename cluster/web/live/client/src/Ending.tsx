// What a run says at its end, in the same words and order as the report.
import { Fragment } from "preact";
import { address } from "./api";
import { Prose } from "./Prose";
import type { Ending, Tile } from "./types";

/** The last part of the path of a run's folder. */
export const nameOf = (folder?: string) => folder?.split("/").pop();

/** Says which run a verdict is about. */
export function RunName({ scenario, site, run }: { scenario?: string; site?: string; run?: string }) {
  return (
    <span class="run-name">
      <b>{scenario || "by hand"}</b> {site && `on ${site}`} <small>{nameOf(run)}</small>
    </span>
  );
}

export function LessonChecks({ lesson }: { lesson: NonNullable<Ending["lesson"]> }) {
  return (
    <>
      <div class="findings">
        {lesson.checks.map((check) => (
          <Fragment key={check.id}>
            <span class={`pill ${check.verdict}`}>{check.verdict}</span>
            <span title={check.observed}>
              {check.title}
              {check.verdict !== "pass" && <small>{check.observed}</small>}
            </span>
          </Fragment>
        ))}
      </div>
      <b>{lesson.note}</b>
    </>
  );
}

/** The terminal indents a detail past the label of its line, for which a phone has no room. */
const INDENT_MAX = 5;

function RaftPart({ title, rows }: NonNullable<Ending["raft"]>[0]) {
  return (
    <div class="story-part">
      <h3>{title}</h3>
      {rows.map((row, i) => (
        <Fragment key={i}>
          <b>{row.label}</b>
          <span style={{ paddingLeft: `${Math.min(row.text.search(/\S|$/), INDENT_MAX)}ch` }}>
            <Prose text={row.text.trimStart()} />
          </span>
        </Fragment>
      ))}
    </div>
  );
}

function Tiles({ tiles }: { tiles: Tile[] }) {
  return (
    <div class="tiles">
      {tiles.map((tile) => (
        <div key={tile.title} class={`tile ${tile.alarm ? "fail" : ""}`}>
          <h2>{tile.title}</h2>
          <p>
            <b>{tile.value}</b>
            {tile.what}
          </p>
          <dl>
            {tile.rows.map(({ label, text }) => (
              <Fragment key={label}>
                <dt>{label}</dt>
                <dd>{text}</dd>
              </Fragment>
            ))}
          </dl>
          {tile.note && <small>{tile.note}</small>}
        </div>
      ))}
    </div>
  );
}

/** The tiles have the figures, so the whole summary appears only on request. */
function Cost({ ending: { cost, brief, tiles } }: { ending: Ending }) {
  if (!tiles?.length) return <p class="cost">{cost}</p>;
  return (
    <>
      <details class="cost">
        <summary>
          <span>{brief}</span> <u>Summary in words</u>
        </summary>
        <p>{cost}</p>
      </details>
      <Tiles tiles={tiles} />
    </>
  );
}

/** Without `run`, as in a replay file, there is no report to link to, and the caller lists the checks. */
export function Told({ ending, verdict, run }: { ending: Ending; verdict?: string | null; run?: string }) {
  const report = (anchor: string, label: string) =>
    run && (
      <a href={`${address("report", { run })}#${anchor}`} target="_blank" rel="noreferrer">
        {label}
      </a>
    );

  return (
    <div class="ending">
      {ending.reasons.map((reason) => (
        <div class="reason" key={reason.index}>
          <p class="why">
            {/* A user's judge is quoted with its command, in which a backtick is the shell's. */}
            {reason.check}: {reason.check.startsWith("USER-") ? reason.text : <Prose text={reason.text} />}
          </p>
          {run && (
            <p>
              {report(reason.anchor, "See the evidence")}
              {reason.command && (
                <>
                  , or type{" "}
                  <code>
                    {reason.command} --run {run}
                  </code>
                </>
              )}
            </p>
          )}
          {reason.advice && (
            <p>
              Next: <Prose text={reason.advice} />
            </p>
          )}
        </div>
      ))}
      {ending.also && <p>{ending.also}</p>}
      {run && verdict === "fail" && !ending.lesson && (
        <p>
          To find the few faults that cause this, type <code>rehome shrink {run}</code>
        </p>
      )}
      {ending.programs.map((text, i) => (
        <p key={i}>{text}</p>
      ))}
      {ending.raft?.map((part) => (
        <RaftPart key={part.title} {...part} />
      ))}
      {ending.lesson ? <LessonChecks lesson={ending.lesson} /> : <Cost ending={ending} />}
      <p class="sub">
        {ending.checks} {report("checks", "List them")}
      </p>
    </div>
  );
}
