// The nodes of a frame, as the parts of the Raft view need them.
import { signal } from "@preact/signals";
import type { Frame, Log, RaftNode, Terms } from "../types";
import { colourOf, isGone, toneOf } from "../words";

/** The colours of nodes, without the grey one, which stands for an unknown term. */
const COLOURS = [6, 2, 0, 3, 5, 1, 7, 8];

export interface Node extends RaftNode {
  name: string;
  raft: Log;
  /** Its role in Raft, or else why it has none. */
  role: string;
  tone: string;
  /** It is down or hung; an isolated node still acts. */
  stopped: boolean;
  isolated: boolean;
}

/** The node or the message that the user has clicked. */
export const chosen = signal<{ node?: string; message?: number }>({});

function roleOf(standing: string, raft: Log, node: RaftNode): string {
  if (standing === "down" || standing === "hung" || standing === "absent") return standing;
  if (raft.member !== "voter") return raft.member;
  return raft.state === "candidate" && node.pre_vote ? "pre-vote" : raft.state;
}

export function nodesOf(frame: Frame): Node[] {
  return frame.raft.nodes.flatMap((node, i) => {
    const p = frame.processes[i];
    if (!p?.raft) return [];

    const isolated = frame.faults.some((f) => f.kind === "unplug" && f.sides[0].includes(p.name));
    const unreachable = p.standing === "unreachable" && !isolated && !node.timer_from_us;
    const role = unreachable ? p.standing : roleOf(p.standing, p.raft, node);
    const tone = toneOf(role === "pre-vote" ? "candidate" : role);
    return { ...node, name: p.name, raft: p.raft, role, tone, stopped: isGone(role) || role === "absent", isolated };
  });
}

/** The leader of the highest term that still runs. */
export const leaderOf = (nodes: Node[]) =>
  nodes.filter((node) => node.role === "leader").sort((a, b) => b.raft.term - a.raft.term)[0];

/** undefined: the stretch has no such entry. */
export const termAt = (log: Terms | null, index: number) =>
  log && index >= log.first ? log.terms.find(([last]) => index <= last)?.[1] : undefined;

export const termColour = (term: number) => colourOf(COLOURS[term % COLOURS.length] ?? 0);

/** The share of its election timeout that a node has left; undefined if no timer runs. */
export function timeLeft({ timer_from_us: from, timer_until_us: until, stopped }: Node, now: number) {
  return from && until && !stopped ? Math.max(0, (until - now) / (until - from)) : undefined;
}
