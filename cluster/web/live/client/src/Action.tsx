// A button that runs a command, a button that copies the command, and the notice of its result. In a
// simulation the button plays the same as a step of a scenario.
import { signal } from "@preact/signals";
import { get, reason, rehome, session } from "./api";
import { Told } from "./Ending";
import { notice } from "./notice";
import { Prose } from "./Prose";
import type { Playback } from "./playback";
import { link, route } from "./route";
import { act, stepOf } from "./simulation";
import type { Run, Session } from "./types";

const POLL_MS = 1000;

/** Counts the commands that have ended. */
export const commandsDone = signal(0);

const typed = (words: string[]) =>
  [
    "rehome",
    ...words.filter((word) => word !== "--no-wait").map((word) => (word.includes(" ") ? `'${word}'` : word)),
  ].join(" ");

async function run(words: string[], result = rehome<Partial<Run> | null | undefined>(...words)) {
  notice.value = { text: `Running ${typed(words)} …`, tone: "neutral" };
  try {
    const { verdict, ending, run } = (await result) ?? {};
    notice.value = verdict ? { text: `Verdict: ${verdict}.`, ending, tone: verdict, run: run?.split("/").pop() } : null;
  } catch (error) {
    notice.value = { text: reason(error), tone: "fail" };
  }
  commandsDone.value++;
}

/** Follows a run that began before this page was loaded. Its answer went to that earlier page. */
export function awaitPlaying(words: string[]) {
  const lastJudged = async () => (await get<{ runs: Run[] }>("runs")).runs.find((one) => one.verdict);
  const result = async () => {
    const before = await lastJudged();
    while ((await get<Session>("session")).playing) await new Promise((wake) => setTimeout(wake, POLL_MS));
    const after = await lastJudged();
    return after?.run === before?.run ? null : after;
  };
  run(words, result());
}

async function copy(words: string[]) {
  // The clipboard API needs a secure context, which over HTTP means localhost.
  const copied = await navigator.clipboard?.writeText(typed(words)).then(
    () => true,
    () => false,
  );
  notice.value = { text: `${copied ? "Copied" : "The command is"}: ${typed(words)}`, tone: "neutral" };
}

/** Why nothing can be broken from this page; empty if it can. */
export const whyNot = () =>
  route.value.run && route.value.view !== "runs" ? "this is a recorded run" : (session.value?.cannot_break ?? "");

interface Props {
  playback: Playback | null;
  label: string;
  words: string[];
  lacks?: string | false;
  before?: () => void;
}

export function Action({ playback, label, words, lacks, before }: Props) {
  const why = whyNot() || lacks;
  if (playback?.simulated)
    return (
      <button
        type="button"
        class="simulated"
        disabled={!!why}
        title={why || undefined}
        onClick={() => {
          before?.();
          act(playback, stepOf(words));
        }}
      >
        {label}
      </button>
    );

  return (
    <span class="action">
      <button
        type="button"
        disabled={!!why}
        title={why || typed(words)}
        onClick={() => {
          playback?.follow();
          before?.();
          run(words);
        }}
      >
        {label}
      </button>
      <button
        type="button"
        title="Copy as command"
        aria-label={`Copy as command: ${typed(words)}`}
        onClick={() => copy(words)}
      >
        ❐
      </button>
    </span>
  );
}

export function Notice() {
  const now = notice.value;
  return (
    <output>
      {now && (
        <div class={`notice ${now.tone}`}>
          <div>
            <Prose text={now.text} /> {now.run && <a href={link({ run: now.run })}>Open the run</a>}
            {now.ending && <Told ending={now.ending} run={now.run} />}
          </div>
          <button
            type="button"
            aria-label="Dismiss"
            onClick={() => {
              notice.value = null;
            }}
          >
            ✕
          </button>
        </div>
      )}
    </output>
  );
}
