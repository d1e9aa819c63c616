// What a run says at its end, in the same words and order as the report.
import { Fragment } from "preact";
import { address } from "./api";
import type { Ending } from "./types";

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

function RaftPart({ title, rows }: NonNullable<Ending["raft"]>[0]) {
  return (
    <div class="story-part">
      <h3>{title}</h3>
      {rows.map((row, i) => (
        <Fragment key={i}>
          <b>{row.label}</b>
          <span>{row.text}</span>
        </Fragment>
      ))}
    </div>
  );
}

/** Without `run`, as in a replay file, there is no report to link to, and the caller lists the checks. */
export function Told({ ending, run }: { ending: Ending; run?: string }) {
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
            {reason.check}: {reason.text}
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
          {reason.advice && <p>Next: {reason.advice}</p>}
        </div>
      ))}
      {ending.also && <p>{ending.also}</p>}
      {ending.programs.map((text, i) => (
        <p key={i}>{text}</p>
      ))}
      {ending.raft?.map((part) => (
        <RaftPart key={part.title} {...part} />
      ))}
      {ending.lesson ? <LessonChecks lesson={ending.lesson} /> : <p class="cost">{ending.cost}</p>}
      <p class="sub">
        {ending.checks} {report("checks", "List them")}
      </p>
    </div>
  );
}
