// A lesson on a screen of its own: one text, and only the panels that its step names.
import { useLayoutEffect } from "preact/hooks";
import { get, useAnswer } from "../api";
import { LessonChecks } from "../Ending";
import { termColour, timeLeft } from "../raft/nodes";
import { Requests } from "../raft/Requests";
import { isCourse, isReplay } from "../replay";
import { link } from "../route";
import { save } from "../simulation";
import type { Verdict } from "../types";
import { Lessons } from "./Bar";
import { Choices, Comparison, Emphasised, Onward } from "./Caption";
import { Grid } from "./Grid";
import { type Place, toggleFullScreen, useGuide } from "./guide";
import { type Box, type Marks, marksOf, phoneOf, serversOf } from "./marks";
import { Scene } from "./Scene";

const LOOKS = {
  final: "filled: its server knows it is committed",
  open: "hollow: not known to be committed",
  saved: "only in the snapshot",
  gone: "the entry that was overwritten",
};

function Entry({ box: { look, label, term } }: { box: Box }) {
  return (
    <div
      class={`box ${look}`}
      style={{ "--term": term && termColour(term) }}
      title={look === "plain" ? undefined : LOOKS[look]}
    >
      <span>{label}</span>
      {term && <b>term {term}</b>}
    </div>
  );
}

function Shelves({ place, marks: { columns, rows } }: { place: Place; marks: Marks }) {
  return (
    <table class="shelves" style={{ "--columns": Math.max(columns.length, rows.length + 1, 5) }}>
      <thead>
        <tr>
          <th>entry</th>
          {columns.map((index) => (
            <th key={index}>{index === place.lesson.setup ? `1 to ${index}` : index}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ node, cells }) => (
          <tr key={node.name}>
            <th>
              log of <b>{node.name}</b>
            </th>
            {cells.map(({ box, gone, match }, i) => (
              <td key={columns[i]}>
                {box && <Entry box={box} />}
                {gone && <Entry box={gone} />}
                {match && "▲"}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Phones({ site, frame }: Place) {
  const servers = serversOf(frame);
  return (
    <div class="desks">
      {site.phones.map((range) => (
        <p key={range.number}>
          <b>phones: {range.group}</b>
          {servers.splice(0, range.count).map((server, i) => (
            <i key={i} class={server ? "neutral" : "fail"}>
              {server ?? "✕"}
            </i>
          ))}
        </p>
      ))}
    </div>
  );
}

function Legend({ place: { shows, frame }, marks }: { place: Place; marks: Marks }) {
  const cells = marks.rows.flatMap((row) => row.cells);
  const boxes = cells.flatMap((cell) => (shows("grid") ? [cell.box] : [cell.box, cell.gone]));
  const item = (shown: boolean, mark: string, text: string) =>
    shown && (
      <span key={text}>
        {mark && <i class={mark} />}
        {text}
      </span>
    );
  return (
    <p class="marks">
      {item(marks.wired, "cable", "cable between servers")}
      {item(shows("phone") && !!phoneOf(frame).node, "cable cord", "joins the phone to its server")}
      {item(marks.cuts.size > 0, "cable broken", "cut")}
      {item(marks.packets.length > 0, "letter", "message, with its direction")}
      {item(shows("timers") && marks.nodes.some((node) => timeLeft(node, frame.at_us)), "countdown", "timer")}
      {Object.entries(LOOKS).map(([look, text]) =>
        item(
          boxes.some((box) => box?.look === look),
          `box ${look}`,
          text,
        ),
      )}
      {item(
        boxes.some((box) => box?.term),
        "",
        "each term has its own colour",
      )}
      {item(shows("grid"), "", "the number in a box is its term")}
      {item(
        boxes.some((box) => box?.label === "note"),
        "",
        "note: records which servers run",
      )}
      {item(
        cells.some((cell) => cell.match),
        "",
        "▲ known to equal the leader's log up to here",
      )}
      {item(shows("phones") && /[.!]/.test(frame.phones), "", "✕ can make no new call")}
    </p>
  );
}

function Outcome({ playback }: Place) {
  const { value } = useAnswer("", async () => {
    if (isReplay) return get<Verdict>("verdict", { run: playback.run });
    return playback.drives ? save(playback) : undefined;
  });
  const lesson = value?.ending.lesson;
  return (
    <div class="outcome">
      {value && (
        <h2>
          All checks together: <span class={`pill ${value.verdict}`}>{value.verdict}</span>
        </h2>
      )}
      {lesson && <LessonChecks lesson={lesson} />}
    </div>
  );
}

const ENDING =
  "What did we see? A program has tested each statement below against a recording of these steps. That is a *check*, and *pass* means that it held.";

/** After a click, Space must go on, and not press the same button again. */
const release = (e: PointerEvent) => (e.target as HTMLElement).closest("button")?.blur();

export function Stage({ place, loading }: { place: Place; loading: boolean }) {
  const { playback, site, frame, lesson, simulation, step, nth, shows } = place;
  const guide = useGuide(place);
  const marks = marksOf(place);
  const shelves = shows("logs") && !shows("grid");
  // Only a file, or a simulation that the page may save, has a verdict.
  const ends = step.step === "claim" && (isReplay || playback.drives);
  useLayoutEffect(() => {
    playback.messagesSpan = site.election_timeout_us;
  });

  return (
    <div class="stage" aria-busy={loading || frame.at_us !== step.at_us} onPointerUp={release}>
      <div class="top">
        <h1>{guide.title}</h1>
        {isCourse && (
          <a class="button" href="#contents">
            Contents
          </a>
        )}
        {playback.drives && !loading && <Lessons playback={playback} />}
        <a class="button" href={link({ view: ends ? "verdict" : "raft", run: playback.run })}>
          Show everything
        </a>
        {document.fullscreenEnabled && (
          <button type="button" onClick={toggleFullScreen}>
            Full screen
          </button>
        )}
      </div>
      <div class="caption" aria-live="polite">
        <p>
          <Emphasised text={ends ? ENDING : step.text} />
        </p>
        <Choices guide={guide} />
      </div>
      {ends ? (
        <Outcome key={simulation?.scenario} {...place} />
      ) : (
        <div class="picture">
          {shows("grid") ? (
            <div>
              <Grid place={place} marks={marks} />
            </div>
          ) : (
            <Scene place={place} marks={marks} />
          )}
          {(shelves || shows("requests")) && (
            <div>
              {shelves && <Shelves place={place} marks={marks} />}
              {shows("requests") && <Requests frame={frame} />}
            </div>
          )}
          {shows("phones") && <Phones {...place} />}
          {shows("comparison") && simulation?.comparison && (
            <div>
              <Comparison rows={simulation.comparison} />
            </div>
          )}
        </div>
      )}
      {!ends && <Legend place={place} marks={marks} />}
      <div class="bottom">
        <span class="count">
          step {nth + 1} of {lesson.steps.length}
        </span>
        <Onward guide={guide} />
      </div>
    </div>
  );
}
