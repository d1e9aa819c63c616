// The one line above the views that reports what a click has done.
import { signal } from "@preact/signals";
import type { Run } from "./types";

/** With `judged`, it has the verdict of that run. */
export const notice = signal<{ text: string; tone: string; judged?: Run } | null>(null);
