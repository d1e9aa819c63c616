// The text of a step with its choices, and the buttons that lead on. The stage and the bar share them.
import type { Simulation } from "../types";
import { answers, type Guide } from "./guide";

/** A lesson puts a word between asterisks where it explains it. */
export const Emphasised = ({ text }: { text: string }) => (
  <>{text.split(/\*([^*]+)\*/).map((piece, i) => (i % 2 ? <b key={i}>{piece}</b> : piece))}</>
);

export function Choices({ guide }: { guide: Guide }) {
  const { step, lesson } = guide.place;
  if (!step.choices) return null;

  const answered = Object.hasOwn(answers.value, step.text);
  const lookOf = (text: string, choice: number): [tone: string, remark?: string] => {
    if (!step.answer && choice === lesson.branch) return ["", "(or press Next)"];
    if (answered && text === step.answer) return ["pass", "✓ right"];
    return answered && text === answers.value[step.text] ? ["fail", "✕ wrong"] : [""];
  };
  return (
    <p class="choices">
      {step.choices.map((text, i) => {
        const [tone, remark] = lookOf(text, i + 1);
        return (
          <button
            key={text}
            type="button"
            class={tone}
            disabled={!guide.canChoose(i + 1)}
            onClick={() => guide.choose(i + 1)}
          >
            <kbd>press {i + 1}</kbd> {text} {remark && <small>{remark}</small>}
          </button>
        );
      })}
    </p>
  );
}

export function Onward({ guide }: { guide: Guide }) {
  const following = guide.neighbour(1);
  const branches = guide.atEnd && guide.unseen;
  return (
    <span class="actions">
      {branches && following && (
        <button type="button" onClick={() => guide.open(following)}>
          Next lesson
        </button>
      )}
      <button type="button" disabled={guide.place.nth === 0 && !guide.neighbour(-1)} onClick={guide.back}>
        ← Back
      </button>
      <button type="button" class="primary" disabled={guide.atEnd && !branches && !following} onClick={guide.next}>
        {branches ? "Try the other choice" : "Next"} →
      </button>
    </span>
  );
}

export function Comparison({ rows }: { rows: NonNullable<Simulation["comparison"]> }) {
  return (
    <table class="comparison">
      <thead>
        <tr>
          <th>the same cut</th>
          <th>refuse</th>
          <th>islands</th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.what}>
            <td>{row.what}</td>
            <td>{row.refuse}</td>
            <td>{row.islands}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
