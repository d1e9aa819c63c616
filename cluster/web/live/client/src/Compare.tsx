// Two runs beside each other, each at the same time after its fault. The time bar moves both.
import { useEffect } from "preact/hooks";
import { Carpet } from "./Carpet";
import { Chart } from "./Chart";
import { News } from "./News";
import { Prose } from "./Prose";
import { type Playback, SECOND, usePlayback } from "./playback";
import { dateOf, useRuns } from "./Runs";
import type { Run } from "./types";
import { duration } from "./words";

const TIMES = {
  detect_ms: "noticed",
  last_rehome_ms: "idle phones moved",
  elect_ms: "new leader",
  pg_active_ms: "PG active",
};

/** A run without a fault counts from its beginning. */
const originOf = (playback: Playback) => playback.fault.value?.from_us ?? playback.head.value?.begin_us ?? 0;

function Side({ playback, lead, rival, run }: { playback: Playback; lead: Playback; rival: Playback; run?: Run }) {
  const [site, frame] = [playback.site.value, playback.frame.value];
  if (!site || !frame)
    return (
      <section>
        <Prose text={playback.trouble.value} />
      </section>
    );
  const shift = originOf(playback) - originOf(lead);
  const since = frame.at_us - originOf(playback);
  const [from, until] = lead.window.value;
  const seek = (us: number) => lead.pauseAt(us - shift);
  const times = Object.entries(TIMES).flatMap(([key, name]) => {
    const ms = (run?.first_timings ?? run?.timings)?.[key];
    return typeof ms === "number" ? `${name} ${duration(ms * 1000)}` : [];
  });
  const fault = run?.first_timings ? "the first fault" : "the fault";
  const theirs = rival.site.value?.settings ?? site.settings;
  const own = site.settings.filter((setting, i) => setting.value !== theirs[i]?.value);
  return (
    <section>
      <h2>
        {run?.scenario || site.name} <span class={`pill ${run?.verdict}`}>{run?.verdict}</span>
        <small>
          {duration(Math.abs(since))} {since < 0 ? "before" : "after"} {playback.fault.value ? fault : "the start"}
        </small>
      </h2>
      <p class="soft">{[dateOf(playback.run ?? ""), ...times].join(" · ")}</p>
      {own.length > 0 && (
        <p class="differs">
          <b>Differs in</b> {own.map(({ name, value }) => `${name}: ${value}`).join(" · ")}
        </p>
      )}
      <Chart
        site={site}
        frame={frame}
        playback={playback}
        lanes={false}
        window={[from + shift, until + shift]}
        seek={seek}
      />
      <div class="both">
        <Carpet site={site} frame={frame} />
        <News items={frame.news} cut={frame.news_cut} frame={frame} seek={seek} />
      </div>
    </section>
  );
}

export function Compare({ playback, other }: { playback: Playback; other: string }) {
  const second = usePlayback(other) as Playback;
  const runs = useRuns().value?.runs;
  const origin = originOf(playback);
  const at = (playback.at.value ?? playback.head.value?.at_us ?? 0) - origin + originOf(second);
  // The timeline may know the fault before the head has come that far.
  const reachable = (playback.head.value?.read_us ?? 0) >= origin;
  useEffect(() => {
    playback.pauseAt(origin);
    playback.zoom((playback.site.value?.profile === "lab" ? 10 : 300) * SECOND);
  }, [origin, reachable]);
  useEffect(() => second.seek(at), [at, second.head.value]);
  return (
    <div class="halves even">
      {[playback, second].map((one, i) => (
        <Side
          key={i}
          playback={one}
          lead={playback}
          rival={i === 0 ? second : playback}
          run={runs?.find((r) => r.run === one.run)}
        />
      ))}
    </div>
  );
}
