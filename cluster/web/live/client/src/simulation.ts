// What the user does to a simulation: actions, another lesson, and saving.
import { signal } from "@preact/signals";
import { notice } from "./notice";
import type { Playback } from "./playback";
import { isCourse } from "./replay";
import { link, type Route, route } from "./route";
import type { Saved, Step } from "./types";

/** These show no effect until some time has passed. */
const SLOW_STEPS = ["add", "remove", "snapshot"];

/** The last run that was saved, and the state of the simulation then. */
export const saved = signal<(Saved & { state: string }) | null>(null);
export const stateOf = (playback: Playback) => `${playback.changes.value} ${playback.head.value?.at_us}`;

/** The step of a scenario that does in a simulation what `rehome WORDS` does to real processes. */
export function stepOf(words: string[]): Step {
  const [command = "", first = "", second = ""] = words;
  const option = (name: string) => (words.includes(name) ? words[words.indexOf(name) + 1] : undefined);
  const [service, net, read] = [option("--service"), option("--net"), option("--read")];

  switch (command) {
    case "kill":
      return { step: "break", target: first, how: option("--how") ?? "crash", ...(service && { service }) };
    case "start":
      return { step: "heal", target: first };
    case "partition":
      return { step: "cut", sides: first, one_way: words.includes("--one-way"), ...(net && { net }) };
    case "forward":
      return {
        ...(read ? { step: "read", read } : { step: "write", value: second }),
        target: option("--node") ?? "",
        number: first,
      };
    case "phone":
      return { step: "register" };
    case "raft":
      return { step: first === "timeout" ? "time_out" : first, target: second };
    default:
      return { step: command };
  }
}

/** Plays a step at the moment that is shown. What came after that moment is discarded. */
export function act(playback: Playback, action: Step) {
  return playback.inOrder(async () => {
    await playback.send("act", { after_us: playback.now, action });
    const waits = SLOW_STEPS.includes(action.step) && !playback.playing.peek();
    notice.value = waits ? { text: "The order is given. Play, or step, to see what follows.", tone: "neutral" } : null;
  });
}

function mayDiscard(playback: Playback): boolean {
  const isUnsaved = !!playback.simulation.peek()?.actions && saved.peek()?.state !== stateOf(playback);
  return !isUnsaved || confirm("Discard what you have done by hand? To keep it, cancel, and press Save first.");
}

/** Begins again: with a lesson, or for "" with what the command line named, and the rule of `bug` off. */
export function openLesson(playback: Playback, lesson: string, entry: Route = {}, bug?: string) {
  playback.playing.value = false;
  if (isCourse) {
    route.value = { run: lesson, ...entry };
    history.pushState(null, "", link(route.peek()));
    return;
  }

  if (!mayDiscard(playback)) return;

  playback.inOrder(async () => {
    playback.entry = entry;
    await playback.send("open", { lesson, bug });
    notice.value = null;
    location.hash = link({ view: entry.view });
  });
}

/** Judges the simulation and keeps it as a run, unless it has not changed since the last time. */
export function save(playback: Playback): Promise<Saved | null | undefined> {
  playback.playing.value = false;
  return playback.inOrder(async () => {
    if (saved.peek()?.state !== stateOf(playback)) {
      const answer = await playback.send<Saved>("save", {});
      saved.value = { ...answer, state: stateOf(playback) };
    }
    return saved.peek();
  });
}
