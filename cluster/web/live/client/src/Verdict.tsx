// The verdict of a recorded run, of a replay, or of a simulation so far, which is saved for that.
import { useEffect } from "preact/hooks";
import { get, useAnswer } from "./api";
import { RunName, Told } from "./Ending";
import { Prose } from "./Prose";
import type { Playback } from "./playback";
import { isReplay } from "./replay";
import { link } from "./route";
import { save, saved, stateOf } from "./simulation";
import type { FrameProps, Run, Saved, Verdict } from "./types";

const ORDER = ["fail", "pass", "inconclusive", "does not apply"];
const FILE = "scenario.yaml";

/** A stored verdict may be of a release that wrote no ending. */
type Stored = Omit<Verdict, "ending"> & Pick<Run, "ending" | "summary">;

function Checks({ verdict, run }: { verdict: Stored; run?: string }) {
  const checks = verdict.checks.toSorted((a, b) => ORDER.indexOf(a.verdict) - ORDER.indexOf(b.verdict));
  return (
    <section>
      <h2>
        Verdict <span class={`pill ${verdict.verdict}`}>{verdict.verdict}</span> <RunName {...verdict} />
      </h2>
      {verdict.ending ? <Told verdict={verdict.verdict} ending={verdict.ending} run={run} /> : <p>{verdict.summary}</p>}
      <details>
        <summary>All checks</summary>
        <table class="checks">
          <tbody>
            {checks.map((check, i) => (
              <tr key={i} class={check.verdict === "fail" ? "worst" : ""}>
                <td class="id">{check.id}</td>
                <td>
                  <span class={`pill ${check.verdict === "does not apply" ? "neutral" : check.verdict}`}>
                    {check.verdict}
                  </span>
                </td>
                <td>
                  {check.title}
                  <br />
                  <small>
                    {check.observed} {check.cases_text && `[${check.cases_text}]`}
                  </small>
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </details>
    </section>
  );
}

function Scenario({ run }: { run: Saved }) {
  return (
    <section>
      <h2>
        Saved{" "}
        <a href={`data:application/yaml,${encodeURIComponent(run.scenario)}`} download={FILE}>
          Download the scenario
        </a>
      </h2>
      <p>
        <code>rehome sim --scenario ./{FILE}</code> plays it again, to the digest <b class="digest">{run.digest}</b>.
      </p>
      <p>
        <a href={link({ run: run.run })}>The run</a> is kept, too. To share it as one file, run{" "}
        <code>rehome report {run.run} --replay -o replay.html</code>
      </p>
      <pre>{run.scenario}</pre>
    </section>
  );
}

function OfSimulation({ playback }: { playback: Playback }) {
  const run = saved.value;
  useEffect(() => {
    if (playback.drives) save(playback);
  }, []);

  if (run?.state === stateOf(playback))
    return (
      <div class="halves">
        <Checks verdict={{ ...run, scenario: playback.simulation.value?.scenario }} run={run.run} />
        <Scenario run={run} />
      </div>
    );
  return (
    <section>
      <p>The verdict covers the whole simulation so far, and saves it as a run and as a scenario file.</p>
      <p>
        <button type="button" class="primary" disabled={!playback.drives} onClick={() => save(playback)}>
          Judge and save
        </button>
      </p>
    </section>
  );
}

function OfRun({ run }: { run?: string }) {
  const { value, error } = useAnswer(`${run}`, () => get<Stored>("verdict", { run }));
  return (
    <div class="whole">
      {value && <Checks verdict={value} run={isReplay ? undefined : run} />}
      {error && (
        <section>
          <Prose text={`There is nothing to show: ${error}.`} />
        </section>
      )}
    </div>
  );
}

export function Judged({ playback }: FrameProps & { playback: Playback }) {
  return playback.simulated ? <OfSimulation playback={playback} /> : <OfRun run={playback.run} />;
}
