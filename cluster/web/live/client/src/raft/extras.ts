// The panels that free play and an exercise show only on request. The browser remembers the choice.
import { signal } from "@preact/signals";
import type { Playback } from "../playback";

export const EXTRAS = { time: "Messages in time", votes: "Votes", phones: "Phones" };
export type Extra = keyof typeof EXTRAS;

const KEY = "extras";

/** A browser may forbid storage. The choice then lasts until the page is loaded again. */
function inStorage<T>(use: (storage: Storage) => T): T | undefined {
  try {
    return use(localStorage);
  } catch {
    return undefined;
  }
}

const wanted = signal((inStorage((storage) => storage.getItem(KEY)) ?? "").split(" ").filter((word) => word in EXTRAS));

export function toggleExtra(extra: Extra) {
  const others = wanted.value.filter((one) => one !== extra);
  wanted.value = others.length < wanted.value.length ? others : [...others, extra];
  inStorage((storage) => storage.setItem(KEY, wanted.value.join(" ")));
}

/** Whether the Raft view begins with few panels, and a sentence that says what is going on. */
export function isGuided(playback: Playback): boolean {
  const simulation = playback.simulation.value;
  return !!(simulation?.free || simulation?.exercise) && !playback.site.value?.lesson;
}

export const showsExtra = (playback: Playback, extra: Extra) => !isGuided(playback) || wanted.value.includes(extra);

/** Free play as it opens: the page leaves out the other views, and most of the time bar. */
export const isPlain = (playback: Playback | null, view: string) =>
  view === "raft" && !!playback?.simulation.value?.free && wanted.value.length === 0;
