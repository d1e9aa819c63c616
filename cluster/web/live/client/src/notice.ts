// The one line above the views that reports what a click has done.
import { signal } from "@preact/signals";
import type { Ending } from "./types";

export const notice = signal<{ text: string; tone: string; run?: string; ending?: Ending } | null>(null);
