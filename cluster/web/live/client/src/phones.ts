// Decodes the `phones` string of a frame.
import type { FrameProps } from "./types";

/** The index of a phone's node; -1: it has none. */
export const nodeOf = (code: number) => (code < 65 ? -1 : (code & 31) - 1);
export const inCall = (code: number) => code === 33 || (code >= 65 && code < 97);
/** A phone that keeps its call without a server. */
export const PRESERVED = "!";
/** A SIP phone that is not registered. It may be switched off, so that is no failure. */
export const ABSENT = "-";
export const isAbsent = (code: number) => code === ABSENT.charCodeAt(0);

export interface Census {
  idle: number; // idle phones without a server
  talking: number; // phones in a call without a server
  /** By node: the phones that it serves as their backup. */
  guests: Map<number, number>;
  /** The number of phones, by group and then by node. */
  groups: Map<string, number[]>;
}

export function census({ site, frame }: FrameProps): Census {
  const all: Census = { idle: 0, talking: 0, guests: new Map(), groups: new Map() };
  let i = 0;
  for (const range of site.phones) {
    const nodes = all.groups.get(range.group) ?? [];
    all.groups.set(range.group, nodes);
    for (const end = i + range.count; i < end; i++) {
      const code = frame.phones.charCodeAt(i);
      const node = nodeOf(code);
      if (isAbsent(code)) continue;
      if (node < 0) all[inCall(code) ? "talking" : "idle"]++;
      else nodes[node] = (nodes[node] ?? 0) + 1;
      if (node >= 0 && node !== range.home) all.guests.set(node, (all.guests.get(node) ?? 0) + 1);
    }
  }
  return all;
}

/** The number that comes `steps` after `first` in a range; a + and leading zeros stay. */
export const countOn = (first: string, steps: number) =>
  first.replace(/\d+$/, (digits) => `${BigInt(digits) + BigInt(steps)}`.padStart(digits.length, "0"));
