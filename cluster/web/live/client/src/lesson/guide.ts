// The way through a lesson and on to the next: where the reader is, and what Next, Back and a choice do.
import { signal } from "@preact/signals";
import { useLayoutEffect } from "preact/hooks";
import type { Playback } from "../playback";
import { isCourse } from "../replay";
import { link, type Route, route } from "../route";
import { openLesson } from "../simulation";
import type { FrameProps, Lesson, LessonStep, Message, Panel, Part, Simulation } from "../types";

/** A moment of a lesson. It holds all that is drawn, so it can stay on the screen while another run loads. */
export interface Place extends FrameProps {
  playback: Playback;
  lesson: Lesson;
  simulation?: Simulation;
  messages: Message[];
  now: number;
  /** The step at this moment, or else the one that comes next. */
  step: LessonStep;
  nth: number;
  /** The moment of the step before. */
  since: number;
  shows: (panel: Panel) => boolean;
}

/** The reader's answers, by question. */
export const answers = signal<Record<string, string>>({});
/** The parts whose end the reader has seen. */
const finished = new Set<string>();

export function placeOf(playback: Playback | null): Place | undefined {
  const [site, frame] = [playback?.site.value, playback?.frame.value];
  const lesson = site?.lesson;
  if (!playback || !site || !frame || !lesson) return undefined;

  const { steps } = lesson;
  const now = playback.at.value ?? frame.at_us;
  const nth = Math.min(steps.filter((one) => one.at_us < now).length, steps.length - 1);
  const step = steps[nth];
  const panels = steps.findLast((one, i) => i <= nth && one.show)?.show ?? [];
  return (
    step && {
      ...{ playback, site, frame, lesson, now, step, nth },
      simulation: playback.simulation.value,
      messages: playback.messages.value,
      since: steps[nth - 1]?.at_us ?? now,
      shows: (panel) => panels.includes(panel),
    }
  );
}

/** Whether the user's actions have replaced the lesson at this moment. */
export const isTakenOver = ({ simulation, now, step }: Place) => !!simulation?.actions && now > step.at_us;

/** The parts in the order of reading, without the further branches of each. */
export const mainParts = (all: Part[]) => all.filter((part) => part.part === 0 || part.policy);

export function titleOf(part: Part, all: Part[]): string {
  const own = mainParts(all).filter((one) => one.number === part.number);
  const nth = own.findIndex((one) => one.scenario === part.scenario && one.policy === part.policy);
  return `${part.number}. ${part.title}${own.length > 1 ? ` (part ${nth + 1})` : ""}`;
}

export class Guide {
  /** Missing if the lesson is not of the course, or the page cannot open another run. */
  private readonly part?: Part;
  private readonly all: Part[];

  constructor(readonly place: Place) {
    const { simulation, playback } = place;
    this.all = simulation && (isCourse || playback.drives) ? simulation.lessons : [];
    this.part = this.all.find((one) => one.name === simulation?.scenario);
  }

  get title(): string {
    return this.part ? titleOf(this.part, this.all) : this.place.lesson.title;
  }

  get atEnd(): boolean {
    return this.place.nth === this.place.lesson.steps.length - 1 && this.place.now >= this.place.step.at_us;
  }

  private get branches(): Part[] {
    return this.all.filter((one) => one.scenario === this.part?.scenario && one.policy === this.part.policy);
  }

  /** A remote has only Next, so the end of a branch leads to the branches that are left. */
  get unseen(): Part | undefined {
    return this.branches.find((one) => one !== this.part && !finished.has(one.name));
  }

  neighbour(by: 1 | -1): Part | undefined {
    const parts = mainParts(this.all);
    return this.part && parts[parts.findIndex((one) => this.branches.includes(one)) + by];
  }

  open(part: Part | undefined, entry: Route = {}) {
    if (part) openLesson(this.place.playback, part.name, { view: route.peek().view, ...entry });
  }

  canChoose(choice: number): boolean {
    const { step, lesson } = this.place;
    return !!step.answer || choice === lesson.branch || this.branches.some((one) => one.branch === choice);
  }

  /** Choices count from 1. */
  choose(choice: number) {
    const { step, nth, lesson, playback } = this.place;
    const text = step.choices?.[choice - 1];
    const onward = { step: `${nth + 1}`, play: "1" };
    if (!text) return;

    if (step.answer) answers.value = { [step.text]: text, ...answers.value };
    else if (choice === lesson.branch) playback.enter(onward);
    else
      this.open(
        this.branches.find((one) => one.branch === choice),
        onward,
      );
  }

  next = () => {
    const { step, nth, now, lesson, playback } = this.place;
    const following = lesson.steps[nth + 1];
    const question = lesson.steps.findIndex((one) => one.step === "choose");

    if (now < step.at_us) playback.pauseAt(step.at_us);
    else if (step.answer && !Object.hasOwn(answers.value, step.text))
      answers.value = { ...answers.value, [step.text]: "" };
    else if (following) playback.playTo(following.at_us);
    else if (this.unseen) this.open(this.unseen, { step: `${question + 1}` });
    else this.open(this.neighbour(1));
  };

  back = () => {
    const { lesson, now, playback } = this.place;
    const previous = lesson.steps.findLast((one) => one.at_us < now);

    if (previous) playback.pauseAt(previous.at_us);
    else this.open(this.neighbour(-1), { step: `${Number.MAX_SAFE_INTEGER}` });
  };
}

/** A guide for the place. The address follows the step, so that it can be copied or reloaded. */
export function useGuide(place: Place): Guide {
  const guide = new Guide(place);
  const { playback, nth, simulation } = place;

  useLayoutEffect(() => {
    const { run, view, call, other } = route.peek();
    if (guide.atEnd && simulation) finished.add(simulation.scenario);
    if (run === playback.run && !other) history.replaceState(null, "", link({ run, view, call, step: `${nth + 1}` }));
  }, [playback, nth, guide.atEnd, route.value.view]);
  return guide;
}

export function toggleFullScreen() {
  if (document.fullscreenElement) document.exitFullscreen();
  else if (document.fullscreenEnabled) document.documentElement.requestFullscreen();
}

/** What a key does in a lesson. Beside the time bar, whose keys the arrows are, only those of a remote and
 * the answers to a question count. */
export function lessonKey(key: string, place: Place, onStage: boolean): (() => void) | undefined {
  const guide = new Guide(place);
  const remote: Record<string, () => void> = { PageDown: guide.next, PageUp: guide.back };
  const isAnswer = /^[1-9]$/.test(key) && !isTakenOver(place) && Number(key) <= (place.step.choices?.length ?? 0);
  if (isAnswer) return () => guide.choose(Number(key));
  if (!onStage) return remote[key];

  return { ...remote, ArrowRight: guide.next, " ": guide.next, ArrowLeft: guide.back, f: toggleFullScreen }[key];
}
