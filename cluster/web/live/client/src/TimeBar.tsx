// The time bar that all views share, and its keyboard shortcuts.
import { Chart } from "./Chart";
import { type Playback, SECOND } from "./playback";
import { isPlain, showsExtra } from "./raft/extras";
import { route } from "./route";
import type { FrameProps, Stop } from "./types";
import { clock, duration, isRaftOnly } from "./words";

const SPANS = { "whole run": 0, "1 h": 3600, "5 min": 300, "1 min": 60, "10 s": 10, "1 s": 1 };
const SPEEDS = [0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.25, 1, 10, 100];
const STOPS: Record<Stop, string> = {
  message: "the next Raft message that is sent or received (m)",
  event: "the next event (→)",
  election: "the next node that stands for election or wins one (e)",
};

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

/** Two runs that are compared have different events, so they move by a share of the time bar. */
function step(playback: Playback, forward: boolean) {
  const [from, until] = playback.window.value;
  if (route.value.other) playback.pauseAt(playback.now + ((forward ? 1 : -1) * (until - from)) / 100);
  else playback.stepTo("event", forward);
}

/** For each key: its name in the help, its description, and its action. */
export const TIME_KEYS: Record<string, [string, string, (playback: Playback) => void]> = {
  " ": ["Space", "pause or play", (playback) => playback.toggle()],
  ArrowLeft: ["←", "to the previous event", (playback) => step(playback, false)],
  ArrowRight: ["→", "to the next event", (playback) => step(playback, true)],
  m: ["m", "to the next Raft message", (playback) => playback.stepTo("message")],
  e: ["e", "to the next election", (playback) => playback.stepTo("election")],
  p: ["p", "to the previous fault", (playback) => toFault(playback, false)],
  n: ["n", "to the next fault", (playback) => toFault(playback, true)],
  r: ["r", "replay the last fault slowly", replay],
  l: ["l", "back to live, or to the end of a run", (playback) => playback.follow()],
};

function Moment({ playback, frame, live }: FrameProps & { playback: Playback; live: boolean }) {
  const behind = (playback.head.value?.at_us ?? 0) - frame.at_us;
  if (playback.simulated)
    return (
      <span class="moment">
        <b>{(frame.at_us / SECOND).toFixed(4)} s</b> of virtual time
        {behind > 0 && `, ${duration(behind)} before its end`}
      </span>
    );

  const whole = playback.site.value?.rehearsed_us === frame.begin_us ? "scenario" : "run";
  const ago = playback.recorded
    ? `${duration(frame.at_us - frame.begin_us)} into the ${whole}`
    : `${duration(behind)} ago`;
  return (
    <span class="moment">
      <b>{clock(frame, frame.at_us, live ? 0 : 3)}</b> UTC{live ? " · drag the bar to wind back" : `, ${ago}`}
    </span>
  );
}

function Steps({ playback, plain }: { playback: Playback; plain: boolean }) {
  const stops = Object.entries(STOPS).filter(([stop]) => !plain || stop === "event");
  return (
    <span class="steps">
      <button
        type="button"
        aria-label="Previous event"
        title="the previous event (←)"
        onClick={() => step(playback, false)}
      >
        ‹
      </button>
      {stops.map(([stop, title]) => (
        <button
          key={stop}
          type="button"
          aria-label={`Next ${stop}`}
          title={title}
          onClick={() => playback.stepTo(stop as Stop)}
        >
          {stop} ›
        </button>
      ))}
    </span>
  );
}

export function TimeBar({ playback, view, ...frameProps }: FrameProps & { playback: Playback; view: string }) {
  const live = playback.at.value === null && !playback.recorded && !playback.simulated;
  const calm = playback.timeline.value.faults.length === 0;
  const speeds = [...new Set([...SPEEDS, playback.speed.value])].sort((a, b) => a - b);
  const plain = isPlain(playback, view);
  const isMain = view === "raft" && playback.simulation.value?.free;
  return (
    <footer class={plain ? "plain" : ""}>
      <div class="controls">
        <button type="button" class={isMain ? "play primary" : "play"} onClick={() => playback.toggle()}>
          {live || playback.playing.value ? "Pause" : "Play"}
        </button>
        {view === "raft" && <Steps playback={playback} plain={plain} />}
        <button
          type="button"
          class="to-end"
          aria-pressed={live && !playback.isCutOff}
          onClick={() => playback.follow()}
        >
          {playback.recorded || playback.simulated || playback.isCutOff ? "End" : "● Live"}
        </button>
        <Moment {...frameProps} playback={playback} live={live} />
        <span class={`to-faults ${view}-view`}>
          <button type="button" disabled={calm} aria-label="Previous fault" onClick={() => toFault(playback, false)}>
            ‹
          </button>
          <button type="button" disabled={calm} onClick={() => replay(playback)}>
            Replay the fault
          </button>
          <button type="button" disabled={calm} aria-label="Next fault" onClick={() => toFault(playback, true)}>
            ›
          </button>
        </span>
        <select
          aria-label="Speed"
          value={playback.speed.value}
          onChange={(e) => {
            playback.speed.value = +e.currentTarget.value;
          }}
        >
          {speeds.map((speed) => (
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
      <Chart
        {...frameProps}
        playback={playback}
        lanes={view !== "raft"}
        reigns={isRaftOnly(frameProps.site) || (view === "raft" && !showsExtra(playback, "phones"))}
        window={playback.window.value}
        seek={playback.pauseAt}
      />
    </footer>
  );
}
