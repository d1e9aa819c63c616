// The steps of an exercise, each with what it has caused up to the moment that is shown.
import { useLayoutEffect, useRef } from "preact/hooks";
import { get, useAnswer } from "../api";
import type { Playback } from "../playback";
import { link } from "../route";
import type { FrameProps, Review } from "../types";

export function Steps({ frame, playback }: FrameProps & { playback: Playback }) {
  const steps = playback.review.value?.steps ?? [];
  const now = frame.at_us;
  const end = playback.head.value?.at_us ?? now;
  const current = steps.findLastIndex((step) => step.at_us <= now);
  const { value: told } = useAnswer(`${playback.changes.value} ${frame.raft.step_us} ${current} ${now >= end}`, () =>
    get<Review>("sim/review", { at_us: now }),
  );

  // A step lasts until the next one begins. Several may begin at one instant.
  const endAfter = (us: number) => (steps.find((step) => step.at_us > us)?.at_us ?? end + 1) - 1;
  const breachesOf = (nth: number) =>
    playback.breaches.value.filter(
      ({ at_us }) => at_us <= now && steps.findLastIndex((step) => step.at_us <= at_us) === nth,
    );

  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => {
    const [all, item] = [list.current, list.current?.children[current] as HTMLElement | undefined];
    if (!all || !item || all.matches(":hover")) return;
    all.scrollTop = Math.min(item.offsetTop, item.offsetTop + item.offsetHeight + 40 - all.clientHeight);
  }, [current, told]);

  return (
    <section class="exercise">
      <h2>
        Steps
        <button
          type="button"
          class="primary"
          disabled={now >= end}
          onClick={() => playback.playTo(endAfter(playback.now + 1))}
        >
          Next step
        </button>
      </h2>
      <ol ref={list}>
        {steps.map((step, i) => (
          <li key={i} class={i > current ? "coming" : ""} aria-current={i === current && "step"}>
            <button type="button" onClick={() => playback.pauseAt(endAfter(step.at_us))}>
              <small>{step.label}</small> {step.text}
            </button>
            {i <= current &&
              told?.steps[i]?.outcome.map((line, k) => (
                <p key={k} class={line.startsWith("   ") && !/^\s*term /.test(line) ? "detail" : ""}>
                  {line.trim().replace(/ {2,}/, ": ")}
                </p>
              ))}
            {breachesOf(i).map((breach) => (
              <p key={breach.at_us} class="broken">
                Rule broken: {breach.text}
              </p>
            ))}
          </li>
        ))}
      </ol>
      <a href={link({ view: "verdict" })}>The whole answer, with the checks</a>
    </section>
  );
}
