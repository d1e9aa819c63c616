// The one time bar under every view, and its keys.
import { Chart } from "./Chart";
import { SECOND, type Tape } from "./tape";
import type { Scene } from "./types";
import { clock, duration } from "./words";

const SPANS = { "whole run": 0, "1 h": 3600, "5 min": 300, "1 min": 60, "10 s": 10, "1 s": 1 };
const SPEEDS = [0.01, 0.05, 0.25, 1, 10];

function toFault(tape: Tape, forward: boolean) {
  const { faults } = tape.course.value;
  const fault = forward ? faults.find((f) => f.from_us > tape.now) : faults.findLast((f) => f.from_us < tape.now);
  if (fault) tape.pauseAt(fault.from_us);
}

function replay(tape: Tape) {
  const { faults } = tape.course.value;
  const fault = faults.findLast((f) => f.from_us <= tape.now) ?? faults[0];
  if (fault) tape.replay(fault);
}

function step(tape: Tape, direction: number) {
  const [from, until] = tape.window.value;
  tape.pauseAt(tape.now + (direction * (until - from)) / 100);
}

/** By the key: how the help names it, what it does, and the deed. */
export const TIME_KEYS: Record<string, [string, string, (tape: Tape) => void]> = {
  " ": ["Space", "pause or play", (tape) => tape.toggle()],
  ArrowLeft: ["←", "a step back", (tape) => step(tape, -1)],
  ArrowRight: ["→", "a step on", (tape) => step(tape, 1)],
  p: ["p", "to the previous fault", (tape) => toFault(tape, false)],
  n: ["n", "to the next fault", (tape) => toFault(tape, true)],
  r: ["r", "replay the last fault slowly", replay],
  l: ["l", "back to live, or to the end of a run", (tape) => tape.follow()],
};

export function TimeBar({ tape, ...scene }: Scene & { tape: Tape }) {
  const { frame } = scene;
  const live = tape.at.value === null && !tape.run;
  const calm = tape.course.value.faults.length === 0;
  const ago = tape.run
    ? `${duration(frame.at_us - frame.begin_us)} into the run`
    : `${duration((tape.head.value?.at_us ?? 0) - frame.at_us)} ago`;
  return (
    <footer>
      <div class="controls">
        <button type="button" class="play" onClick={() => tape.toggle()}>
          {live || tape.playing.value ? "Pause" : "Play"}
        </button>
        <button type="button" aria-pressed={live} onClick={() => tape.follow()}>
          {tape.run ? "End" : "● Live"}
        </button>
        <span class="moment">
          <b>{clock(frame, frame.at_us, live ? 0 : 3)}</b> UTC{live ? " · drag the bar to wind back" : `, ${ago}`}
        </span>
        <button type="button" disabled={calm} aria-label="Previous fault" onClick={() => toFault(tape, false)}>
          ‹
        </button>
        <button type="button" disabled={calm} onClick={() => replay(tape)}>
          Replay the fault
        </button>
        <button type="button" disabled={calm} aria-label="Next fault" onClick={() => toFault(tape, true)}>
          ›
        </button>
        <select
          aria-label="Speed"
          value={tape.speed.value}
          onChange={(e) => {
            tape.speed.value = +e.currentTarget.value;
          }}
        >
          {SPEEDS.map((speed) => (
            <option key={speed} value={speed}>
              {speed}×
            </option>
          ))}
        </select>
        <select
          aria-label="Width of the time bar"
          value={tape.span.value / SECOND}
          onChange={(e) => tape.zoom(+e.currentTarget.value * SECOND)}
        >
          {Object.entries(SPANS).map(([name, seconds]) => (
            <option key={name} value={seconds}>
              {name}
            </option>
          ))}
        </select>
      </div>
      <Chart {...scene} tape={tape} lanes window={tape.window.value} seek={tape.pauseAt} />
    </footer>
  );
}
