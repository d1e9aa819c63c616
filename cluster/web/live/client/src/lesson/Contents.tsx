// The first page of the file of the course: a link to each lesson, and to each of its steps.
import { get, useAnswer } from "../api";
import { link, route } from "../route";
import type { Part, Simulation } from "../types";
import { Emphasised } from "./Caption";
import { mainParts, titleOf } from "./guide";

/** The steps up to the choice are listed only with the first branch. */
function Steps({ part }: { part: Part }) {
  const steps = part.steps ?? [];
  const shared = steps.findIndex((step) => step.step === "choose") + 1;
  const list = (from: number, until?: number) => (
    <ol start={from + 1}>
      {steps.slice(from, until).map((step, i) => (
        <li key={i}>
          <a href={link({ run: part.name, step: `${from + i + 1}` })}>
            <Emphasised text={step.text} />
          </a>
        </li>
      ))}
    </ol>
  );
  return (
    <>
      {part.part === 0 && shared > 0 && list(0, shared)}
      {shared > 0 && <b>If you choose “{steps[shared - 1]?.choices?.[part.branch - 1]}”:</b>}
      {list(shared)}
    </>
  );
}

export function Contents() {
  const all = useAnswer("", () => get<Simulation>("sim")).value?.lessons ?? [];
  return (
    <div class="contents">
      <h1>Raft, step by step</h1>
      {route.value.run && (
        <p class="notice inconclusive" role="alert">
          This course has no lesson “{route.value.run}”. Choose one of those below.
        </p>
      )}
      <p>
        How several computers agree, although some of them crash. The course starts from nothing. Every picture was
        recorded from libraft, a Raft library in production use, in a simulation by rehome.
      </p>
      <p>
        {all[0] && (
          <a class="button primary" href={link({ run: all[0].name })}>
            Start →
          </a>
        )}{" "}
        The keys <kbd>→</kbd> and <kbd>Space</kbd> go on, <kbd>←</kbd> goes back, and <kbd>f</kbd> fills the screen.
      </p>
      {mainParts(all).map((part) => (
        <article key={part.name}>
          <a href={link({ run: part.name })}>{titleOf(part, all)}</a>
          <details>
            <summary>steps</summary>
            {all
              .filter((one) => one.scenario === part.scenario && one.policy === part.policy)
              .map((one) => (
                <Steps key={one.name} part={one} />
              ))}
          </details>
        </article>
      ))}
    </div>
  );
}
