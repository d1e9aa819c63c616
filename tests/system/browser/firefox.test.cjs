// The course and the live page in Firefox. The other files test the details, in Chromium.
const assert = require("node:assert/strict");
const { rmSync } = require("node:fs");
const { join } = require("node:path");
const { test } = require("node:test");
const { pathToFileURL } = require("node:url");
const { visit } = require("./firefox.cjs");
const { classroom, makeHome, stage } = require("./stage.cjs");
const { settled } = require("./walk.cjs");

const LESSONS_WALKED = 2;

const fitsWidth = (page) => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth);
const countOf = (page, selector) => page.$$eval(selector, (all) => all.length);

async function inNewCourse(play) {
  const { home, rehome } = makeHome();
  try {
    await visit(pathToFileURL(rehome("report", "--lessons", "-o", join(home, "course.html")).report).href, play);
  } finally {
    rmSync(home, { recursive: true });
  }
}

test("in Firefox, the keyboard leads through the first lessons, and each ends with its checks", () =>
  inNewCourse(async ({ page, url, sees }) => {
    assert.match(await page.evaluate(() => navigator.userAgent), /Firefox/);
    await sees("Start →");

    const ended = new Set();
    for (let step; !(step?.lesson > LESSONS_WALKED);) {
      if (step?.isQuiz) {
        await page.keyboard.press("PageDown");
        await sees("✓ right");
      }
      await page.keyboard.press("ArrowRight");
      step = await (await page.waitForFunction(settled, {}, step?.hash)).jsonValue();

      assert.ok(await fitsWidth(page), step.hash);
      if (await countOf(page, ".outcome .pill.pass")) ended.add(step.lesson);
      else assert.ok(await page.$eval(".machine", (one) => one.getBoundingClientRect().width > 50), step.hash);
    }
    assert.equal(ended.size, LESSONS_WALKED);

    await page.setViewport({ width: 390, height: 800 });
    await page.goto(`${url}#run=figure-8&step=6`);
    await sees("What shall happen to entry 6?");
    assert.ok(await fitsWidth(page));
  }));

test("in Firefox, the live page follows a kill by a click, winds back, and shows each view", () =>
  stage(
    ["--topology", "small"],
    async ({ page, rehome, sees, press }) => {
      await sees("60 on sub1");
      await press("sub1");
      await press("Kill");
      await sees("sub2 has taken over");
      assert.equal(rehome("faults").faults[0].target, "sub1");

      await press("Previous fault");
      await sees("60 without a server");
      await page.keyboard.press("l");
      await sees("sub2 has taken over");

      for (const [view, text] of Object.entries({
        Raft: "known to be committed",
        Runs: "Heal first: sub1 was killed",
        Calls: "0 lost",
        Replication: "a dot at the mean",
      })) {
        await press(view);
        await sees(text);
        assert.ok(await fitsWidth(page), view);
      }
    },
    { visit },
  ));

test("in Firefox, a simulation is judged and saved", () =>
  classroom(
    ["small", "--scenario", "subscriber-fails"],
    async ({ page, sees, press }) => {
      await press("Verdict");
      await sees("Download the scenario");
      assert.equal(await countOf(page, ".tile"), 4);
    },
    { visit },
  ));
