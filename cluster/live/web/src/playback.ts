// The running cluster or a recorded run, and the moment of it that is shown. The server computes every frame.
import { batch, computed, signal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { address, away, get, reason, refusalOf } from "./api";
import type { Fault, Frame, Site, Timeline } from "./types";

export const SECOND = 1e6;
const TICK_MS = 40;
const RETRY_MS = 500;

export class Playback {
  readonly site = signal<Site | null>(null);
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
  private readonly left = signal(0);
  private readonly wound = signal<Frame | null>(null);
  readonly frame = computed(() => (this.at.value !== null && this.wound.value) || this.head.value);
  readonly window = computed((): [number, number] => {
    const { begin_us = 0, end_us = 0 } = this.head.value ?? {};
    const span = this.span.value;
    if (span === 0) return [begin_us, Math.max(end_us, begin_us + SECOND)];
    const left = this.at.value === null ? Math.max(begin_us, end_us - span) : this.left.value;
    return [left, left + span];
  });
  /** The first fault since the scenario began. */
  readonly fault = computed(() =>
    this.timeline.value.faults.find((f) => f.from_us >= (this.site.value?.rehearsed_us ?? 0)),
  );

  private readonly asked = new Map<string, { key: unknown; notBefore: number }>();
  private readonly timer = setInterval(() => this.tick(), TICK_MS);
  private stream: EventSource | null = null;
  private ticked = performance.now();
  private painting = 0;
  private heard = performance.now();

  constructor(readonly run?: string) {
    this.tick();
  }

  close() {
    clearInterval(this.timer);
    this.stream?.close();
  }

  get now(): number {
    return this.at.peek() ?? this.head.peek()?.at_us ?? 0;
  }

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
    this.wind();
  }

  pauseAt = (us: number) => {
    this.playing.value = false;
    this.seek(us);
  };

  toggle() {
    const atEnd = this.at.peek() === null;
    this.playing.value = atEnd ? this.run !== undefined : !this.playing.peek();
    this.seek(atEnd && this.run ? 0 : this.now);
  }

  follow() {
    batch(() => {
      this.at.value = null;
      this.playing.value = false;
      this.speed.value = 1;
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

  /** Keeps `into` up to date: one request at a time, and only when the key has changed. */
  private async keep<T>(name: string, key: unknown, restMs: number, ask: () => Promise<T>, into: { value: T }) {
    const last = this.asked.get(name);
    if (last && (last.key === key || performance.now() < last.notBefore)) return;
    this.asked.set(name, { key, notBefore: Infinity });
    try {
      into.value = await ask();
      this.trouble.value = "";
      this.asked.set(name, { key, notBefore: performance.now() + restMs });
    } catch (error) {
      this.trouble.value = reason(error);
      this.asked.set(name, { key: Symbol(), notBefore: performance.now() + RETRY_MS });
    }
  }

  private wind() {
    const at_us = this.at.peek();
    if (at_us !== null) this.keep("wound", at_us, 0, () => get<Frame>("frame", { run: this.run, at_us }), this.wound);
  }

  /** A hidden tab closes its stream, because a browser allows only six connections to a server. */
  private listen(now: number) {
    const silent = now - this.heard > 4 * RETRY_MS;
    if (document.hidden || silent) {
      this.stream?.close();
      this.stream = null;
      this.heard = now;
    }
    if (document.hidden || this.stream) return;
    if (silent && !this.refusal.peek()) this.trouble.value = away();

    const stream = new EventSource(address("frames"));
    this.stream = stream;
    this.stream.onerror = async () => {
      // EventSource closes after an HTTP error, but retries after a lost connection.
      const answered = stream.readyState === EventSource.CLOSED;
      const refusal = answered ? await refusalOf(stream.url) : "";
      if (answered && !refusal) return;

      this.refusal.value = refusal;
      if (!answered) this.trouble.value = away();
    };
    this.stream.onmessage = (message) => {
      const frame: Frame = JSON.parse(message.data);
      // The cluster was restarted.
      if (frame.begin_us !== (this.head.peek() ?? frame).begin_us) return location.reload();
      this.heard = performance.now();
      this.trouble.value = "";
      this.refusal.value = "";
      cancelAnimationFrame(this.painting); // a slow screen skips frames, and never falls behind
      this.painting = requestAnimationFrame(() => {
        this.head.value = frame;
      });
    };
  }

  private tick() {
    const now = performance.now();
    const { run } = this;
    const head = this.head.peek();
    this.keep("site", 0, 0, () => get<Site>("site", { run }), this.site);
    if (!run) this.listen(now);
    if (!head || (run && head.read_us < head.end_us))
      this.keep("head", now, 100, () => get<Frame>("frame", { run }), this.head);
    if (head && this.playing.peek()) {
      const next = this.now + (now - this.ticked) * 1000 * this.speed.peek();
      if (next < head.end_us) this.seek(next);
      else this.follow();
    }
    this.ticked = now;
    this.wind();
    if (!head) return;
    const [left, right] = this.window.peek();
    const fixed = this.at.peek() !== null && this.span.peek() > 0;
    const window = { run, from_us: Math.max(0, Math.round(left)), until_us: fixed ? Math.round(right) : undefined };
    this.keep(
      "course",
      `${head.course} ${this.span.peek()} ${window.until_us}`,
      150,
      () => get<Timeline>("course", window),
      this.timeline,
    );
  }
}

export function usePlayback(run: string | undefined, wanted = true): Playback | null {
  const playback = useMemo(() => (wanted ? new Playback(run) : null), [run, wanted]);
  useEffect(() => () => playback?.close(), [playback]);
  return playback;
}
