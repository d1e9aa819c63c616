// A button that runs a command, a button that copies the command, and the notice of its result. In a
// simulation the button plays the same as a step of a scenario.
import { signal } from "@preact/signals";
import { reason, rehome, session } from "./api";
import { nameOf, RunName, Told } from "./Ending";
import { notice } from "./notice";
import { Prose } from "./Prose";
import type { Playback } from "./playback";
import { playsOwn, showVerdict } from "./playing";
import { link, route } from "./route";
import { act, stepOf } from "./simulation";
import type { Run } from "./types";

/** Counts the commands that have ended. */
export const commandsDone = signal(0);

const typed = (words: string[]) =>
  [
    "rehome",
    ...words.filter((word) => word !== "--no-wait").map((word) => (word.includes(" ") ? `'${word}'` : word)),
  ].join(" ");

async function run(words: string[]) {
  const plays = words.includes("--here") && !playsOwn.peek();
  if (plays) playsOwn.value = true;

  notice.value = { text: `Running ${typed(words)} …`, tone: "neutral" };
  try {
    const result = await rehome<Partial<Run> | null>(...words);
    if (result?.verdict) showVerdict({ ...result, run: nameOf(result.run) ?? "" });
    else notice.value = null;
  } catch (error) {
    notice.value = { text: reason(error), tone: "fail" };
  }

  if (plays) playsOwn.value = false;
  commandsDone.value++;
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
  /** What Heal cannot undo. On real processes, the button asks first. */
  asks?: string | false;
  primary?: boolean;
  before?: () => void;
}

export function Action({ playback, label, words, lacks, asks, primary, before }: Props) {
  const why = whyNot() || lacks;
  if (playback?.simulated)
    return (
      <button
        type="button"
        class={primary ? "simulated primary" : "simulated"}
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
        class={primary ? "primary" : ""}
        disabled={!!why}
        title={why || typed(words)}
        onClick={() => {
          if (asks && !confirm(`${asks} Heal does not undo that. Run ${typed(words)}?`)) return;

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
  const judged = notice.value?.judged;
  const { run, view } = route.value;
  // A verdict must not stand above another run, and the view Verdict has it already.
  const isElsewhere = judged && run && (run !== judged.run || view === "verdict" || view === "compare");
  const now = isElsewhere ? null : notice.value;
  return (
    <output>
      {now && (
        <div class={`notice ${now.tone}`}>
          <div>
            <Prose text={now.text} /> {judged && <RunName {...judged} />}{" "}
            {judged && !run && <a href={link({ run: judged.run })}>Open the run</a>}
            {judged?.ending && <Told verdict={judged.verdict} ending={judged.ending} run={judged.run} />}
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
