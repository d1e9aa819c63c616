// What the API answers (docs/reference/live.md). Times that end in _us are on the clock of the run.

export interface Session {
  cluster: string | null;
  cuts: boolean;
  power: boolean;
  /** The processes run on other machines. */
  machines: boolean;
  /** By process: the command that switches its machine on, where the page cannot. */
  power_hints: Record<string, string>;
  cannot_break: string | null;
  /** The command of a scenario or chaos run that is under way in the cluster, and the name of its run. */
  playing?: string[] | null;
  playing_run?: string | null;
  /** The cluster runs in virtual time, which passes only on request. */
  simulated: boolean;
}

export interface Box {
  name: string;
  note: string;
  head: string | null;
  group: boolean;
  x: number;
  y: number;
  width: number;
  height: number;
}

export interface Wire {
  kind: "home" | "backup" | "cti" | "controller" | "private" | "mesh" | "far";
  path: string;
  box: string;
  /** The CallManager groups at its start; empty if it begins at a server. */
  groups: string[];
  from: string[];
  to: string;
}

export interface Member {
  name: string;
  kind: "node" | "pg" | "controller" | "fleet" | "recorder" | "desktop_server" | "admin_server";
  publisher: boolean;
  callmanager: boolean;
  ctimanager: boolean;
  pair: number;
  wired_to: string | null;
}

/** SCENARIO_PANELS of cluster/chaos/scenario/scenario.h. */
export type Panel =
  | "servers"
  | "phone"
  | "registry"
  | "roles"
  | "logs"
  | "commits"
  | "messages"
  | "heartbeats"
  | "timers"
  | "terms"
  | "votes"
  | "match"
  | "phones"
  | "comparison"
  | "forwards"
  | "requests"
  | "grid";

export interface LessonStep {
  /** The runs of release 1.0.0 have none. */
  step?: "say" | "ask" | "choose" | "claim";
  /** Missing: as in the step before. */
  show?: Panel[];
  at_us: number;
  text: string;
  choices?: string[];
  answer?: string;
}

export interface Lesson {
  title: string;
  steps: LessonStep[];
  /** The choice that this run plays, from 1. */
  branch?: number;
  /** The entries up to this index are older than the first step. */
  setup?: number;
}

/** One run of the course; see cluster/study/classroom/course.h. */
export interface Part {
  name: string;
  title: string;
  scenario: string;
  number: number;
  part: number;
  branch: number;
  policy?: string;
  /** Only the file of the course has these. */
  steps?: LessonStep[];
  comparison?: Simulation["comparison"];
}

export interface Site {
  name: string;
  profile: string;
  agents: number;
  rehearsed_us: number;
  /** The shortest; a node adds a random time. */
  election_timeout_us: number;
  /** Every site has the same names, in the same order. */
  settings: { name: string; value: string }[];
  lesson?: Lesson;
  /** Of a simulated run that has ended. */
  breaches?: Breach[];
  /** The nodes come first. */
  processes: Member[];
  phones: { number: string; count: number; group: string; home: number; sip?: true }[];
  wiring: { width: number; height: number; boxes: Box[]; wires: Wire[] };
}

export interface Log {
  state: string;
  term: number;
  member: string;
  served: string;
  stored: number | null;
  committed: number | null;
  applied: number;
  snapshot: number;
}

export interface Process {
  name: string;
  standing: string;
  since_us: number;
  why: string;
  serves: boolean;
  phones: number;
  gateways: number;
  call_us: number;
  registered_us: Record<string, number>;
  raft?: Log;
}

export interface Fault {
  kind: string;
  detail: string;
  text: string;
  from_us: number;
  until_us?: number | null;
  sides: [string[], string[]];
}

export interface NewsItem {
  at_us: number;
  last_us: number;
  tone: "plain" | "fault" | "bad" | "good" | "broken";
  text: string;
}

/** A stretch of a log. Each pair is the last index of a term, and that term. */
export interface Terms {
  first: number;
  last: number;
  terms: [number, number][];
}

export interface RaftNode {
  /** null: the run has not recorded entries. */
  log: Terms | null;
  /** Entries up to this index are only in its snapshot. */
  compacted: number;
  /** What a leader overwrote last, and when. */
  dropped: Terms;
  dropped_us: number | null;
  voted_for: string | null;
  pre_vote: boolean;
  /** Only a simulation with raft_trace records the election timer. */
  timer_from_us: number | null;
  timer_until_us: number | null;
  /** Of a leader. */
  followers: Record<string, { match: number; next: number }>;
}

export interface Registration {
  phone: string;
  node: string;
  index: number | null;
  term: number | null;
  asked_us: number;
  appended_us: number | null;
  committed_us: number | null;
  answered_us: number | null;
  refused: string | null;
  provisional: boolean;
  /** The voters that have its entry on their disks. */
  holders: string[];
}

/** A write or read of a forward by a user or a step. */
export interface ForwardRequest {
  kind: "write" | "local" | "linearizable";
  node: string;
  number: string;
  /** What is written, or was found; empty for no forward. */
  value: string;
  asked_us: number;
  answered_us: number | null;
  outcome: "succeeded" | "refused" | "unknown";
  /** A read that has missed a write that was acknowledged before it began. */
  stale: boolean;
  /** The value of the newest such write; empty if it has none to show. */
  missed: string;
}

export interface RaftView {
  /** In the order of the processes. */
  nodes: RaftNode[];
  /** The contents of the newest entries, and of those where the logs differ, by "INDEX/TERM". */
  entries: Record<string, { kind: string; text: string; node?: string; forward?: string }>;
  /** The first index at which a member's log lacks an entry or has another one. */
  differs_at: number | null;
  /** The first index at which two members have entries of different terms. */
  conflict_at: number | null;
  registration: Registration | null;
  /** The last few, oldest first. */
  requests: ForwardRequest[];
  /** The highest number that a user or a step has written; 0 if none. */
  highest_value: number;
  /** The latest moment at which Raft did something, in sentences. */
  step_us: number;
  step: string[];
}

/** A Raft message. Without a number, only the time of sending is known. */
export interface Message {
  number?: number;
  copy_of?: number;
  from: string;
  to: string;
  term: number;
  type: string;
  text: string;
  fields: Record<string, number>;
  sent_us: number;
  /** Missing if a cut holds the message. */
  due_us?: number;
  received_us?: number;
  dropped_us?: number;
  delayed_us?: number;
  delayed_until_us?: number;
}

export type Stop = "message" | "event" | "election";

/** A step of a scenario file. */
export type Step = { step: string } & Record<string, string | number | boolean>;

/** A moment at which a rule of Raft broke; see cluster/judge/judgement/words/breaches.h. */
export interface Breach {
  check: string;
  rule: string;
  text: string;
  at_us: number;
  node?: string;
  /** The term that `node` won at that moment. */
  term?: number;
}

/** A simulation up to a moment; see cluster/study/classroom/classroom_review.h. */
export interface Review {
  breaches: Breach[];
  steps: { label: string; text: string; at_us: number; outcome: string[] }[];
}

export interface Simulation {
  scenario: string;
  title: string;
  lessons: Part[];
  actions: number;
  /** The user has acted, and not only the file that was opened. */
  acted?: boolean;
  /** The command line named neither a topology nor a scenario. */
  free?: boolean;
  exercise?: boolean;
  /** The name of the rule that is switched off, and all that can be. */
  bug?: string;
  bugs?: { name: string; rule: string; harm: string }[];
  /** What each policy cost; only in the last part of such a lesson. */
  comparison?: { what: string; refuse: number; islands: number }[];
}

/** See cluster/judge/judgement/words/ending_tiles.h. */
export interface Tile {
  title: string;
  value: string;
  what: string;
  alarm: boolean;
  rows: { label: string; text: string }[];
  note: string;
}

/** What a run says at its end; see cluster/judge/judgement/words/ending.h. */
export interface Ending {
  reasons: { check: string; index: number; text: string; anchor: string; command: string; advice: string }[];
  also: string;
  programs: string[];
  cost: string;
  /** The cost without its figures, and those. The verdicts of release 2.0.0 and earlier have no tiles. */
  brief?: string;
  tiles?: Tile[];
  /** Only of a cluster without phones: its elections, its writes and reads, and its logs. */
  raft?: { title: string; rows: { label: string; text: string }[] }[];
  /** Missing in the verdicts of older releases. */
  checks: string;
  lesson?: {
    checks: { id: string; title: string; verdict: string; observed: string }[];
    intended: boolean;
    note: string;
  };
}

export interface Verdict {
  verdict: string;
  /** Its folder, or the name of that. The runs of the course have none. */
  run?: string;
  scenario?: string;
  site?: string;
  ending: Ending;
  checks: { id: string; title: string; verdict: string; observed: string; cases_text: string }[];
}

export interface Saved extends Verdict {
  run: string;
  digest: string;
  /** The text of the scenario file. */
  scenario: string;
}

export interface Frame {
  at_us: number;
  wall_us: number;
  begin_us: number;
  read_us: number;
  end_us: number;
  /** The version of the timeline, which the route `course` serves. */
  course: number;
  stale: string | null;
  events_missing: number;
  faults_left_out: number;
  /** Who has no service, and why; empty if everybody has. */
  outage: string;
  /** The agents who are out of service too, but finish a call. */
  agents_talking: number;
  agents: number;
  processes: Process[];
  /** One character per phone: a to u for its node, or a dot for none; a capital or ! during a
   * call. */
  phones: string;
  faults: Fault[];
  terms: { term: number; at_us: number; leader: string }[];
  news: NewsItem[];
  raft_news: NewsItem[];
  /** The list has dropped its oldest items. */
  news_cut: boolean;
  raft_news_cut: boolean;
  raft: RaftView;
  /** Of a simulation: rises with every frame, also when its time goes back. */
  revision?: number;
  /** Of a simulation: rises when it begins again, perhaps with another site. */
  starts?: number;
}

export interface Moment {
  at_us: number;
  phones: number[];
  /** SIP phones that are not registered. */
  absent?: number;
  standings: string[];
}

export interface Timeline {
  moments: Moment[];
  faults: Fault[];
}

export interface Slice {
  at_us: number;
  commits: number;
  mean_us: number;
  longest_us: number;
  /** The largest of each node, which holds until the next slice. */
  lag: (number | null)[];
}

export interface LoadSlice {
  at_us: number;
  /** Null once no more requests fall due. */
  per_s: number | null;
  timed: number;
  mean_us: number;
  longest_us: number;
}

export interface Replicated {
  slices: Slice[];
  /** Empty without a load. */
  writes: LoadSlice[];
  reads: LoadSlice[];
}

export interface Run {
  run: string;
  scenario?: string;
  site?: string;
  /** Its command still plays it. */
  running?: true;
  verdict?: string;
  summary?: string;
  /** The runs of release 1.0.0 and earlier have none. */
  ending?: Ending;
  timings?: Record<string, number | null>;
  /** Of a run with several faults: those of the first. */
  first_timings?: Record<string, number | null>;
}

/** What the views draw. */
export interface FrameProps {
  site: Site;
  frame: Frame;
}
