const assert = require("node:assert/strict");
const { readFileSync, rmSync } = require("node:fs");
const { join } = require("node:path");
const { test } = require("node:test");
const { pathToFileURL } = require("node:url");
const { makeHome, offline } = require("./stage.cjs");
const { courseUrl, stepAfter, walk } = require("./walk.cjs");

const PHONE = { width: 400, height: 800 };

/** Calls `play` with a file of the course that the command has just written. */
async function withNewCourse(play) {
  const { home, rehome } = makeHome();
  try {
    await play(rehome("report", "--lessons", "-o", join(home, "course.html")).report);
  } finally {
    rmSync(home, { recursive: true });
  }
}

/** In the page: what a step shows. */
function look() {
  const all = (selector) => [...document.querySelectorAll(selector)];
  const looks = (part) => ["final", "open", "saved", "gone"].filter((one) => all(`${part} .${one}`).length);
  return {
    tooWide: document.documentElement.scrollWidth > innerWidth,
    tooHigh: all("html, .picture, .outcome").some((one) => one.scrollHeight > one.clientHeight + 1),
    extras: all(".picture > div, .scene > :not(.machine), .marks *").length,
    names: all(".machine .name")
      .map((one) => one.textContent)
      .join(""),
    isGrid: all(".terms-grid").length > 0,
    cables: all(".scene .cable").length,
    servers: all(".machine").length,
    drawn: looks(".shelves"),
    explained: looks(".marks"),
    filledGhosts: all(".gone").filter((one) => getComputedStyle(one).backgroundColor !== "rgba(0, 0, 0, 0)").length,
    verdicts: all(".outcome .pill")
      .map((one) => one.textContent)
      .join(" "),
    outcome: all(".outcome")[0]?.textContent,
  };
}

function checkEnd(run, { verdicts, outcome }) {
  assert.match(verdicts, run === "figure-8-bug" ? /^fail pass pass pass pass fail fail$/ : /^pass( pass){1,6}$/, run);
  assert.equal(outcome.includes("intends this failure"), run === "figure-8-bug", run);
  assert.equal(outcome.includes("1 committed entry was given up"), run === "worst-day", run);
  assert.equal(outcome.includes("State Machine Safety"), run !== "one-server", run);
}

async function walkAll(page, runs) {
  const ended = [];
  await page.locator("article").first().waitFor();
  const links = new Set(await page.locator("li a").evaluateAll((all) => all.map((one) => one.hash)));

  for await (const step of walk(page)) {
    const seen = await page.evaluate(look);
    links.delete(step.hash);
    assert.ok(
      !seen.tooWide && (!seen.tooHigh || page.viewportSize().width === PHONE.width),
      `${step.hash} does not fit`,
    );
    assert.ok(step.nth > 1 || seen.extras === 0 || seen.isGrid, `${step.hash} shows more than the servers`);
    assert.match(seen.names, /^(S\d)*$/, step.hash);
    assert.deepEqual(seen.explained, seen.drawn, step.hash);
    if (step.nth > 1) assert.equal(seen.cables, (seen.servers ** 2 - seen.servers) / 2, step.hash);
    assert.equal(seen.filledGhosts, 0, step.hash);

    if (seen.outcome) {
      checkEnd(step.run, seen);
      ended.push(step.run);
    }
  }
  assert.deepEqual(ended, runs);
  assert.deepEqual([...links], []);
}

async function roam({ page, sees }) {
  await sees("What shall happen to entry 6?");
  await page.keyboard.press("2");
  await sees("(e) A majority holds entry 6");
  assert.equal((await stepAfter(page)).hash, "#run=figure-8/2&step=7");

  await page.keyboard.press("PageUp");
  await page.getByRole("button", { name: /Lose it/ }).press("Enter");
  await sees("(d) S1 has crashed");
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("1");
  await sees("✕ wrong");

  await page.keyboard.press("f");
  await page.waitForFunction(() => document.fullscreenElement);
  await page.goto(`${courseUrl}#run=figure-8&step=1`);
  await sees("step 1 of");
  await page.keyboard.press("ArrowLeft");
  await sees("Only the side with three");
  await page.goto(`${courseUrl}#run=no-such-lesson`);
  await sees("Start →");
}

test("the keyboard leads through every branch of the course: the supplied file on a projector, a new one on a phone", () =>
  withNewCourse(async (file) => {
    const runs = [...readFileSync(file, "utf8").matchAll(/id=index-0\/([^>]+)/g)].map((found) => found[1]);
    const play = ({ page }) => walkAll(page, runs);

    await offline(`${courseUrl}#run=figure-8&step=6`, roam);
    await offline(courseUrl, play, { reducedMotion: "reduce" });
    await offline(pathToFileURL(file).href, play, { reducedMotion: "reduce", viewport: PHONE });
  }));

test("the full view of a cut draws the links within each side, and each broken link once", () =>
  withNewCourse(async (file) => {
    await offline(`${pathToFileURL(file).href}#run=five-servers&step=5`, async ({ page }) => {
      await page.getByText("Show everything").click();
      await page.locator(".mesh.parted").waitFor();
      assert.equal(await page.locator(".mesh .intact").count(), 4);
      assert.equal(await page.locator(".mesh .severed").count(), 6);
    });
  }));

test("the lesson on reads marks the stale ones, and shows two leaders with their terms", () =>
  withNewCourse(async (file) => {
    await offline(`${pathToFileURL(file).href}#run=stale-read&step=3`, async ({ page, sees }) => {
      const rows = (tone) => page.locator(`.requests .${tone}`).allTextContents();
      await sees("step 3 of");
      await sees("Stale: it missed 21");
      assert.deepEqual(await rows("fail"), ["Read 1001 (local) at S2: no forward. Stale: it missed 21"]);
      assert.equal(await page.locator(".machine", { hasText: "term" }).count(), 0);

      await page.goto(`${pathToFileURL(file).href}#run=stale-read&step=7`);
      await sees("Stale: it missed 22");
      const leaders = await page.locator(".machine.is-leader").allTextContents();
      assert.deepEqual(leaders, ["S1leaderterm 2applied: 21", "S2leaderterm 3applied: 22"]);

      await page.keyboard.press("ArrowRight");
      await page.locator(".requests .inconclusive", { hasText: "refused" }).waitFor();
      assert.equal((await rows("fail")).length, 1);
    });
  }));

test("the lesson on reads keeps its released steps, and its second part shows a read that adds no entry", () =>
  withNewCourse(async (file) => {
    const url = (run, step) => `${pathToFileURL(file).href}#run=${run}&step=${step}`;
    await offline(url("stale-read", 5), async ({ page, sees }) => {
      await sees("step 5 of 9");
      await sees("The Raft paper has a way without an entry");

      for (const [step, letters] of [
        [2, ["read index?"]],
        [3, ["still leader?", "still leader?"]],
        [4, ["index 5"]],
        [5, []],
      ]) {
        await page.goto(url("stale-read-index", step));
        await page.locator(".stage[aria-busy=false]", { hasText: `(part 2)` }).getByText(`step ${step} of`).waitFor();
        assert.deepEqual(await page.locator(".scene .letter text").allTextContents(), letters);
        assert.equal(await page.locator(".shelves thead th").last().textContent(), "5");
      }
      await sees("Read 1001 (linearizable) at S2: 21, after 40 ms");
    });
  }));
