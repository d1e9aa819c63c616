// The stream of the newest frames, which is opened again when it falls silent.
import type { Signal } from "@preact/signals";
import { address, away, isRestarted, late, refusalOf } from "./api";
import type { Frame } from "./types";

const SILENT_MS = 2000;

export class Stream {
  private source: EventSource | null = null;
  private painting = 0;
  private heard = performance.now();
  /** The open stream has sent nothing yet, although a server sends a frame at once. */
  private unanswered = false;

  constructor(
    private readonly take: (frame: Frame) => void,
    private readonly trouble: Signal<string>,
    /** Why the server refuses the stream. */
    private readonly refusal: Signal<string>,
  ) {}

  close() {
    this.source?.close();
    this.source = null;
  }

  /** Call it often. A hidden tab closes its stream, because a browser allows only six connections to a server. */
  check() {
    const silent = performance.now() - this.heard > SILENT_MS;
    if (document.hidden || silent) {
      this.close();
      this.heard = performance.now();
    }
    if (document.hidden || this.source) return;
    if (silent && this.unanswered && !this.refusal.peek()) this.trouble.value ||= late();

    this.open();
  }

  private open() {
    const source = new EventSource(address("frames"));
    this.source = source;
    this.unanswered = true;

    source.onerror = async () => {
      // EventSource closes after an HTTP error, but retries after a lost connection.
      const answered = source.readyState === EventSource.CLOSED;
      const refusal = answered ? await refusalOf(source.url) : "";
      if (answered && !refusal) return;

      this.refusal.value = isRestarted(refusal) ? "" : refusal;
      if (isRestarted(refusal)) this.trouble.value = refusal;
      if (!answered) this.trouble.value = away();
    };

    source.onmessage = (message) => {
      this.heard = performance.now();
      this.unanswered = false;
      this.trouble.value = "";
      this.refusal.value = "";
      cancelAnimationFrame(this.painting); // a slow screen skips frames, and never falls behind
      this.painting = requestAnimationFrame(() => this.take(JSON.parse(message.data)));
    };
  }
}
