// A run over time: the phones per node or else the leaders, one lane per process, and the faults as bands over both.
import { scaleLinear } from "d3-scale";
import { area, curveStepAfter } from "d3-shape";
import { useMemo } from "preact/hooks";
import { type Playback, SECOND } from "./playback";
import { termColour } from "./raft/nodes";
import { route } from "./route";
import type { Frame, FrameProps, Moment, Site, Timeline } from "./types";
import { clock, colourOf, isRaftOnly, ticksOf, toneOf } from "./words";

const WIDTH = 1000;
/** More processes get thin lanes, whose names are in their tooltips. */
const LANES_WITH_NAMES = 9;
const FAR = 1e15;
const sum = (values: number[]) => values.reduce((a, b) => a + b, 0);

function spansOf(moments: Moment[], index: number) {
  const changes = moments.filter((m, i) => m.standings[index] !== moments[i - 1]?.standings[index]);
  return changes.map((m, i) => ({
    standing: m.standings[index] ?? "",
    from: m.at_us,
    until: changes[i + 1]?.at_us ?? FAR,
  }));
}

interface PlotProps {
  site: Site;
  timeline: Timeline;
  terms: Frame["terms"];
  from: number;
  until: number;
  end: number;
  lanes: boolean;
  reigns: boolean;
}

function Plot({ site, timeline, terms, from, until, end, lanes, reigns }: PlotProps) {
  const scale = scaleLinear([from, until], [0, WIDTH]).clamp(true);
  const x = (us: number) => scale(Math.min(us, end));
  const place = (a: number, b: number) => ({ left: `${x(a) / 10}%`, width: `${(x(b) - x(a)) / 10}%` });
  const total = Math.max(1, sum(site.phones.map((range) => range.count)));
  // In a cluster that is starting, phones that never registered do not count as lost.
  const starts = timeline.moments[0]?.standings.includes("absent");
  const first = starts ? timeline.moments.findIndex((m) => sum(m.phones) > 0) : 0;
  const last = timeline.moments.at(-1);
  const moments = last ? [...timeline.moments.slice(first), { ...last, at_us: FAR }] : [];
  const below = (m: Moment, node: number) => 100 - (100 * sum(m.phones.slice(0, node))) / total;
  const layer = (node: number, top: (m: Moment) => number) =>
    area<Moment>()
      .curve(curveStepAfter)
      .x((m) => x(m.at_us))
      .y0((m) => below(m, node))
      .y1(top)(moments) ?? "";
  return (
    <>
      {reigns ? (
        <div class="reigns">
          {terms.map(({ term, at_us, leader }, i) => (
            <b
              key={at_us}
              style={{ ...place(at_us, terms[i + 1]?.at_us ?? FAR), background: termColour(term) }}
              title={`${leader} won term ${term}`}
            >
              {leader}, term {term}
            </b>
          ))}
        </div>
      ) : (
        <svg viewBox={`0 0 ${WIDTH} 100`} preserveAspectRatio="none" aria-hidden="true">
          {last?.phones.map((_, node) => (
            <path key={node} fill={colourOf(node)} d={layer(node, (m) => below(m, node + 1))} />
          ))}
          <path fill="var(--fail)" d={layer(Infinity, (m) => (100 * (m.absent ?? 0)) / total)} />
        </svg>
      )}
      {lanes &&
        site.processes.map(
          (m, index) =>
            m.kind !== "recorder" && (
              <div key={m.name} class="lane">
                {spansOf(timeline.moments, index).map(
                  (span) =>
                    span.standing !== "absent" &&
                    x(span.until) > x(span.from) && (
                      <i
                        key={span.from}
                        class={toneOf(span.standing)}
                        style={place(span.from, span.until)}
                        title={`${m.name}: ${span.standing}`}
                      >
                        {x(span.until) - x(span.from) > 40 && span.standing}
                      </i>
                    ),
                )}
              </div>
            ),
        )}
      {timeline.faults
        .filter((f) => f.from_us <= end && (f.until_us ?? FAR) >= from)
        .map((f, i, all) => (
          <div key={i}>
            <div class="band" style={place(f.from_us, f.until_us ?? FAR)} />
            <b class="flag" style={place(f.from_us, all[i + 1]?.from_us ?? FAR)} title={f.text}>
              <span>{f.text}</span>
            </b>
          </div>
        ))}
    </>
  );
}

interface Props extends FrameProps {
  playback: Playback;
  lanes: boolean;
  /** Show who led, in place of the phones. */
  reigns?: boolean;
  window: [number, number];
  seek: (us: number) => void;
}

export function Chart({ site, frame, playback, lanes, reigns = isRaftOnly(site), window: [from, until], seek }: Props) {
  const timeline = playback.timeline.value;
  const { exercise, acted } = playback.simulation.value ?? {};
  // What comes later in an exercise is its answer.
  const end = Math.min(exercise && !acted ? frame.at_us : (playback.head.value?.read_us ?? 0), until);
  const grain = Math.min((until - from) / 100, SECOND / 5);
  const step = 2 ** Math.floor(Math.log2(grain));
  const terms = playback.head.value?.terms.filter((term) => term.at_us <= end) ?? [];
  const plot = useMemo(
    () => <Plot {...{ site, timeline, terms, from, until, end, lanes, reigns }} />,
    [timeline, terms.at(-1)?.at_us, lanes, reigns, ...[from, until, end].map((us) => Math.floor(us / step))],
  );
  const at = playback.at.value ?? frame.at_us;
  const left = (us: number) => ({ left: `${(100 * (us - from)) / (until - from)}%` });
  const ticks = ticksOf(frame, from, until, innerWidth > 700 && !route.value.other ? 11 : 3);
  const drag = (e: PointerEvent & { currentTarget: HTMLElement }) => {
    const box = e.currentTarget.getBoundingClientRect();
    if (e.type === "pointerdown") e.currentTarget.setPointerCapture(e.pointerId);
    if (e.currentTarget.hasPointerCapture(e.pointerId))
      seek(scaleLinear([box.left, box.right], [from, until]).clamp(true)(e.clientX));
  };
  return (
    <div class={`chart ${site.processes.length > LANES_WITH_NAMES ? "thin" : ""}`}>
      <div class="names">
        <span>{reigns ? "who won\nthe latest\nelection" : "phones by\nserver; red:\nno service"}</span>
        {lanes &&
          site.processes.map(
            (m, i) =>
              m.kind !== "recorder" && (
                <span key={m.name}>
                  {m.name}
                  <i style={{ background: m.kind === "node" ? colourOf(i) : undefined }} />
                </span>
              ),
          )}
      </div>
      <div
        class="plot"
        role="slider"
        tabIndex={0}
        aria-label="Time"
        aria-valuemin={from}
        aria-valuemax={until}
        aria-valuenow={at}
        aria-busy={at !== frame.at_us}
        aria-valuetext={clock(frame, at, 3)}
        onPointerDown={drag}
        onPointerMove={drag}
      >
        {plot}
        {at >= from && at <= until && <div class="cursor" style={left(at)} />}
        <div class="ticks">
          {ticks.map((tick) => (
            <time key={tick.us} style={left(tick.us)}>
              {tick.text}
            </time>
          ))}
        </div>
      </div>
    </div>
  );
}
