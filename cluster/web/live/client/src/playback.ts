// The running cluster, a simulation or a recorded run, and the moment of it that is shown. The
// server computes every frame.
import { batch, computed, signal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { get, isAway, isRestarted, post, reason, session } from "./api";
import { notice } from "./notice";
import { isCourse, isReplay } from "./replay";
import { type Route, route } from "./route";
import { Stream } from "./stream";
import type { Fault, Frame, Message, Review, Simulation, Site, Stop, Timeline } from "./types";
import { duration } from "./words";

export const SECOND = 1e6;
const TICK_MS = 40;
const RETRY_MS = 500;
const REVIEW_MS = 200;
/** In real time, an election timeout lasts this long at the speed at which messages can be seen. */
const SLOW_TIMEOUT = 7.5 * SECOND;
/** The way from one step of a lesson to the next takes at most this long on the screen. */
const LONGEST_STEP = 3 * SECOND;

export class Playback {
  readonly site = signal<Site | null>(null);
  /** Of a simulation, or of the file of the course. */
  readonly simulation = signal<Simulation | undefined>(undefined);
  /** Of a simulation, up to its newest moment. */
  readonly review = signal<Review | undefined>(undefined);
  readonly breaches = computed(() => this.review.value?.breaches ?? this.site.value?.breaches ?? []);
  /** The step at which the next lesson opens. */
  entry: Route = route.peek();
  readonly timeline = signal<Timeline>({ moments: [], faults: [] });
  readonly trouble = signal("");
  /** Why the server refuses the stream of frames. */
  readonly refusal = signal("");
  /** The newest frame. */
  readonly head = signal<Frame | null>(null);
  /** null: follow the head. */
  readonly at = signal<number | null>(null);
  readonly playing = signal(false);
  readonly speed = signal(1);
  /** The width of the time bar; 0: the whole run. */
  readonly span = signal(0);
  /** The Raft messages around the moment, while a view has set `messagesSpan`. */
  readonly messages = signal<Message[]>([]);
  messagesSpan = 0;
  /** Counts the times that a simulation's events were replaced. */
  readonly changes = signal(0);

  private readonly left = signal(0);
  private readonly wound = signal<Frame | null>(null);
  /** Whether the moment at which the run opens has arrived. */
  private readonly arrived = signal(false);
  readonly frame = computed((): Frame | null => {
    // The end of a lesson or an exercise would give its answer away.
    if (!this.arrived.value && (isReplay || this.simulated || this.site.value?.lesson)) return null;
    return (this.at.value !== null && this.wound.value) || this.head.value;
  });
  readonly window = computed((): [number, number] => {
    const { begin_us = 0, end_us = 0 } = this.head.value ?? {};
    const span = this.span.value;
    if (span === 0) return [begin_us, Math.max(end_us, begin_us + SECOND)];
    const left = this.at.value === null ? Math.max(begin_us, end_us - span) : this.left.value;
    return [left, left + span];
  });
  /** Whether every Raft message is recorded; only such runs record election timers. */
  readonly traced = computed(
    (): boolean => this.simulated || !!this.head.value?.raft.nodes.some((node) => node.timer_from_us),
  );
  /** The first fault since the scenario began. */
  readonly fault = computed(() =>
    this.timeline.value.faults.find((f) => f.from_us >= (this.site.value?.rehearsed_us ?? 0)),
  );

  /** Its time passes only when a page asks for that. */
  readonly simulated: boolean;
  /** It has ended. */
  readonly recorded: boolean;

  private readonly asked = new Map<string, { key: unknown; notBefore: number }>();
  private readonly timer = setInterval(() => this.tick(), TICK_MS);
  private readonly stream: Stream | null;
  private ticked = performance.now();
  /** The requests that move a simulation, which must reach it in order. */
  private orders: Promise<unknown> = Promise.resolve();
  private running = false;
  /** How far playing has got ahead of a simulation that has not answered yet. */
  private owed = 0;
  private opened = false;
  /** Where `playTo` ends. */
  private goal?: number;

  constructor(readonly run?: string) {
    this.recorded = run !== undefined || isReplay;
    this.simulated = !this.recorded && !!session.peek()?.simulated;
    this.stream = this.recorded ? null : new Stream((frame) => this.take(frame), this.trouble, this.refusal);
    this.tick();
  }

  close() {
    clearInterval(this.timer);
    this.stream?.close();
  }

  get now(): number {
    return this.at.peek() ?? this.head.peek()?.at_us ?? 0;
  }

  /** The frame to which an action applies: a simulation goes on from the moment that is shown. */
  get present(): Frame | null {
    return this.simulated ? this.frame.value : this.head.value;
  }

  /** Whether the newest frame is the last one that this page got, and no longer the present. */
  get isCutOff(): boolean {
    return !this.recorded && [isAway, isRestarted].some((is) => is(this.trouble.value));
  }

  /** Whether this page may let the time of a simulation pass. */
  get drives(): boolean {
    return this.simulated && !session.peek()?.cannot_break;
  }

  /** The speed at which Raft's messages can be followed. */
  get slow(): number {
    return (this.site.peek()?.election_timeout_us ?? SLOW_TIMEOUT) / SLOW_TIMEOUT;
  }

  // -- Moving in time. --

  seek(us: number) {
    const head = this.head.peek();
    if (!head) return;
    const at = Math.round(Math.min(Math.max(us, head.begin_us), head.read_us));
    const [left, right] = this.window.peek();
    batch(() => {
      if (this.at.peek() === null) this.wound.value = head;
      this.left.value = at < left || at > right ? at - this.span.peek() / 10 : left;
      this.at.value = at;
    });
    this.fetchMoment();
  }

  pauseAt = (us: number) => {
    this.forgetGoal();
    this.playing.value = false;
    this.seek(us);
  };

  toggle() {
    this.forgetGoal();
    if (this.simulated) {
      this.playing.value = !this.playing.peek();
      return;
    }

    const atEnd = this.at.peek() === null;
    this.playing.value = atEnd ? this.recorded : !this.playing.peek();
    this.seek(atEnd && this.recorded ? 0 : this.now);
  }

  follow() {
    batch(() => {
      this.at.value = null;
      this.playing.value = false;
      if (!this.simulated && !this.site.peek()?.lesson) this.speed.value = 1;
      if (this.span.peek() < 60 * SECOND) this.span.value = 0;
    });
  }

  zoom(span: number) {
    batch(() => {
      this.span.value = span;
      this.left.value = this.now - span / 10;
    });
  }

  /** Plays from just before a fault, slowly enough to watch. */
  replay(fault: Fault) {
    const sudden = ["crash", "stop", "service_crash", "service_stop"].includes(fault.kind);
    const lab = this.site.peek()?.profile === "lab";
    const [seconds, speed] = lab ? (sudden ? [1, 0.05] : [10, 1]) : sudden ? [60, 1] : [300, 10];
    this.seek(fault.from_us - speed * SECOND);
    this.zoom(seconds * SECOND);
    this.speed.value = speed;
    this.playing.value = true;
  }

  /** Pauses at the next or the previous stop of a kind. A simulation runs on to find the next. */
  stepTo(kind: Stop, forward = true) {
    this.playing.value = false;
    return this.inOrder(async () => {
      const from = forward ? { after_us: this.now } : { before_us: this.now };
      const { at_us } = await get<{ at_us: number | null }>("stop", { run: this.run, kind, ...from });
      notice.value = null;
      if (at_us !== null) return this.seek(at_us);

      let text = `There is no ${forward ? "later" : "earlier"} ${kind}.`;
      if (forward && this.drives) {
        const began = this.head.peek()?.at_us ?? 0;
        const { found, frame } = await this.send<{ found: boolean }>("run", { to: kind });
        if (found) return;
        text = `There was no ${kind} in ${duration(frame.at_us - began)}. Break something, or step again.`;
      }
      notice.value = { text, tone: "neutral" };
    });
  }

  /** Pauses at a step of the lesson, or plays on from there to the next. */
  enter({ step, play }: Route) {
    const steps = this.site.peek()?.lesson?.steps.filter((one) => one.at_us >= (this.head.peek()?.begin_us ?? 0)) ?? [];
    const nth = Math.min(Math.max(Number.parseInt(step ?? "", 10) || 1, 1), steps.length);
    const [from, to] = [steps[nth - 1], steps[nth]];

    if (from) this.pauseAt(from.at_us);
    if (to && play) this.playTo(to.at_us);
  }

  playTo(us: number) {
    const way = us - this.now;
    if (way < TICK_MS * 1000 * this.slow || matchMedia("(prefers-reduced-motion)").matches) return this.pauseAt(us);

    this.speed.value = Math.max(this.slow / 2, Number((way / LONGEST_STEP).toPrecision(1)));
    this.playing.value = true;
    this.goal = us;
    this.seek(this.now + 1);
  }

  /** `playTo` has chosen its speed for its own way. */
  private forgetGoal() {
    if (this.goal !== undefined && !this.site.peek()?.lesson) this.speed.value = this.slow;
    this.goal = undefined;
  }

  // -- A simulation. --

  /** Runs `work` after all earlier work, and shows its error. */
  inOrder<T>(work: () => Promise<T>): Promise<T | undefined> {
    const done = this.orders.then(work).catch((error) => {
      this.playing.value = false;
      notice.value = { text: reason(error), tone: "fail" };
      return undefined;
    });
    this.orders = done;
    return done;
  }

  /** Sends an order to the simulation, and shows the moment that it has reached. */
  async send<T>(order: string, body: object): Promise<T & { frame: Frame }> {
    const answer = await post<T & { frame: Frame }>(`sim/${order}`, body);
    batch(() => {
      if (order === "act") this.changes.value++;
      if (order !== "save") this.at.value = null;
      this.take(answer.frame);
    });
    this.fetchMoment();
    return answer;
  }

  private runOn(head: Frame, us: number) {
    this.owed = Math.min(this.owed + us, this.speed.peek() * SECOND);
    if (this.running || this.owed < 1) return;

    const until_us = head.at_us + Math.floor(this.owed);
    this.owed = 0;
    this.running = true;
    this.inOrder(async () => this.playing.peek() && this.send("run", { until_us })).finally(() => {
      this.running = false;
    });
  }

  // -- Keeping up to date. --

  private take(frame: Frame) {
    const head = this.head.peek();
    if (head && frame.begin_us !== head.begin_us) return location.reload(); // the cluster was restarted
    if ((frame.revision ?? 0) < (head?.revision ?? 0)) return;

    batch(() => {
      if (head && frame.starts !== head.starts) this.beginAgain();
      else if (head && frame.at_us < head.at_us && this.simulated) this.changes.value++;
      if ((this.at.peek() ?? 0) > frame.read_us) this.at.value = null;
      this.head.value = frame;
    });
  }

  private beginAgain() {
    this.site.value = null;
    this.timeline.value = { moments: [], faults: [] };
    this.messages.value = [];
    this.review.value = undefined;
    this.at.value = null;
    this.playing.value = false;
    this.opened = false;
    this.arrived.value = false;
    this.changes.value++;
  }

  /** A lesson opens at a step, an exercise before its first, and a scenario or a replay just before its
   * first fault. After a reload, a simulation stands where the user's actions have left it. */
  private open(site: Site, head: Frame) {
    const first = site.lesson?.steps.find((step) => step.at_us >= head.begin_us)?.at_us;
    const fault = this.timeline.peek().faults.find((f) => f.from_us > head.begin_us)?.from_us;
    this.opened = true;
    if (first !== undefined) this.messagesSpan = site.election_timeout_us;

    if (first === undefined && !this.simulated && !isReplay) {
      this.arrived.value = true;
      return;
    }
    this.speed.value = this.traced.peek() ? this.slow : 1;
    const { acted, free, exercise } = this.simulation.peek() ?? {};
    const start = exercise ? this.review.peek()?.steps[0]?.at_us : undefined;

    if (acted) this.arrived.value = true;
    else if (first !== undefined) this.enter(this.entry);
    else if (start !== undefined) this.pauseAt(start - 1);
    else if (fault !== undefined) this.pauseAt(fault - this.speed.peek() * SECOND);
    else if (isReplay) this.pauseAt(head.begin_us);
    else {
      this.arrived.value = true;
      this.playing.value = !!free && this.drives && (this.entry.view ?? "raft") === "raft";
    }
  }

  /** Keeps `into` up to date: one request at a time, and only when the key has changed. */
  private async keep<T>(name: string, key: unknown, restMs: number, ask: () => Promise<T>, into: (value: T) => void) {
    const last = this.asked.get(name);
    if (last && (last.key === key || performance.now() < last.notBefore)) return;
    this.asked.set(name, { key, notBefore: Infinity });

    const changes = this.changes.peek();
    try {
      const value = await ask();
      if (changes === this.changes.peek()) into(value);
      this.trouble.value = "";
      this.asked.set(name, { key, notBefore: performance.now() + restMs });
      if (isReplay) this.fetchAll(); // a file answers at once, so do not wait for the next tick
    } catch (error) {
      this.trouble.value = reason(error);
      this.asked.set(name, { key: Symbol(), notBefore: performance.now() + RETRY_MS });
    }
  }

  private fetchMoment() {
    const { run, now, messagesSpan: span } = this;
    const changes = this.changes.peek();
    if (this.at.peek() !== null)
      this.keep(
        "wound",
        `${changes} ${now}`,
        0,
        () => get<Frame>("frame", { run, at_us: now }),
        (frame) =>
          batch(() => {
            this.wound.value = frame;
            this.arrived.value = this.opened;
          }),
      );
    if (span === 0) return;

    // One answer serves a whole span of moments, unless it reaches the head, where more will follow.
    const from_us = Math.max(0, (Math.floor(now / span) - 1) * span);
    const until_us = from_us + 3 * span;
    this.keep(
      "messages",
      `${changes} ${from_us} ${Math.min(until_us + SECOND, this.head.peek()?.at_us ?? 0)}`,
      0,
      () => get<{ messages: Message[] }>("messages", { run, from_us, until_us }),
      ({ messages }) => {
        this.messages.value = messages;
      },
    );
  }

  private fetchTimeline(head: Frame) {
    const [left, right] = this.window.peek();
    const fixed = this.at.peek() !== null && this.span.peek() > 0;
    const window = { from_us: Math.max(0, Math.round(left)), until_us: fixed ? Math.round(right) : undefined };
    this.keep(
      "course",
      `${this.changes.peek()} ${head.course} ${this.span.peek()} ${window.until_us}`,
      150,
      () => get<Timeline>("course", { run: this.run, ...window }),
      (timeline) => {
        const site = this.site.peek();
        this.timeline.value = timeline;
        const isKnown = head.read_us === head.end_us && (!this.simulated || this.review.peek());
        if (site && !this.opened && isKnown) this.open(site, head);
        else if (!this.opened) queueMicrotask(() => this.asked.delete("course"));
      },
    );
  }

  /** A breach that the simulation has just run past is learnt of a moment later, and the page goes back to it. */
  private fetchReview(head: Frame) {
    this.keep(
      "review",
      `${this.changes.peek()} ${head.raft.step_us}`,
      REVIEW_MS,
      () => get<Review>("sim/review"),
      (review) => {
        const known = this.breaches.peek();
        const fresh = review.breaches.find((one) => !known.some(({ at_us }) => at_us === one.at_us));
        this.review.value = review;
        if (!fresh || !this.playing.peek()) return;

        this.playing.value = false;
        this.inOrder(async () => this.seek(fresh.at_us));
      },
    );
  }

  /** The moments at which playing pauses: the steps of a lesson, or else each breach, and the end of an exercise. */
  private pauses(head: Frame): number[] {
    const { acted, exercise } = this.simulation.peek() ?? {};
    const steps = this.site.peek()?.lesson?.steps;
    if (steps && !acted) return steps.map((step) => step.at_us);

    const ends = [this.goal, exercise && !acted ? head.end_us : undefined].filter((us) => us !== undefined);
    return [...(steps ?? []), ...this.breaches.peek()].map((one) => one.at_us).concat(ends);
  }

  /** Plays on by `us`. */
  private play(head: Frame, us: number) {
    const { now } = this;
    const pause = Math.min(...this.pauses(head).filter((at_us) => at_us > now));

    if (pause <= now + us) this.pauseAt(pause);
    else if (now + us < head.end_us) this.seek(now + us);
    else if (this.drives) this.runOn(head, now + us - head.end_us);
    else this.follow();
  }

  private tick() {
    const now = performance.now();
    const head = this.head.peek();
    const passed = (now - this.ticked) * 1000;
    this.ticked = now;

    this.stream?.check();
    if (head && this.playing.peek()) this.play(head, passed * this.speed.peek());
    this.fetchAll();
  }

  private fetchAll() {
    const { run } = this;
    const head = this.head.peek();
    this.keep(
      "site",
      this.changes.peek(),
      0,
      () =>
        Promise.all([
          get<Site>("site", { run }),
          this.simulated || isCourse ? get<Simulation>("sim", { run }) : undefined,
        ]),
      ([site, simulation]) => {
        this.simulation.value = simulation;
        this.site.value = site;
      },
    );
    if (!head || (this.recorded && head.read_us < head.end_us))
      this.keep(
        "head",
        this.ticked,
        100,
        () => get<Frame>("frame", { run }),
        (frame) => this.take(frame),
      );
    if (!head) return;

    this.fetchMoment();
    if (this.simulated) this.fetchReview(head);
    if (this.site.peek()) this.fetchTimeline(head);
  }
}

export function usePlayback(run: string | undefined, wanted = true): Playback | null {
  const playback = useMemo(() => (wanted ? new Playback(run) : null), [run, wanted]);
  useEffect(() => () => playback?.close(), [playback]);
  return playback;
}
