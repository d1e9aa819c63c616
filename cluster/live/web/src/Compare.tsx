// Two runs beside each other, each at the same time after its fault. The time bar moves both.
import { useEffect } from "preact/hooks";
import { Carpet } from "./Carpet";
import { Chart } from "./Chart";
import { News } from "./News";
import { dateOf, useRuns } from "./Runs";
import { SECOND, type Tape, useTape } from "./tape";
import type { Run } from "./types";
import { duration } from "./words";

const TIMES = {
  detect_ms: "noticed",
  last_rehome_ms: "idle phones moved",
  elect_ms: "new leader",
  pg_active_ms: "PG active",
};

/** A run without a fault counts from its beginning. */
const originOf = (tape: Tape) => tape.fault.value?.from_us ?? tape.head.value?.begin_us ?? 0;

function Side({ tape, lead, run }: { tape: Tape; lead: Tape; run?: Run }) {
  const [site, frame] = [tape.site.value, tape.frame.value];
  if (!site || !frame) return <section>{tape.trouble.value}</section>;
  const shift = originOf(tape) - originOf(lead);
  const since = frame.at_us - originOf(tape);
  const [from, until] = lead.window.value;
  const seek = (us: number) => lead.pauseAt(us - shift);
  const times = Object.entries(TIMES).flatMap(([key, name]) => {
    const ms = run?.timings?.[key];
    return typeof ms === "number" ? `${name} ${duration(ms * 1000)}` : [];
  });
  return (
    <section>
      <h2>
        {run?.scenario || site.name} <span class={`pill ${run?.verdict}`}>{run?.verdict}</span>
        <small>
          {duration(Math.abs(since))} {since < 0 ? "before" : "after"} {tape.fault.value ? "the fault" : "the start"}
        </small>
      </h2>
      <p class="soft">{[dateOf(tape.run ?? ""), ...times].join(" · ")}</p>
      <Chart site={site} frame={frame} tape={tape} lanes={false} window={[from + shift, until + shift]} seek={seek} />
      <div class="both">
        <Carpet site={site} frame={frame} />
        <News items={frame.news} frame={frame} seek={seek} />
      </div>
    </section>
  );
}

export function Compare({ tape, other }: { tape: Tape; other: string }) {
  const second = useTape(other) as Tape;
  const runs = useRuns().value?.runs;
  const origin = originOf(tape);
  const at = (tape.at.value ?? tape.head.value?.at_us ?? 0) - origin + originOf(second);
  useEffect(() => {
    tape.pauseAt(origin);
    tape.zoom((tape.site.value?.profile === "lab" ? 10 : 300) * SECOND);
  }, [origin]);
  useEffect(() => second.seek(at), [at, second.head.value]);
  return (
    <div class="halves even">
      {[tape, second].map((one, i) => (
        <Side key={i} tape={one} lead={tape} run={runs?.find((r) => r.run === one.run)} />
      ))}
    </div>
  );
}
