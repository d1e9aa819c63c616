// What the API answers (docs/live.md). Times that end in _us are on the clock of the run.

export interface Session {
  cluster: string | null;
  cuts: boolean;
  power: boolean;
  /** The processes run on other machines. */
  machines: boolean;
  /** By process: the command that switches its machine on, where the page cannot. */
  power_hints: Record<string, string>;
  cannot_break: string | null;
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
  from: string[];
  to: string;
}

export interface Member {
  name: string;
  kind: "node" | "pg" | "controller" | "fleet" | "recorder";
  publisher: boolean;
  callmanager: boolean;
  ctimanager: boolean;
  pair: number;
  wired_to: string | null;
}

export interface Site {
  name: string;
  profile: string;
  agents: number;
  rehearsed_us: number;
  /** The nodes come first. */
  processes: Member[];
  phones: { first: number; count: number; group: string; home: number }[];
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
  tone: "plain" | "fault" | "bad" | "good";
  text: string;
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
  agents: number;
  processes: Process[];
  /** One character per phone: a to i for its node, or a dot for none; a capital or ! during a
   * call. */
  phones: string;
  faults: Fault[];
  terms: { term: number; at_us: number; leader: string }[];
  news: NewsItem[];
  raft_news: NewsItem[];
}

export interface Moment {
  at_us: number;
  phones: number[];
  standings: string[];
}

export interface Timeline {
  moments: Moment[];
  faults: Fault[];
}

export interface Run {
  run: string;
  scenario?: string;
  site?: string;
  verdict?: string;
  summary?: string;
  timings?: Record<string, number | null>;
}

/** What the views draw. */
export interface FrameProps {
  site: Site;
  frame: Frame;
}
