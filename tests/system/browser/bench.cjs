// node tests/system/browser/bench.cjs [live] [classroom] [course]: the figures of the page in docs/development/performance.md. `live` needs 2 GB of disk.
const { execFileSync } = require("node:child_process");
const { mkdirSync, readFileSync } = require("node:fs");
const { classroom, stage, visit } = require("./stage.cjs");
const { courseUrl, walk } = require("./walk.cjs");

const HOUR = 3600e6;
const TEN_MINUTES = 600e6;
const SECONDS = 20;

async function spread(what, rounds, measure) {
  const all = [];
  for (let i = 0; i < rounds; i++) all.push(await measure(i));
  all.sort((a, b) => a - b);
  console.log(`${what}: median ${Math.round(all[rounds >> 1])} ms, worst of ${rounds} ${Math.round(all.at(-1))} ms`);
}

/** In the page: notes the time of the frame after the one in which each text first shows. */
function watchTexts() {
  window.seen = {};
  const asked = new Set();
  new MutationObserver(() => {
    for (const text of document
      .querySelector("main, .contents, .stage")
      ?.textContent.match(/note\.n=\d+x|one cell each|The worst day|log of S3/g) ?? []) {
      if (!asked.has(text))
        requestAnimationFrame(() => {
          window.seen[text] = Date.now();
        });
      asked.add(text);
    }
  }).observe(document, { subtree: true, childList: true, characterData: true });
}

/** The time from the request for `url` until `text` is on the screen. The page must run watchTexts. */
async function paintTime(page, url, text) {
  await page.goto("about:blank");
  await page.goto(url);
  const shown = await page.waitForFunction((text) => window.seen[text], text, { polling: 200 });
  return (await shown.jsonValue()) - (await page.evaluate(() => performance.timeOrigin));
}

/** In the page: the time from the next press of the mouse until another moment is on the screen. */
function momentTime() {
  const moment = () => [".moment b", ".last-step"].map((part) => document.querySelector(part)?.textContent).join();
  const before = moment();
  let began;
  const note = (e) => {
    began = e.timeStamp;
  };
  addEventListener("pointerdown", note, { once: true, capture: true });

  return new Promise((resolve) => {
    const watcher = new MutationObserver(() => {
      if (moment() === before) return;
      watcher.disconnect();
      requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - began)));
    });
    watcher.observe(document.body, { subtree: true, childList: true, characterData: true });
  });
}

async function measureClassroom({ page, url, sees, press }) {
  const order = async (path, body) => {
    const headers = { authorization: `Bearer ${url.split("token=")[1]}` };
    const answer = await fetch(new URL(`api/v1/sim/${path}`, url), {
      method: "POST",
      headers,
      body: JSON.stringify(body),
    });
    if (!answer.ok) throw new Error(await answer.text());
    return (await answer.json()).frame;
  };
  await sees("each cell shows its term");
  await spread("a step to the next event", 30, async () => {
    const shown = page.evaluate(momentTime);
    await press("Next event");
    return shown;
  });

  const runUntil = async (until_us) => {
    for (let at = 0; at < until_us;) at = (await order("run", { until_us })).at_us;
  };
  const actAt = async (after_us) => {
    await runUntil(TEN_MINUTES + 10e6);
    const began = performance.now();
    await order("act", { after_us, action: { step: "register" } });
    return performance.now() - began;
  };
  await spread("going on differently from ten minutes ago", 5, () => actAt(10e6));
  await spread("going on differently from a second ago, after ten minutes", 5, () => actAt(TEN_MINUTES + 9e6));

  const bar = page.getByRole("slider");
  const { width } = await bar.boundingBox();
  await spread("showing a moment up to ten minutes ago", 10, async (i) => {
    const shown = page.evaluate(momentTime);
    await bar.click({ position: { x: (width * (i + 0.5)) / 10, y: 20 } });
    return shown;
  });
}

/** In the page: notes the time from each key until the step that it leads to is painted. */
function watchSteps() {
  window.took = [];
  let began;
  addEventListener(
    "keydown",
    (e) => {
      began = e.timeStamp;
    },
    true,
  );
  new MutationObserver(() => {
    if (!began || !document.querySelector(".stage[aria-busy=false]") || document.querySelector(".outcome:empty"))
      return;

    const from = began;
    began = undefined;
    requestAnimationFrame(() => setTimeout(() => window.took.push(performance.now() - from)));
  }).observe(document.body, { subtree: true, childList: true, characterData: true, attributes: true });
}

async function measureCourse({ page }) {
  await page.evaluate(watchSteps);
  for await (const _ of walk(page));
  const took = await page.evaluate(() => window.took);
  await spread("a step of the course, without its animation", took.length, (i) => took[i]);

  await page.addInitScript(watchTexts);
  await spread("first paint of the course", 5, () => paintTime(page, courseUrl, "The worst day"));
  await spread("first paint of a link to a step", 5, () =>
    paintTime(page, `${courseUrl}#run=figure-8&step=6`, "log of S3"),
  );
}

async function measureLive({ page, url, home, rehome }) {
  const headers = { connection: "close", authorization: `Bearer ${url.split("token=")[1]}` };
  const api = async (path) => (await fetch(new URL(`api/v1/${path}`, url), { headers })).json();
  const seen = async (text) =>
    (await page.waitForFunction((text) => window.seen[text], text, { polling: 200 })).jsonValue();
  const recorder = `${home}/clusters/default/proc/recorder`;
  const proc = (file) => readFileSync(`/proc/${parseInt(readFileSync(`${recorder}/pid`, "utf8"), 10)}/${file}`, "utf8");
  const ticks = () =>
    proc("stat")
      .split(" ")
      .slice(13, 15)
      .reduce((a, b) => +a + +b);
  const sql = (file, text) => execFileSync("sqlite3", [file, text]);
  await page.addInitScript(watchTexts);
  const firstPaint = () => paintTime(page, url, "one cell each");
  await spread("first paint of the whole view", 5, firstPaint);
  await spread("an event on the screen", 30, async (i) => {
    rehome("config", "set", `note.n=${i}x`);
    const shown = await seen(`note.n=${i}x`);
    const frame = await api("frame");
    return shown - (frame.news.find((item) => item.text.endsWith(`=${i}x`)).at_us - frame.at_us + frame.wall_us) / 1000;
  });
  const [before, used] = [await api("frame"), ticks()];
  await page.waitForTimeout(SECONDS * 1000);
  const after = await api("frame");
  console.log(
    `${Math.round((after.events - before.events) / SECONDS)} events a second; the recorder takes ${(ticks() - used) / SECONDS} % of a core`,
  );
  rehome("traffic", "off");
  await spread("first paint without calls", 5, firstPaint);

  // An hour of such events is made by repeating those seconds.
  await page.goto("about:blank");
  mkdirSync(`${home}/runs/1-hour`, { recursive: true });
  sql(`${recorder}/run.db`, `VACUUM INTO '${home}/runs/1-hour/run.db'`);
  sql(
    `${home}/runs/1-hour/run.db`,
    `PRAGMA journal_mode = OFF; CREATE TEMP TABLE part AS SELECT * FROM event WHERE at_us > ${after.at_us - SECONDS * 1e6} AND at_us <= ${after.at_us};
    INSERT INTO event SELECT NULL, at_us + shift.value, wall_us + shift.value, hlc, process, incarnation, seq, kind, peer, device, call, epoch, reason, part.value, value2, text,
    net, amount, jitter_us, loss_ppm, rate_kbit
    FROM generate_series(${SECONDS * 1e6}, ${HOUR}, ${SECONDS * 1e6}) AS shift CROSS JOIN part`,
  );
  const began = Date.now();
  let end = await api("frame?run=1-hour");
  for (; end.read_us < end.end_us; end = await api("frame?run=1-hour")) await page.waitForTimeout(200);
  console.log(
    `${end.events} events are read in ${Math.round((Date.now() - began) / 1000)} s; the recorder has ${proc("status").match(/VmHWM:\s*(\d+)/)[1] >> 10} MiB`,
  );
  await spread("winding back, up to an hour", 30, async (i) => {
    const asked = performance.now();
    await api(`frame?run=1-hour&at_us=${end.end_us - (HOUR * (i + 1)) / 30}`);
    return performance.now() - asked;
  });
}

(async () => {
  const wanted = (part) => process.argv.length === 2 || process.argv.includes(part);
  if (wanted("classroom")) await classroom(["classroom"], measureClassroom);
  if (wanted("course")) await visit(courseUrl, measureCourse, { reducedMotion: "reduce" });
  if (wanted("live")) await stage(["--phones", "10000", "--agents", "1000", "--calls-per-second", "190"], measureLive);
})();
