// Where a Raft message is at a moment, and how it is drawn.
import type { Message } from "../types";

/** How far a message gets before it is seen to end at a cut. */
const CUT = 0.45;

export const isHeartbeat = (m: Message) => m.type === "append" && m.fields.entries === 0;
export const isBallot = (m: Message) => m.type.includes("vote");
/** It confirms a linearizable read. Such a message is not libraft's, and cannot be dropped, delayed or duplicated. */
export const isRead = (m: Message) => m.type.startsWith("read_");
export const isRefusal = (m: Message) => m.fields.granted === 0 || !!m.fields.rejected;

/** The CSS class of a message. */
export function kindOf(m: Message): string {
  if (isRefusal(m)) return "refusal";
  if (isRead(m)) return "read";
  if (isBallot(m)) return m.fields.granted ? "granted" : "ballot";
  if (m.type === "append_result") return "acknowledgement";
  return isHeartbeat(m) ? "heartbeat" : "data";
}

export const nameOf = (m: Message) => `${m.from} to ${m.to}: ${m.text}`;

/** The share of its way that a message has come by `now`; 1 or more once it is due. */
export function progressOf(m: Message, now: number): number {
  if (!m.due_us) return CUT;

  const until = Math.min(now, m.dropped_us ?? now);
  const undisturbed = (at: number) => (at - m.sent_us) / ((m.due_us ?? 0) - m.sent_us);
  if (!m.delayed_us || !m.delayed_until_us) return undisturbed(until);

  const before = Math.min(undisturbed(Math.min(until, m.delayed_us)), 0.95);
  return before + ((1 - before) * Math.max(0, until - m.delayed_us)) / (m.delayed_until_us - m.delayed_us);
}

/** Whether a message can still be dropped, delayed or duplicated. */
export const inFlight = (m: Message, now: number) =>
  !!m.due_us && m.sent_us <= now && !(m.dropped_us && m.dropped_us <= now) && progressOf(m, now) < 1;

/** When a message was dropped or ran into a cut; undefined if neither. */
export const lostAt = (m: Message) => m.dropped_us ?? (m.number && !m.due_us ? m.sent_us : undefined);

export function fateOf(m: Message, now: number): string {
  if (m.received_us && m.received_us <= now) return "received";
  if (m.dropped_us && m.dropped_us <= now) return "dropped";
  if (!m.due_us) return "held up by a cut";
  if (!inFlight(m, now)) return "not received";
  return m.delayed_us && m.delayed_us <= now ? "delayed" : "in flight";
}
