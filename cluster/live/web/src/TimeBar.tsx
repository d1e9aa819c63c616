// The time bar that all views share, and its keyboard shortcuts.
import { Chart } from "./Chart";
import { type Playback, SECOND } from "./playback";
import type { FrameProps } from "./types";
import { clock, duration } from "./words";

const SPANS = { "whole run": 0, "1 h": 3600, "5 min": 300, "1 min": 60, "10 s": 10, "1 s": 1 };
const SPEEDS = [0.01, 0.05, 0.25, 1, 10];

function toFault(playback: Playback, forward: boolean) {
  const { faults } = playback.timeline.value;
  const fault = forward
    ? faults.find((f) => f.from_us > playback.now)
    : faults.findLast((f) => f.from_us < playback.now);
  if (fault) playback.pauseAt(fault.from_us);
}

function replay(playback: Playback) {
  const { faults } = playback.timeline.value;
  const fault = faults.findLast((f) => f.from_us <= playback.now) ?? faults[0];
  if (fault) playback.replay(fault);
}

function step(playback: Playback, direction: number) {
  const [from, until] = playback.window.value;
  playback.pauseAt(playback.now + (direction * (until - from)) / 100);
}

/** For each key: its name in the help, its description, and its action. */
export const TIME_KEYS: Record<string, [string, string, (playback: Playback) => void]> = {
  " ": ["Space", "pause or play", (playback) => playback.toggle()],
  ArrowLeft: ["←", "a step back", (playback) => step(playback, -1)],
  ArrowRight: ["→", "a step on", (playback) => step(playback, 1)],
  p: ["p", "to the previous fault", (playback) => toFault(playback, false)],
  n: ["n", "to the next fault", (playback) => toFault(playback, true)],
  r: ["r", "replay the last fault slowly", replay],
  l: ["l", "back to live, or to the end of a run", (playback) => playback.follow()],
};

export function TimeBar({ playback, ...frameProps }: FrameProps & { playback: Playback }) {
  const { frame } = frameProps;
  const live = playback.at.value === null && !playback.run;
  const calm = playback.timeline.value.faults.length === 0;
  const ago = playback.run
    ? `${duration(frame.at_us - frame.begin_us)} into the run`
    : `${duration((playback.head.value?.at_us ?? 0) - frame.at_us)} ago`;
  return (
    <footer>
      <div class="controls">
        <button type="button" class="play" onClick={() => playback.toggle()}>
          {live || playback.playing.value ? "Pause" : "Play"}
        </button>
        <button type="button" aria-pressed={live} onClick={() => playback.follow()}>
          {playback.run ? "End" : "● Live"}
        </button>
        <span class="moment">
          <b>{clock(frame, frame.at_us, live ? 0 : 3)}</b> UTC{live ? " · drag the bar to wind back" : `, ${ago}`}
        </span>
        <button type="button" disabled={calm} aria-label="Previous fault" onClick={() => toFault(playback, false)}>
          ‹
        </button>
        <button type="button" disabled={calm} onClick={() => replay(playback)}>
          Replay the fault
        </button>
        <button type="button" disabled={calm} aria-label="Next fault" onClick={() => toFault(playback, true)}>
          ›
        </button>
        <select
          aria-label="Speed"
          value={playback.speed.value}
          onChange={(e) => {
            playback.speed.value = +e.currentTarget.value;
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
          value={playback.span.value / SECOND}
          onChange={(e) => playback.zoom(+e.currentTarget.value * SECOND)}
        >
          {Object.entries(SPANS).map(([name, seconds]) => (
            <option key={name} value={seconds}>
              {name}
            </option>
          ))}
        </select>
      </div>
      <Chart {...frameProps} playback={playback} lanes window={playback.window.value} seek={playback.pauseAt} />
    </footer>
  );
}
