// What the picture of a lesson holds at a moment. The picture and its legend both draw from here.
import { inFlight, isBallot, isRead, isRefusal, kindOf } from "../raft/flight";
import { lastOf, stateOf } from "../raft/Logs";
import { leaderOf, type Node, nodesOf, termAt } from "../raft/nodes";
import { cutsAmong } from "../raft/Ring";
import type { Frame, Message } from "../types";
import type { Place } from "./guide";

const COLUMNS_MAX = 6;
/** The grid shows only terms, so it has room for more. */
const GRID_COLUMNS_MAX = 16;
/** A recovery moves the indexes on by at least this. */
const ERA = 1e6;

export interface Box {
  look: "plain" | "open" | "final" | "saved" | "gone";
  label: string;
  term?: number;
}

export interface Cell {
  box?: Box;
  /** What was overwritten here since the step before. */
  gone?: Box;
  match: boolean;
}

const contentOf = ({ frame }: Place, index: number, term?: number) => frame.raft.entries[`${index}/${term}`];

function labelOf(place: Place, index: number, term?: number): string {
  const content = contentOf(place, index, term);
  if (index <= (place.lesson.setup ?? 0)) return "setup";
  if (!content) return "";
  if (content.kind === "barrier") return "empty";
  if (content.kind === "members") return "members";
  if (content.node) return `phone at\u00a0${content.node}`;
  return content.forward ? `calls to\u00a0${content.forward}` : "note";
}

/** The server of each phone; undefined if the phone is out of service. */
export const serversOf = (frame: Frame) =>
  [...frame.phones.toLowerCase()].map((letter) => frame.processes[letter.charCodeAt(0) - "a".charCodeAt(0)]?.name);

/** The first phone: the node that serves it, or whose answer it waits for. */
export function phoneOf(frame: Frame): { node?: string; state: string } {
  const { registration: asked } = frame.raft;
  if (asked?.index && !asked.answered_us) return { node: asked.node, state: `waits for ${asked.node}` };

  const [node] = serversOf(frame);
  return { node, state: node ? `registered with ${node}` : "has no server" };
}

/** The server of the newest registration that a node has applied, or the target of its newest forward. */
export function appliedOf(place: Place, node: Node, field: "node" | "forward"): string | undefined {
  const applied = Object.keys(place.frame.raft.entries)
    .map((key) => Number.parseInt(key, 10))
    .filter((index) => index <= node.raft.applied);
  return applied
    .sort((a, b) => b - a)
    .map((index) => contentOf(place, index, termAt(node.log, index))?.[field])
    .find(Boolean);
}

/** The newest indexes that a node holds. The last entry of the setup stands for all of it. */
function columnsOf({ lesson, shows }: Place, nodes: Node[]): number[] {
  const [most, first] = shows("grid") ? [GRID_COLUMNS_MAX, 1] : [COLUMNS_MAX, lesson.setup || 1];
  const newest = nodes.flatMap((node) =>
    Array.from({ length: most }, (_, i) => lastOf(node) - i).filter((index) => isOfEra(node, index)),
  );
  return [...new Set(newest)]
    .filter((index) => index >= first)
    .sort((a, b) => a - b)
    .slice(-most);
}

/** The snapshot of a recovery need not hold the entries of the log before it. */
const isOfEra = (node: Node, index: number) => Math.floor(index / ERA) === Math.floor(lastOf(node) / ERA);

function cellOf(place: Place, node: Node, index: number, leader?: Node): Cell {
  const { shows, lesson, since } = place;
  // Entries that conflict may have the same label, so only their terms tell them apart.
  const conflicts = index >= (place.frame.raft.conflict_at ?? Infinity);
  const boxOf = (look: Box["look"], term?: number): Box => ({
    look,
    label: shows("grid") ? "" : labelOf(place, index, term),
    term: shows("grid") || conflicts || (shows("terms") && index !== lesson.setup) ? term : undefined,
  });

  const state = isOfEra(node, index) && stateOf(node, index);
  const looks = { committed: "final", stored: "open", unstored: "open", compacted: "saved" } as const;
  const dropped = (node.dropped_us ?? 0) > since && termAt(node.dropped, index);
  return {
    box: state ? boxOf(shows("commits") ? looks[state] : "plain", termAt(node.log, index)) : undefined,
    gone: dropped ? { look: "gone", label: "", term: dropped } : undefined,
    match: shows("match") && leader?.followers[node.name]?.match === index,
  };
}

/** Whether an acknowledgement is the first of its entry. The others only answer heartbeats. */
function isNews(m: Message, all: Message[]): boolean {
  const earlier = all.filter((one) => one.sent_us < m.sent_us && one.term === m.term);
  const asked = earlier.some(
    (one) =>
      one.to === m.from &&
      kindOf(one) === "data" &&
      (one.fields.prev ?? 0) + (one.fields.entries ?? 0) === m.fields.last,
  );
  return (
    asked &&
    !earlier.some(
      (one) => one.from === m.from && kindOf(one) === "acknowledgement" && one.fields.last === m.fields.last,
    )
  );
}

/** What a message says in the picture; empty if the step does not show it. */
function wordsOf({ shows, messages }: Place, m: Message): string {
  if (m.type === "vote") return "vote?";
  if (m.type === "pre_vote") return "pre-vote?";
  if (m.type === "read_index") return "read index?";
  if (m.type === "read_round") return "still leader?";
  if (m.type === "read_index_result" && !isRefusal(m)) return `index ${m.fields.index}`;
  if (isBallot(m) || isRead(m)) return isRefusal(m) ? "no" : "yes";
  if (isRefusal(m)) return `lacks ${m.fields.rejected}`;
  if (m.type === "append_result") return isNews(m, messages) ? `has ${m.fields.last}` : "";
  if (kindOf(m) === "heartbeat") return shows("heartbeats") ? "♥" : "";
  return m.type === "snapshot" ? "snapshot" : m.text;
}

export function marksOf(place: Place) {
  const { frame, shows, since } = place;
  const nodes = nodesOf(frame);
  const columns = shows("logs") || shows("grid") ? columnsOf(place, nodes) : [];
  const packets = (shows("messages") ? place.messages : []).flatMap((message) => {
    const dropped = message.dropped_us ?? 0;
    const lost =
      dropped > since && dropped <= frame.at_us && frame.at_us - dropped < place.site.election_timeout_us / 4;
    const words = (lost || inFlight(message, frame.at_us)) && wordsOf(place, message);
    return words ? { message, words, lost } : [];
  });

  const cuts = cutsAmong(nodes, frame.faults);
  return {
    nodes,
    columns,
    packets,
    rows: nodes.map((node) => ({ node, cells: columns.map((index) => cellOf(place, node, index, leaderOf(nodes))) })),
    cuts,
    // The first step shows only the servers. The cables then stay, so that a repair does not look like a loss.
    wired: !shows("grid") && nodes.length > 1 && (place.nth > 0 || shows("messages") || cuts.size > 0),
  };
}

export type Marks = ReturnType<typeof marksOf>;
