// Formats numbers, times and states for display.
import type { Frame, Site } from "./types";

export const number = (n: number) => n.toLocaleString("en");
export const count = (n: number, noun: string) => `${number(n)} ${noun}${n === 1 ? "" : "s"}`;

export function duration(us: number): string {
  const s = Math.max(us, 0) / 1e6;
  if (s < 1) return `${Math.floor(s * 1000)} ms`;
  if (s < 120) return `${s.toFixed(s < 10 ? 1 : 0)} s`;
  return s < 7200 ? `${Math.floor(s / 60)} min` : `${(s / 3600).toFixed(1)} h`;
}

/** The time of day in UTC, as the commands print it. */
export function clock(frame: Frame, at_us: number, digits = 0): string {
  return new Date(Math.round((frame.wall_us - frame.at_us + at_us) / 1000))
    .toISOString()
    .slice(11, digits ? 20 + digits : 19);
}

const TICK_SECONDS = [0.1, 0.2, 0.5, 1, 2, 5, 15, 30, 60, 120, 300, 900, 1800, 3600, 10800, 21600, 43200];
const DAY_US = 86400e6;

/** At most `most` round times of day within a span, for an axis. */
export function ticksOf(frame: Frame, from: number, until: number, most: number) {
  const least = (until - from) / most;
  const step = TICK_SECONDS.map((s) => s * 1e6).find((us) => us > least) ?? Math.ceil(least / DAY_US) * DAY_US;
  const offset = frame.wall_us - frame.at_us;

  const ticks = [];
  for (let us = Math.ceil((from + offset) / step) * step - offset; us <= until; us += step)
    ticks.push({ us, text: clock(frame, us, step < 1e6 ? 1 : 0) });
  return ticks;
}

/** The cluster of an exercise has servers and nothing else. */
export const isRaftOnly = (site?: Site | null) => site?.phones.length === 0;

export const isGone = (standing: string) => ["down", "hung", "unreachable"].includes(standing);

/** The CSS class that colours the status of a process. */
export function toneOf(standing: string): string {
  if (isGone(standing)) return "fail";
  if (standing === "impaired" || standing === "candidate") return "inconclusive";
  return standing === "leader" || standing === "active" ? "pass" : "neutral";
}

/** More than nine colours cannot be told apart, so larger clusters repeat them. */
export const colourName = (node: number) => `n${node % 9}`;
export const colourOf = (node: number) => `var(--${colourName(node)})`;
