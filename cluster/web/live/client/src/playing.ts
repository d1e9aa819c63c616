// Follows the scenarios and chaos runs of the cluster, whoever has started them: this page, another one, or a terminal.
import { signal } from "@preact/signals";
import { get } from "./api";
import { notice } from "./notice";
import type { Run, Session } from "./types";

const POLL_MS = 1000;

/** The name of the run that is under way; empty if there is none. */
export const playing = signal("");
/** Whether that is this page's own, which then gets its answer from the command. */
export const playsOwn = signal(false);

export function showVerdict(judged: Run) {
  notice.value = { text: `Verdict: ${judged.verdict}.`, tone: judged.verdict ?? "neutral", judged };
}

async function showEnd(run: string) {
  const judged = (await get<{ runs: Run[] }>("runs")).runs.find((one) => one.run === run);
  if (judged?.verdict) showVerdict(judged);
  else notice.value = { text: `The run ${run} was stopped before its verdict.`, tone: "neutral" };
}

/** Call it once, with the first answer of the server. */
export async function followPlaying(first: Session) {
  let isForeign = false;
  for (let now: Session | null = first; ;) {
    const [before, run] = [playing.peek(), now?.playing_run ?? ""];
    if (now && run !== before) {
      playing.value = run;
      if (isForeign && !run) await showEnd(before).catch(() => {}); // the page's alert tells of a lost server

      isForeign = !!run && !playsOwn.peek();
      if (isForeign) notice.value = { text: `Running rehome ${now.playing?.join(" ")} …`, tone: "neutral" };
    }

    await new Promise((wake) => setTimeout(wake, POLL_MS));
    now = await get<Session>("session").catch(() => null);
  }
}
