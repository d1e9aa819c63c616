// A lesson as a bar above the full views, from which the user can take over. Also the menu of lessons.
import type { Playback } from "../playback";
import { isGuided } from "../raft/extras";
import { link } from "../route";
import { act, openLesson } from "../simulation";
import { Choices, Comparison, Emphasised, Onward } from "./Caption";
import { isTakenOver, mainParts, type Place, titleOf, useGuide } from "./guide";

export function Lessons({ playback }: { playback: Playback }) {
  const all = playback.simulation.value?.lessons ?? [];
  const [first] = all;
  return (
    <>
      {first && !playback.site.value?.lesson && (
        <button
          type="button"
          class={isGuided(playback) ? "" : "primary"}
          onClick={() => openLesson(playback, first.name)}
        >
          New to Raft? Start lesson {first.number}
        </button>
      )}
      <select
        aria-label="Lessons"
        value=""
        onChange={(e) => {
          const name = e.currentTarget.value;
          e.currentTarget.value = "";
          e.currentTarget.blur();
          openLesson(playback, name === "-" ? "" : name);
        }}
      >
        <option value="" hidden>
          Lessons
        </option>
        {mainParts(all).map((part) => (
          <option key={part.name} value={part.name}>
            {titleOf(part, all)}
          </option>
        ))}
        <option value="-">Start again</option>
      </select>
    </>
  );
}

function TakenOver({ playback, simulation, lesson }: Place) {
  const listed = simulation?.lessons.find((part) => part.name === simulation.scenario);
  return (
    <aside class="lesson">
      <p>
        You have taken over from the lesson <b>{lesson.title}</b>. Click a node or a message to act, and Play or step to
        let time pass.
      </p>
      <button type="button" onClick={() => openLesson(playback, listed?.name ?? "")}>
        Start the lesson again
      </button>
    </aside>
  );
}

export function Bar(place: Place) {
  const guide = useGuide(place);
  const { playback, simulation, lesson, step, nth, now } = place;
  if (isTakenOver(place)) return <TakenOver {...place} />;

  const takeOver = () => {
    location.hash = link({ view: "raft" });
    act(playback, { step: "end" });
  };
  return (
    <aside class="lesson">
      <div class={now === step.at_us ? "" : "coming"} aria-live="polite">
        <p>
          <b>
            {lesson.title}, {nth + 1} of {lesson.steps.length}.
          </b>{" "}
          <Emphasised text={step.text} />
        </p>
        <Choices guide={guide} />
        {(guide.atEnd || place.shows("comparison")) && simulation?.comparison && (
          <Comparison rows={simulation.comparison} />
        )}
      </div>
      {playback.drives && !guide.atEnd && (
        <button type="button" title="End the lesson here, and go on by hand" onClick={takeOver}>
          Take over
        </button>
      )}
      <Onward guide={guide} />
    </aside>
  );
}
