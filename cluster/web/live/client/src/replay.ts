// A replay file: answers the page's requests from the parts that `rehome report --replay` or
// `--lessons` has put into the document. The frames are the server's; this only unpacks them.
import { parseExactly } from "./exact";
import type { Frame, Message, Part, Replicated, Session, Site, Stop, Timeline, Verdict } from "./types";

interface Index {
  run?: string;
  from_us: number;
  until_us: number;
  wall_offset_us: number;
  /** When each part of the frames begins. */
  frames_us: number[];
  /** The span of each part of the messages. */
  messages_us: number;
  site: Site;
  course: Timeline;
  /** The width of the slices of each part of the replication, from coarse to fine. */
  replication_us: number[];
  verdict: Verdict;
}

type Row = Record<string, string | number | null>;

interface Calls {
  rows: Row[];
  /** The run has older records that belong to this window. */
  cut: boolean;
  ledger: Row;
  /** By CallReferenceID. */
  stories: Record<string, unknown>;
  words: unknown[];
}

/** See cluster/web/live/json_patch.h. */
type Patch = [unknown] | { [key: string]: Patch | 0 };

/** The file has a run for each part of the course. */
export const isCourse = document.getElementById("lessons-0") !== null;
export const isReplay = isCourse || document.getElementById("index-0") !== null;

const idOf = (name: string, run?: string) => (isCourse && run ? `${name}/${run}` : name);
export const holdsRun = (run?: string) => document.getElementById(idOf("index-0", run)) !== null;

async function unpack<T>(name: string): Promise<T> {
  const binary = atob(document.getElementById(name)?.textContent ?? "");
  const bytes = Uint8Array.from(binary, (character) => character.charCodeAt(0));
  const unpacked = new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate")));
  return name.startsWith("calls-") ? parseExactly(await unpacked.text()) : unpacked.json();
}

const parts = new Map<string, Promise<unknown>>();

function once<T>(name: string, make: () => Promise<T>): Promise<T> {
  if (!parts.has(name)) parts.set(name, make());
  return parts.get(name) as Promise<T>;
}

const part = <T>(name: string, run?: string) => once(idOf(name, run), () => unpack<T>(idOf(name, run)));

/** Returns a changed copy, which shares the unchanged parts of `old`. */
function patched(old: unknown, patch: Patch): unknown {
  if (Array.isArray(patch)) return patch[0];

  const copy = (Array.isArray(old) ? [...old] : { ...(old as object) }) as Record<string, unknown>;
  for (const [key, change] of Object.entries(patch)) {
    if (change === 0) delete copy[key];
    else copy[key] = patched(copy[key], change);
  }
  return copy;
}

async function framesOf(id: string): Promise<[number, Frame][]> {
  let frame: unknown;
  return (await unpack<[number, Patch][]>(id)).map(([at_us, patch]) => {
    frame = patched(frame, patch);
    return [at_us, frame as Frame];
  });
}

async function frameAt(index: Index, asked_us: number): Promise<Frame> {
  const at_us = Math.min(Math.max(asked_us, index.from_us), index.until_us);
  const nth = index.frames_us.findLastIndex((us) => us <= at_us);
  const id = idOf(`frames-${nth}`, index.run);
  const frames = await once(id, () => framesOf(id));

  return {
    ...(frames.findLast(([us]) => us <= at_us)?.[1] as Frame),
    at_us,
    wall_us: at_us + index.wall_offset_us,
    begin_us: index.from_us,
    read_us: index.until_us,
    end_us: index.until_us,
  };
}

async function messagesIn(index: Index, from_us: number, until_us: number): Promise<Message[]> {
  const partOf = (us: number) =>
    Math.floor((Math.min(Math.max(us, index.from_us), index.until_us) - index.from_us) / index.messages_us);

  // A message that is on its way at the end of one part is in the next part, too.
  const all: Message[] = [];
  for (let nth = partOf(from_us); nth <= partOf(until_us); nth++) {
    const begins = nth === partOf(from_us) ? -Infinity : index.from_us + nth * index.messages_us;
    all.push(...(await part<Message[]>(`messages-${nth}`, index.run)).filter((m) => m.sent_us >= begins));
  }

  const endOf = (m: Message) => Math.max(m.sent_us, m.due_us ?? 0, m.received_us ?? 0, m.delayed_until_us ?? 0);
  return all.filter((m) => m.sent_us <= until_us && endOf(m) >= from_us);
}

/** A chart has room for so many slices, and needs no finer ones. */
const SLICES = 200;

function replicationOf(index: Index, span_us: number): Promise<Replicated> {
  const nth = index.replication_us.findIndex((step_us) => step_us <= span_us / SLICES);
  return part(`replication-${nth < 0 ? index.replication_us.length - 1 : nth}`, index.run);
}

async function stopAt({ run, kind, after_us, before_us = Infinity }: Query): Promise<number | null> {
  const times = (await part<Record<Stop, number[]>>("stops-0", run))[kind];
  if (after_us !== undefined) return times.find((us) => us > after_us) ?? null;
  return times.findLast((us) => us < before_us) ?? null;
}

interface Query {
  run?: string;
  at_us?: number;
  from_us: number;
  until_us: number;
  after_us?: number;
  before_us?: number;
  kind: Stop;
}

const SESSION: Session = {
  cluster: null,
  cuts: false,
  power: false,
  machines: false,
  power_hints: {},
  cannot_break: "this is a replay",
  simulated: false,
};

/** What the server would answer at `api/v1/PATH`. */
export async function replayed(path: string, values: object): Promise<unknown> {
  const query = values as Query;
  const { run } = query;
  if (path === "session") return SESSION;
  if (path === "sim") {
    const lessons = await part<Part[]>("lessons-0");
    return { ...lessons.find((one) => one.name === run), scenario: run, lessons, actions: 0 };
  }

  const index = { ...(await part<Index>("index-0", run)), run };
  switch (path) {
    case "site":
    case "course":
    case "verdict":
      return index[path];
    case "replication":
      return replicationOf(index, query.until_us - query.from_us);
    case "frame":
      return frameAt(index, query.at_us ?? Infinity);
    case "messages":
      return { messages: await messagesIn(index, query.from_us, query.until_us) };
    case "stop":
      return { at_us: await stopAt(query) };
    default:
      throw new Error("a replay does not hold this");
  }
}

/** What `rehome WORDS --json` would print, for the commands of the Calls view. */
export async function replayedCommand(words: string[], run?: string): Promise<unknown> {
  const calls = await part<Calls>("calls-0", run);
  const option = (name: string) => (words.includes(name) ? words[words.indexOf(name) + 1] : undefined);
  const [call, before] = [option("--call"), option("--before")];

  if (call) {
    const row = calls.rows.find((one) => `${one.RecoveryKey}` === call);
    if (!row) throw new Error("This replay does not hold that call.");
    return { story: calls.stories[`${row.CallReferenceID}`] };
  }
  if (before) {
    const rows = calls.rows.filter((row) => Number(row.WallUs) <= Date.parse(before) * 1000);
    const tail = Number(option("--tail"));
    return { rows: rows.slice(-tail), lacks_older: calls.cut && rows.length < tail };
  }
  return calls;
}
