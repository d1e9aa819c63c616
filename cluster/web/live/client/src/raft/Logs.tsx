// The logs of all nodes, one above the other: the newest entries, and those where the logs begin to differ.
import { useState } from "preact/hooks";
import type { FrameProps, RaftView } from "../types";
import type { Blame } from "./blame";
import { leaderOf, type Node, termAt, termColour } from "./nodes";
import { useSize } from "./size";

const [LABEL, CELL] = [112, 25];
/** An overwritten entry stays in the picture for this many election timeouts. */
const GHOST = 2;
const STATES = {
  committed: "committed",
  stored: "on its disk, not known to be committed",
  unstored: "not on its disk yet",
  compacted: "only in its snapshot",
};

/** Runs from before entries were recorded have only the indexes, and simulated ones only what was applied. */
export const lastOf = (node: Node) => node.log?.last ?? Math.max(node.raft.stored ?? 0, node.raft.applied);
const commitOf = (node: Node) => node.raft.committed ?? node.raft.applied;

export function stateOf(node: Node, index: number): keyof typeof STATES | undefined {
  if (index > lastOf(node)) return undefined;
  if (index <= node.compacted) return "compacted";
  if (index <= commitOf(node)) return "committed";
  return index <= (node.raft.stored ?? 0) ? "stored" : "unstored";
}

/** The indexes to show, in order: those around `pinned`, and as many of the newest as fit. null is a gap. */
function columnsOf(room: number, last: number, pinned: number[]): (number | null)[] {
  const shown = new Set<number>();
  const count = () => shown.size + [...shown].filter((index) => index < last && !shown.has(index + 1)).length;
  const add = (index: number) => {
    if (index < 1 || index > last || shown.has(index)) return;
    shown.add(index);
    if (count() > room) shown.delete(index);
  };

  for (const index of [last, ...pinned, last - 1, ...pinned.flatMap((one) => [one - 1, one + 1])]) add(index);
  for (let index = last; index > last - room; index--) add(index);

  const sorted = [...shown].sort((a, b) => a - b);
  return sorted.flatMap((index) => (index < last && !shown.has(index + 1) ? [index, null] : index));
}

function describe(view: RaftView, node: Node, index: number): string {
  const state = stateOf(node, index);
  const term = termAt(node.log, index);
  if (!state) return `${node.name} has no entry ${index}`;

  const entry = view.entries[`${index}/${term}`];
  const text = entry?.kind === "barrier" ? "a barrier, which changes nothing" : entry?.text;
  const head = `Entry ${index}${term ? ` of term ${term}` : ""} at ${node.name}, ${STATES[state]}`;
  return text ? `${head}: ${text}` : head;
}

interface CellProps {
  view: RaftView;
  node: Node;
  index: number;
  /** What the leader knows of this node. */
  progress?: { match: number; next: number };
  ghosts: boolean;
  blamed: boolean;
  point: () => void;
}

function Cell({ view, node, index, progress, ghosts, blamed, point }: CellProps) {
  const state = stateOf(node, index);
  const term = termAt(node.log, index);
  const ghost = ghosts && termAt(node.dropped, index);
  const classes = [
    index === view.conflict_at && "conflict",
    index === view.differs_at && "differs",
    index === commitOf(node) && "commit",
    blamed && "blamed",
  ];
  return (
    <td class={classes.filter(Boolean).join(" ")} title={describe(view, node, index)} onPointerEnter={point}>
      <i class={state ?? "absent"} style={{ color: term && termColour(term) }}>
        <b>{state && term}</b>
      </i>
      {ghost && (
        <del style={{ color: termColour(ghost) }} title={`overwritten: entry ${index} of term ${ghost}`}>
          {ghost}
        </del>
      )}
      <small>
        {progress?.match === index && "▲"}
        {progress?.next === index && "▷"}
      </small>
    </td>
  );
}

/** Lists only the marks that the logs have. */
function Key({ view, nodes, indexes, ghosts }: { view: RaftView; nodes: Node[]; indexes: number[]; ghosts: boolean }) {
  const states = new Set<string | undefined>(nodes.flatMap((node) => indexes.map((index) => stateOf(node, index))));
  const item = (mark: string, text: string, shown = states.has(mark)) =>
    shown && (
      <span>
        <i class={mark} /> {text}
      </span>
    );
  return (
    <p class="key cells">
      {item("committed", "known to be committed")}
      {item("stored", "on its disk")}
      {item("unstored", "not on its disk yet")}
      {item("compacted", "in its snapshot")}
      <span>
        <b>▌</b>commit index
      </span>
      {leaderOf(nodes) && <span>▲ match, ▷ next index</span>}
      {item("differs", "first difference", view.differs_at !== view.conflict_at)}
      {item("conflict", "conflict", !!view.conflict_at)}
      {ghosts && <s>overwritten</s>}
      {nodes.every((node) => !node.log) && <span>This run has not recorded the terms of entries.</span>}
    </p>
  );
}

export function Logs({ site, frame, nodes, blame }: FrameProps & { nodes: Node[]; blame: Blame }) {
  const { ref, width } = useSize();
  const [pointed, setPointed] = useState<[node: number, index: number]>();
  const view = frame.raft;
  const leader = leaderOf(nodes);
  const hasGhosts = (node: Node) => frame.at_us - (node.dropped_us ?? -Infinity) < GHOST * site.election_timeout_us;

  // One more column holds the mark of the next index.
  const last = Math.max(...nodes.map(lastOf)) + 1;
  const digits = `${last}`.length;
  const cell = Math.max(CELL, 7 * digits + 4);
  const label = Math.max(LABEL, 13 * digits + 72);
  const pinned = [
    ...blame.entries,
    view.conflict_at,
    view.differs_at,
    ...nodes.filter(hasGhosts).map((node) => node.dropped.first),
  ];
  const columns = columnsOf(
    Math.floor((width - label) / cell),
    last,
    pinned.flatMap((index) => index ?? []),
  );

  const pointedNode = pointed && nodes[pointed[0]];
  const waits = view.registration && !view.registration.answered_us ? view.registration.index : null;
  return (
    <section class={`logs ${nodes.length > 6 ? "many" : ""}`}>
      <h2>
        The logs{" "}
        <small class="pointed">
          {pointedNode ? describe(view, pointedNode, pointed[1]) : "each cell shows its term; point at one to read it"}
        </small>
      </h2>
      <div ref={ref}>
        <table class="log cells" style={{ width: `${label + columns.length * cell}px` }}>
          <thead>
            <tr>
              <th style={{ width: `${label}px` }}>index</th>
              {columns.map((index, i) => (
                <th key={i} class={index && index === waits ? "waits" : ""}>
                  {index ?? "…"}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {nodes.map((node, row) => (
              <tr key={node.name} class={node.stopped || node.role === "spare" ? "aside" : ""}>
                <th>
                  <b>{node.name}</b>{" "}
                  <span class={blame.nodes.includes(node.name) ? "fail" : node.tone}>{node.role}</span>
                  <small>
                    commit {commitOf(node)}, last {lastOf(node)}
                  </small>
                </th>
                {columns.map((index, i) =>
                  index === null ? (
                    <td key={`gap ${i}`} />
                  ) : (
                    <Cell
                      key={index}
                      {...{ view, node, index }}
                      progress={leader?.followers[node.name]}
                      ghosts={hasGhosts(node)}
                      blamed={blame.entries.includes(index)}
                      point={() => setPointed([row, index])}
                    />
                  ),
                )}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <Key view={view} nodes={nodes} indexes={columns.flatMap((index) => index ?? [])} ghosts={nodes.some(hasGhosts)} />
    </section>
  );
}
