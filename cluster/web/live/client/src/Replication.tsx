// The Replication view: a load's throughput and waits, commit latency and each follower's lag, over the span of the time bar.
import { scaleLinear } from "d3-scale";
import { curveStepAfter, line } from "d3-shape";
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { get, useAnswer } from "./api";
import { Prose } from "./Prose";
import type { Playback } from "./playback";
import { useSize } from "./raft/size";
import type { FrameProps, LoadSlice, Replicated, Slice } from "./types";
import { colourOf, number, ticksOf } from "./words";

const MARGIN = { left: 66, right: 24, top: 8, bottom: 20 };
/** The foot of the logarithmic axis. */
const LATENCY_LEAST = 100;
/** The axis of the lag is so long at least: an entry in flight is no peak. */
const LAG_LEAST = 10;
const REFRESH_MS = 400;

type Props = FrameProps & { playback: Playback };
type Scale = (value: number) => number;

interface SheetProps extends Props {
  name: string;
  /** From a value to its share of the height. */
  share: Scale;
  levels: number[];
  label: (level: number) => string;
  draw: (x: Scale, y: Scale) => ComponentChildren;
}

function Sheet({ playback, frame, name, share, levels, label, draw }: SheetProps) {
  const { ref, width, height } = useSize();
  const [from, until] = playback.window.value;
  const [top, bottom] = [MARGIN.top, Math.max(height - MARGIN.bottom, MARGIN.top)];
  const x = scaleLinear([from, until], [MARGIN.left, Math.max(width - MARGIN.right, MARGIN.left)]).clamp(true);
  const y = (value: number) => bottom - share(value) * (bottom - top);
  const end = playback.head.value?.at_us ?? until;
  const ticks = ticksOf(frame, from, until, width > 700 ? 11 : 3);
  return (
    <div class="graph" ref={ref}>
      <svg role="img" aria-label={name}>
        {playback.timeline.value.faults.map((f, i) => (
          <path key={i} class="faulty" d={`M${x(f.from_us)} ${top}H${x(f.until_us ?? end)}V${bottom}H${x(f.from_us)}`}>
            <title>{f.text}</title>
          </path>
        ))}
        {levels.map((level) => (
          <g key={level}>
            <path class="grid" d={`M${x(from)} ${y(level)}H${x(until)}`} />
            <text x={MARGIN.left - 6} y={y(level) + 4} text-anchor="end">
              {label(level)}
            </text>
          </g>
        ))}
        {ticks.map(({ us, text }) => (
          <text key={us} x={x(us)} y={bottom + 16} text-anchor="middle">
            {text}
          </text>
        ))}
        {draw(x, y)}
        <path class="axis" d={`M${x(frame.at_us)} ${top}V${bottom}`} />
      </svg>
    </div>
  );
}

interface LatencyProps extends Props {
  title: string;
  note: string;
  timed: Pick<Slice, "at_us" | "mean_us" | "longest_us">[];
}

function Latency({ title, note, timed, ...props }: LatencyProps) {
  const worst = Math.max(LATENCY_LEAST, ...timed.map((s) => s.longest_us));
  const decades = Math.floor(Math.log10(worst / LATENCY_LEAST)) + 1;
  const levels = Array.from({ length: decades + 1 }, (_, i) => LATENCY_LEAST * 10 ** i);
  return (
    <section>
      <h2>
        {title}
        <small>{note}</small>
      </h2>
      <Sheet
        {...props}
        name={`${title} over time`}
        share={(us) => Math.max(0, Math.log10(us / LATENCY_LEAST)) / decades}
        levels={levels}
        label={(us) => `${number(us / 1000)} ms`}
        draw={(x, y) => (
          <>
            <path class="axis" d={timed.map((s) => `M${x(s.at_us)} ${y(s.mean_us)}V${y(s.longest_us)}`).join("")} />
            <path class="means" d={timed.map((s) => `M${x(s.at_us)} ${y(s.mean_us)}h0`).join("")} />
          </>
        )}
      />
    </section>
  );
}

function Commits({ slices, ...props }: Props & { slices: Slice[] }) {
  const [from] = props.playback.window.value;
  const timed = slices.filter((s) => s.commits > 0 && s.at_us >= from);
  const note =
    timed.length > 0
      ? "from the leader's append to the commit: a dot at the mean, a line up to the worst"
      : "no commit was timed in this span";
  return <Latency {...props} title="Commit latency" note={note} timed={timed} />;
}

function Load({ kind, all, ...props }: Props & { kind: "write" | "read"; all: LoadSlice[] }) {
  const [from, until] = props.playback.window.value;
  const slices = all.filter((s) => s.at_us >= from && s.at_us <= until);
  if (slices.length === 0) return null;

  const share = scaleLinear([0, Math.max(1, ...slices.map((s) => s.per_s ?? 0))], [0, 1]).nice(3);
  const curve = (x: Scale, y: Scale) =>
    line<LoadSlice>()
      .x((s) => x(s.at_us))
      .y((s) => y(s.per_s ?? 0))(slices.filter((s) => s.per_s !== null)) ?? "";
  return (
    <>
      <section>
        <h2>
          Throughput
          <small>{kind}s that succeeded in a second</small>
        </h2>
        <Sheet
          {...props}
          name={`Throughput of ${kind}s over time`}
          share={share}
          levels={share.ticks(3)}
          label={number}
          draw={(x, y) => <path fill="none" stroke="var(--ink)" stroke-width={2} d={curve(x, y)} />}
        />
      </section>
      <Latency
        {...props}
        title={`Wait for a ${kind}`}
        note="from when it was due: a dot at the mean, a line up to the worst"
        timed={slices.filter((s) => s.timed > 0)}
      />
    </>
  );
}

function Lag({ slices, ...props }: Props & { slices: Slice[] }) {
  const nodes = props.site.processes
    .map(({ name }, i) => ({ name, i, most: Math.max(-1, ...slices.map((s) => s.lag[i] ?? -1)) }))
    .filter((node) => node.most >= 0);
  const share = scaleLinear([0, Math.max(LAG_LEAST, ...nodes.map((node) => node.most))], [0, 1]).nice(4);
  const last = slices.at(-1);
  const steps = last ? [...slices, { ...last, at_us: props.playback.head.value?.at_us ?? last.at_us }] : [];
  const curve = (i: number, x: Scale, y: Scale) =>
    line<Slice>()
      .curve(curveStepAfter)
      .defined((s) => s.lag[i] !== null)
      .x((s) => x(s.at_us))
      .y((s) => y(s.lag[i] ?? 0))(steps) ?? "";
  return (
    <section>
      <h2>
        Lag of each follower
        <small>
          {nodes.length > 0
            ? "committed entries that it has not confirmed to be on its disk"
            : "none was recorded in this span"}
        </small>
      </h2>
      <Sheet
        {...props}
        name="Lag over time"
        share={share}
        levels={share.ticks(4)}
        label={number}
        draw={(x, y) =>
          nodes.map(({ i }) => <path key={i} fill="none" stroke={colourOf(i)} stroke-width={2} d={curve(i, x, y)} />)
        }
      />
      <div class="legend">
        {nodes.map(({ name, i, most }) => (
          <span key={name}>
            <i style={{ background: colourOf(i) }} />
            {name}: at most {number(most)}
          </span>
        ))}
      </div>
    </section>
  );
}

export function Replication(props: Props) {
  const { playback } = props;
  const [from, until] = playback.window.value;
  const read = Math.min(playback.head.value?.read_us ?? 0, until);

  // While time passes, ask again a little after each answer. After a step, ask at once.
  const [round, setRound] = useState(0);
  const moves = playback.playing.value || (playback.at.value === null && !playback.recorded && !playback.simulated);
  const when = moves ? round : `${from} ${read}`;
  const answer = useAnswer(`${playback.changes.value} ${playback.span.value} ${when}`, () =>
    get<Replicated>("replication", {
      run: playback.run,
      from_us: Math.max(0, Math.round(from)),
      until_us: Math.max(0, Math.round(until)),
    }),
  );
  useEffect(() => {
    const timer = setTimeout(() => (answer.value || answer.error) && setRound(round + 1), REFRESH_MS);
    return () => clearTimeout(timer);
  }, [answer]);

  const { value, error } = answer;
  if (!value)
    return (
      <section>
        <Prose text={error} />
      </section>
    );

  // The last slice before the span gives the lag at its start.
  const slices = value.slices.filter((s, i, all) => s.at_us <= until && (all[i + 1]?.at_us ?? Infinity) > from);
  return (
    <div class="replication">
      <Load {...props} kind="write" all={value.writes} />
      <Load {...props} kind="read" all={value.reads} />
      <Commits {...props} slices={slices} />
      <Lag {...props} slices={slices} />
    </div>
  );
}
