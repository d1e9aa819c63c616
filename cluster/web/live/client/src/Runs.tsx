// Earlier runs with their verdicts, and the start of a new one in the running cluster.
import { useComputed } from "@preact/signals";
import { useState } from "preact/hooks";
import { Action, commandsDone, whyNot } from "./Action";
import { address, get, rehome, session, useAnswer } from "./api";
import { Told } from "./Ending";
import { Prose } from "./Prose";
import type { Playback } from "./playback";
import { playing, playsOwn } from "./playing";
import { link } from "./route";
import type { Run } from "./types";

export const useRuns = () =>
  useAnswer(`${commandsDone.value} ${playing.value}`, () => get<{ total: number; runs: Run[] }>("runs"));
/** A run's name begins with its date. */
export const dateOf = (run: string) => run.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d).*/, "$1-$2-$3 $4:$5:$6");

interface Listed {
  name: string;
  title: string;
  backends: string[];
  does_not_apply?: string;
}

/** Why a scenario cannot be played in the running cluster; false if it can. */
function lackOf({ backends, does_not_apply }: Listed): string | false {
  if (does_not_apply) return `does not apply to this site: ${does_not_apply}`;
  if (backends.every((backend) => backend === "sim")) return "is played only in the simulation";
  return !backends.includes("local") && !session.value?.cuts && "needs rehome up --backend netns";
}

const sentence = (clause: string) => `${clause.charAt(0).toUpperCase()}${clause.slice(1)}.`;

interface Props {
  /** Of the running cluster, or of the recorded run from which the user has come. */
  playback: Playback | null;
  watch: () => void;
}

function Start({ playback, watch }: Props) {
  // A scenario begins with a healthy cluster, and undoes only its own faults.
  const fault = useComputed(() => (playback?.recorded ? undefined : playback?.head.value?.faults.at(-1)?.text)).value;
  const isBusy = !!playing.value || playsOwn.value;
  const obstacle =
    (isBusy && "a run is under way, and a cluster plays one at a time") || (!!fault && `heal first: ${fault}`);
  const { value, error } = useAnswer(`${commandsDone.value}`, () =>
    rehome<{ scenarios: Listed[] }>("scenario", "list", ...(session.value?.cluster ? ["--here"] : [])),
  );
  return (
    <section>
      <h2>
        Start one <small>in the running cluster</small>
      </h2>
      {(whyNot() || error) && (
        <p class="soft">
          Nothing can be started here: <Prose text={whyNot() || error} />.
        </p>
      )}
      {/* The line always stands here, or a second click on Heal would hit the first Run. */}
      {!whyNot() && !playback?.recorded && (
        <p class={`obstacle ${obstacle ? "inconclusive" : "neutral"}`}>
          <span title={obstacle || undefined}>{obstacle ? sentence(obstacle) : "No fault is in place."}</span>
          <Action
            playback={null}
            label="Heal"
            words={["heal", "--no-wait"]}
            lacks={(isBusy || !fault) && (obstacle || "no fault is in place")}
          />
        </p>
      )}
      <table>
        <tbody>
          <tr>
            <td>Chaos: random faults for one minute</td>
            <td>
              <Action
                playback={null}
                label="Run"
                words={["chaos", "--here", "--duration", "1m"]}
                lacks={obstacle}
                before={watch}
              />
            </td>
          </tr>
          {value?.scenarios.map((s) => (
            <tr key={s.name}>
              <td>
                {s.title}
                {lackOf(s) && <p class="soft">It {lackOf(s)}.</p>}
              </td>
              <td>
                <Action
                  playback={null}
                  label="Run"
                  words={["scenario", "run", s.name, "--here"]}
                  lacks={(lackOf(s) && `it ${lackOf(s)}`) || obstacle}
                  before={watch}
                />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

export function Runs(props: Props) {
  const { value, error } = useRuns();
  const [ticked, setTicked] = useState<string[]>([]);
  const tick = (run: string) =>
    setTicked(ticked.includes(run) ? ticked.filter((one) => one !== run) : [...ticked.slice(-1), run]);
  return (
    <div class="halves">
      <section>
        <h2>
          Recorded runs{" "}
          {ticked.length === 2 ? (
            <a href={link({ view: "compare", run: ticked[0], other: ticked[1] })}>Compare these two</a>
          ) : (
            <small>tick two to compare them</small>
          )}
        </h2>
        <p class="soft">
          <Prose text={error} />
          {!error && value?.total === 0 && "There are none yet. A scenario, chaos and rehome down each leave one."}
        </p>
        <table class="runs">
          <tbody>
            {value?.runs.map((r) => (
              <tr key={r.run}>
                <td>
                  <input
                    type="checkbox"
                    aria-label={`Compare ${r.run}`}
                    disabled={r.running}
                    checked={ticked.includes(r.run)}
                    onChange={() => tick(r.run)}
                  />
                </td>
                <td>
                  <span class={`pill ${r.verdict ?? "neutral"}`}>
                    {r.verdict ?? (r.running ? "running" : "no verdict")}
                  </span>{" "}
                  <a href={link(r.running ? {} : { run: r.run })}>
                    <b>{r.scenario || (r.verdict ? "by hand" : r.run)}</b>
                  </a>{" "}
                  {r.site && `on ${r.site}`} <small>{dateOf(r.run)}</small>
                  {r.ending ? (
                    <Told verdict={r.verdict} ending={r.ending} run={r.run} />
                  ) : (
                    <p class="soft">{r.summary}</p>
                  )}
                </td>
                <td>
                  {r.verdict && (
                    <a href={address("report", { run: r.run })} target="_blank" rel="noreferrer">
                      report
                    </a>
                  )}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
        {value && value.total > value.runs.length && (
          <p class="soft">
            These are the newest {value.runs.length} of {value.total}.
          </p>
        )}
      </section>
      {!session.value?.simulated && <Start {...props} />}
    </div>
  );
}
