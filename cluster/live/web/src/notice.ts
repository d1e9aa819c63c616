// The one line above the views that reports what a click has done.
import { signal } from "@preact/signals";

export const notice = signal<{ text: string; tone: string; run?: string } | null>(null);
