// The page layout: the views, the keyboard shortcuts, and warnings about the recording.
import { render } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { Notice } from "./Action";
import { get, reason, session, toType } from "./api";
import { Calls } from "./Calls";
import { Cluster, chosen } from "./Cluster";
import { Compare } from "./Compare";
import { Bar, Lessons } from "./lesson/Bar";
import { Contents } from "./lesson/Contents";
import { lessonKey, type Place, placeOf, toggleFullScreen } from "./lesson/guide";
import lessonStyle from "./lesson/lesson.css";
import { Stage } from "./lesson/Stage";
import { Prose } from "./Prose";
import { type Playback, usePlayback } from "./playback";
import { followPlaying } from "./playing";
import { Replication } from "./Replication";
import { dateOf, Runs } from "./Runs";
import { isPlain } from "./raft/extras";
import { chosen as chosenInRaft } from "./raft/nodes";
import { Raft } from "./raft/Raft";
import raftStyle from "./raft/raft.css";
import { holdsRun, isCourse, isReplay } from "./replay";
import { link, route, shareToken } from "./route";
import { ignoreStrayClicks } from "./steady";
import style from "./style.css";
import { TIME_KEYS, TimeBar } from "./TimeBar";
import type { Session } from "./types";
import { Judged } from "./Verdict";
import verdictStyle from "./verdict.css";
import { count, isRaftOnly } from "./words";

const VIEWS = {
  cluster: "Cluster",
  raft: "Raft",
  runs: "Runs",
  calls: "Calls",
  verdict: "Verdict",
  replication: "Replication",
};
const showHelp = () => document.querySelector("dialog")?.showModal();

function hasView(view: string, playback: Playback | null): boolean {
  if (view === "runs") return !isReplay;
  if (view === "verdict") return isReplay || !!playback?.simulated || !!playback?.recorded;
  if (isRaftOnly(playback?.site.value)) return view === "raft" || view === "replication";
  return playback !== null;
}

/** A run whose Raft messages were recorded is about Raft. */
function viewOf(playback: Playback | null): string {
  const { view } = route.value;
  if (!playback) return "runs";
  if (view && (view === "compare" || hasView(view, playback))) return view;
  return playback.simulated || playback.traced.value || isRaftOnly(playback.site.value) ? "raft" : "cluster";
}

/** A lesson has the screen to itself if it names its panels, until the user takes over. */
const hasStage = (place?: Place) => !!place?.lesson.steps.some((step) => step.show) && !place?.simulation?.actions;

function onContentsKey(e: KeyboardEvent) {
  if (e.key === "f") toggleFullScreen();
  if (["ArrowRight", "PageDown", " "].includes(e.key) && !document.querySelector("details[open]")) {
    e.preventDefault();
    document.querySelector<HTMLElement>(".contents .primary")?.click();
  }
}

function onKey(e: KeyboardEvent, playback: Playback | null, onStage: boolean) {
  // Beside the time bar, Space plays or pauses, although the button that was clicked last has the focus.
  const takesSpace = playback && !onStage ? "dialog, input" : "button, input, select, summary";
  const taken = (e.target as Element).closest(e.key === " " ? takesSpace : "select");
  const view = Object.keys(VIEWS)[Number(e.key) - 1];
  const action = TIME_KEYS[e.key]?.[2];
  if ((taken && e.key !== "Escape") || e.ctrlKey || e.metaKey || e.altKey) return;
  if (isCourse && !playback) return onContentsKey(e);

  const place = placeOf(playback);
  const inLesson = place && lessonKey(e.key, place, onStage);
  if (inLesson) {
    e.preventDefault();
    return inLesson();
  }
  if (e.key === "?") showHelp();
  if (onStage) return;

  if (view && hasView(view, playback)) location.hash = link({ view, run: route.value.run });
  if (e.key === "Escape") {
    chosen.value = "";
    chosenInRaft.value = {};
  }
  if (action && playback) {
    e.preventDefault();
    action(playback);
  }
}

const STAGE_KEYS = [
  ["→, Space, Page Down", "Next"],
  ["←, Page Up", "Back"],
  ["1, 2, 3", "choose"],
  ["f", "full screen"],
];

function Help({ onStage }: { onStage: boolean }) {
  const keys = onStage
    ? STAGE_KEYS
    : [
        ["Page Down, Page Up", "Next and Back in a lesson"],
        ["1 to 6", "the views; at a question of a lesson, its answers"],
        ["Tab, Enter", "choose a server or a button"],
        ["Esc", "close"],
        ...Object.values(TIME_KEYS),
      ];
  return (
    <dialog>
      <h2>
        Keys{" "}
        <button type="button" aria-label="Close the help" onClick={(e) => e.currentTarget.closest("dialog")?.close()}>
          ✕
        </button>
      </h2>
      <table>
        <tbody>
          {keys.map(([key, text]) => (
            <tr key={key}>
              <td>
                <b>{key}</b>
              </td>
              <td>{text}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </dialog>
  );
}

function Trouble({ playback }: { playback: Playback }) {
  const head = playback.head.value;
  const text =
    (playback.refusal.value && `This page gets no updates: ${playback.refusal.value}.`) ||
    playback.trouble.value ||
    (head?.stale && `The page is behind: ${head.stale}.`) ||
    (head?.events_missing && `The recording has a gap: ${count(head.events_missing, "event")} missing.`) ||
    (head?.faults_left_out && `There were too many faults at once; \`${toType("faults")}\` lists them all.`);
  return text ? (
    <p class="notice inconclusive" role="alert">
      <Prose text={text} />
    </p>
  ) : null;
}

function Shown({ playback, view }: { playback: Playback | null; view: string }) {
  const [site, frame] = [playback?.site.value, playback?.frame.value];
  const frameProps = playback && site && frame && { playback, site, frame };
  const { other } = route.value;
  const place = placeOf(playback);
  const runs = useMemo(
    () => (
      <Runs
        playback={playback}
        watch={() => {
          playback?.follow();
          location.hash = "";
        }}
      />
    ),
    [playback],
  );
  const View = { raft: Raft, calls: Calls, verdict: Judged, replication: Replication }[view] ?? Cluster;
  return (
    <>
      {place && !other && view !== "runs" && <Bar {...place} />}
      <main>
        {view === "runs"
          ? runs
          : frameProps && (other ? <Compare playback={playback} other={other} /> : <View {...frameProps} />)}
      </main>
      {frameProps && <TimeBar {...frameProps} view={view} />}
    </>
  );
}

function App() {
  const { run } = route.value;
  const playback = usePlayback(run, isReplay ? holdsRun(run) : !!(run ?? session.value?.cluster));
  const view = viewOf(playback);
  const name = playback?.site.value?.name;

  // The last picture of a lesson stays until the next run is loaded, so that a choice does not flash.
  const loading = !!playback && !(playback.site.value && playback.frame.value);
  const shown = useRef<Place | undefined>(undefined);
  if (!loading) shown.current = placeOf(playback);
  const place = shown.current;
  const onStage = hasStage(place) && !route.value.view;

  useLayoutEffect(() => {
    const subject = isCourse ? "Raft, step by step" : name;
    document.title = subject ? `${subject} · rehome` : "rehome";
    document.onkeydown = (e) => onKey(e, playback, onStage);
  }, [name, playback, onStage]);
  useLayoutEffect(() => {
    if (route.value.step && !loading) playback?.enter(route.value);
  }, [route.value]);

  if (isCourse && !playback) return <Contents />;
  if (isCourse && loading && !place) return <Trouble playback={playback} />;
  if (place && onStage)
    return (
      <>
        <Trouble playback={place.playback} />
        <Notice />
        <Stage place={place} loading={loading} />
        <Help onStage />
      </>
    );
  return (
    <>
      <header>
        <img src={document.querySelector<HTMLLinkElement>("link[rel=icon]")?.href} alt="" />
        <b>rehome</b>
        <nav hidden={isPlain(playback, view)}>
          {Object.entries(VIEWS).map(
            ([to, title]) =>
              hasView(to, playback) && (
                <a key={to} href={link({ view: to, run })} aria-current={to === view}>
                  {title}
                </a>
              ),
          )}
        </nav>
        <span class="where">
          {name && (
            <>
              site <b>{name}</b>
            </>
          )}
          {run && !isReplay && (dateOf(run) === run ? ", recorded " : `, recorded ${dateOf(run)} `)}
          {isReplay && ", a replay"}
          {playback?.simulated && ", simulated"}
          {run && session.value?.cluster && (
            <a href={link({})}>back to the {session.value.simulated ? "simulation" : "running cluster"}</a>
          )}
        </span>
        {isCourse && (
          <a class="button" href="#contents">
            Contents
          </a>
        )}
        {hasStage(place) && (
          <a class="button" href={link({ run })}>
            Show only the lesson
          </a>
        )}
        {playback?.drives && (
          <a class="button" href={link({ view: "verdict" })} title="Judge this run, and save it as a scenario">
            Save
          </a>
        )}
        {playback?.drives && <Lessons playback={playback} />}
        <button type="button" aria-label="Keys" onClick={showHelp}>
          ?
        </button>
      </header>
      {playback && <Trouble playback={playback} />}
      <Notice />
      <Shown key={run} playback={playback} view={view} />
      <Help onStage={false} />
    </>
  );
}

const sheet = new CSSStyleSheet();
sheet.replaceSync(style + verdictStyle + raftStyle + lessonStyle);
document.adoptedStyleSheets = [sheet];
ignoreStrayClicks();
get<Session>("session").then(
  (answer) => {
    session.value = answer;
    shareToken();
    render(<App />, document.body);
    if (answer.cluster && !answer.simulated) followPlaying(answer);
  },
  (error) =>
    render(
      <p class="notice fail" role="alert">
        <Prose text={`The page cannot be shown: ${reason(error)}.`} />
      </p>,
      document.body,
    ),
);
