const assert = require("node:assert/strict");
const { readdirSync, rmSync } = require("node:fs");
const { join } = require("node:path");
const { test } = require("node:test");
const { pathToFileURL } = require("node:url");
const { classroom, makeHome, visit } = require("./stage.cjs");

const root = join(__dirname, "../..");
const STEPS_MAX = 200;

/** What a user does in the Raft view, with the mouse alone. */
function handsOf({ page, press }) {
  const exactly = () => page.getByRole("slider").getAttribute("aria-valuenow");

  /** Every action and every step moves the time on. */
  const moving = async (name) => {
    const before = await exactly();
    await press(name);
    await page.locator(`[role=slider][aria-busy=false]:not([aria-valuenow="${before}"])`).waitFor();
  };
  const stepUntil = async (stop, text) => {
    for (let i = 0; i < STEPS_MAX; i++) {
      await moving(`Next ${stop}`);
      const found = (await page.locator(".last-step").innerText()).match(text);
      if (found?.input.startsWith("Now")) return found;
    }
    throw new Error(`no step showed ${text}`);
  };
  const on = async (node, action) => {
    const circle = page.getByRole("button", { name: new RegExp(`^${node}: `) });
    if ((await circle.getAttribute("aria-pressed")) !== "true") await circle.click();
    await moving(action);
  };
  const drop = async (message) => {
    await page.locator(".in-flight").getByRole("button", { name: message }).first().click();
    await moving("Drop");
  };
  const withRole = async (role) => {
    const circles = page.getByRole("button", { name: new RegExp(`: ${role}, term`) });
    await circles.first().waitFor();
    return (await circles.evaluateAll((all) => all.map((one) => one.ariaLabel))).map((label) => label.split(":")[0]);
  };
  return { moving, stepUntil, on, drop, withRole };
}

/** Downloads the scenario, and checks that it plays to the digest of the page. */
async function saveAndReplay({ page, home, rehome }) {
  await page.getByRole("link", { name: "Verdict" }).first().click();
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByText("Download the scenario").click(),
  ]);
  const file = join(home, download.suggestedFilename());
  await download.saveAs(file);

  assert.equal(rehome("sim", "--scenario", file).digest, await page.locator(".digest").innerText());
}

test("clicks alone cause a split vote, and the saved file plays to the same digest", () =>
  classroom([], async (tools) => {
    const { stepUntil, on, withRole } = handsOf(tools);
    const [leader] = await withRole("leader");

    await on(leader, "Kill");
    await stepUntil("election", /asks \w+ for a pre-vote/);
    await on((await withRole("follower"))[0], "Time out");
    const [, term] = await stepUntil("event", /vote in term (\d+) - no: I voted for myself/);
    assert.equal((await withRole("candidate")).length, 2);
    const [, won] = await stepUntil("election", /has a majority, and leads term (\d+)/);
    assert.ok(Number(won) > Number(term), "the split term has no leader");

    await tools.page.getByLabel("Span of the diagram").selectOption("0");
    await tools.page.locator(".arrow.refusal").nth(1).waitFor({ state: "attached" });
    await saveAndReplay(tools);
  }));

test("clicks alone cause Figure 8, after a wrong turn that is wound back, and it plays to the same digest", () =>
  classroom([], async (tools) => {
    const { page, sees } = tools;
    const { moving, stepUntil, on, drop, withRole } = handsOf(tools);
    const [first] = await withRole("leader");
    const others = await withRole("follower");

    // The entry is committed if its copies arrive, so go back to the moment at which they were sent.
    await on(first, "Write");
    const [, index] = await stepUntil("event", /commits up to entry (\d+)/);
    while (!(await page.locator(".last-step").innerText()).includes(`${first} appends`)) await moving("Previous event");
    for (const other of others) await drop(`${first} to ${other}: entry ${index}`);
    await stepUntil("event", `${first} has entry ${index}`);
    await on(first, "Kill");

    const [, second] = await stepUntil("election", /(\w+) has a majority/);
    const third = others.find((name) => name !== second);
    await stepUntil("event", `${second} has entry ${index}`);
    await on(second, "Kill");

    await on(first, "Restart");
    await stepUntil("election", `${first} has a majority`);
    await stepUntil("event", `notes for ${third}: match ${index}`);
    await drop(`${first} to ${third}: entry`);
    assert.equal(await page.locator(".log td.conflict i.stored").count(), 3);
    await on(first, "Kill");

    await on(second, "Restart");
    await stepUntil("election", `${second} has a majority`);
    await stepUntil("event", `${third} drops 1 uncommitted entry from index ${index}`);
    await page.locator(".log del").waitFor();
    await page.locator(".log td.conflict").nth(["pub", "sub1", "sub2"].indexOf(first)).hover();
    await sees(/Entry \d+ of term \d+ at \w+, on its disk, not known to be committed: calls to 1012/);

    await saveAndReplay(tools);
  }));

test("a message is decoded, delayed and duplicated, and Play lets the time pass", () =>
  classroom([], async (tools) => {
    const { page, press, sees } = tools;
    const { moving } = handsOf(tools);
    const flying = page.locator(".in-flight").getByRole("button", { name: /: entry \d+/ });

    await moving("Register");
    await handsOf(tools).stepUntil("event", "appends entry");
    await sees("The phone has waited");
    await flying.first().click();
    await sees("prevLogIndex");
    await moving("Delay");
    await sees("AppendEntries, delayed");
    await moving("Duplicate");
    await flying.nth(2).waitFor();

    await page.getByLabel("Speed").selectOption("10");
    await press("Play");
    await sees("Registered, after");
    await sees(/^[5-9]\.\d+ s$|^\d\d+\.\d+ s$/);
  }));

test("every lesson leads to its end, and the judge names the entry that the planted bug loses", () =>
  classroom([], async ({ page, press, sees }) => {
    const lesson = page.locator(".lesson");
    await page.getByLabel("Lessons").selectOption("one-registration");

    // The lesson before the last has a part for each policy.
    for (let left = readdirSync(join(root, "deploy/lessons")).length + 1; left > 0; left--) {
      await sees(/, 1 of \d+\./);
      const steps = Number((await lesson.innerText()).match(/1 of (\d+)/)[1]);
      let questions = 0;

      for (let nth = 2; nth <= steps; nth++) {
        if (await lesson.locator(".choices").count()) {
          await lesson.locator(".choices button").first().click();
          await lesson.locator(".choices .pass").waitFor();
          questions++;
        }
        await press("Next");
        await page.evaluate(() =>
          [...document.querySelectorAll("button")].find((b) => b.textContent === "Skip")?.click(),
        );
        await sees(`, ${nth} of ${steps}.`);
      }

      assert.equal(questions, 1);
      if (left === 4) {
        await lesson.getByRole("link", { name: "Verdict" }).click();
        await sees(/^RAFT-3: .*entry \d+ of term \d+ \(calls to 1012 go to 1001\) is lost: pub committed it/);
      }
      if (left === 2) {
        const table = await lesson.locator(".comparison").innerText();
        assert.match(table, /calls refused for want of a quorum\s+[1-9]\d*\s+0/);
        assert.match(table, /because of a duplicate\s+0\s+[1-9]/);
      }
      if (left > 1) await press(left === 3 ? "Again under islands" : "Next lesson");
    }
  }));

test("after the recovery of the worst day the phones are served, and the long numbers of the new era fit", () =>
  classroom(["--scenario", "worst-day"], async ({ page, press, sees }) => {
    await page.getByLabel("Speed").selectOption("10");
    for (let nth = 2; nth <= 4; nth++) {
      await press("Play");
      await sees(`, ${nth} of 6.`);
    }
    await sees("serves the phones again");

    const labels = page.locator(".log tbody th small");
    assert.equal(await labels.evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).length), 0);
    const leader = page.getByRole("button", { name: /^sub2: leader/ });
    const widthOf = (part) =>
      leader
        .locator(part)
        .first()
        .evaluate((one) => one.getBBox().width);
    assert.ok((await widthOf(".term")) < 0.8 * (await widthOf("circle")));

    await page.keyboard.press("1");
    await sees(/^12 on sub2/, 5000);
  }));

test("a user who takes over from Figure 8 at (c) sees the entry committed, and sub1 lose", () =>
  classroom(["--scenario", "figure-8"], async (tools) => {
    const { page, press, sees } = tools;
    await page.getByLabel("Speed").selectOption("10");
    for (let nth = 2; nth <= 5; nth++) {
      await press("Play");
      await sees(`, ${nth} of 8.`);
    }
    await sees("Is entry 15 committed?");

    await press("Take over");
    await sees("You have taken over");
    const { stepUntil, on } = handsOf(tools);
    await stepUntil("event", "pub commits up to entry");
    await on("pub", "Kill");
    await on("sub1", "Restart");
    await stepUntil("election", "sub2 has a majority");
    await saveAndReplay(tools);
  }));

test("nine nodes fit 1280 by 720 without scrolling, and 400 pixels without scrolling sideways", () =>
  classroom([join(root, "tests/sites/nine.yaml")], async (tools) => {
    const { page, sees } = tools;
    const { on, stepUntil, withRole } = handsOf(tools);
    await on((await withRole("leader"))[0], "Kill");
    await stepUntil("election", "has a majority");

    const hidden = (selector) =>
      page.locator(selector).evaluateAll((all) => all.filter((one) => one.scrollHeight > one.clientHeight + 1).length);
    assert.equal(await page.locator(".log tbody tr").count(), 9);
    assert.equal(await hidden("html, .nodes, .logs, .space-time"), 0);

    await page.keyboard.press("1");
    await sees("one cell each");
    assert.equal(await hidden("html, .cluster section"), 0);

    await page.keyboard.press("2");
    await page.setViewportSize({ width: 400, height: 800 });
    await page.waitForFunction(() => document.querySelector(".log")?.getBoundingClientRect().right <= 400);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 400);
  }));

/** Opens a replay file with the network switched off, and fails if it asks for anything. */
const offline = (file, play) =>
  visit(
    pathToFileURL(file).href,
    async (tools) => {
      await play(tools);
      assert.deepEqual(await tools.page.evaluate(() => performance.getEntriesByType("resource").length), 0);
    },
    { offline: true },
  );

async function windThroughFigure8(tools) {
  const { page, press, sees } = tools;
  const { moving, stepUntil } = handsOf(tools);
  await sees("Figure 8, 1 of 8.");
  await moving("Next message");
  await stepUntil("election", "sub1 asks sub2 for a pre-vote");
  await page.locator(".in-flight button").first().click();
  await sees("lastLogIndex");
  await stepUntil("election", "sub1 has a majority");

  await page.getByLabel("Speed").selectOption("10");
  await press("Play");
  await sees("(b) sub1 has won");

  const bar = await page.getByRole("slider").boundingBox();
  await page.mouse.click(bar.x + bar.width / 2, bar.y + 10);
  await page.getByRole("link", { name: "Cluster" }).click();
  await sees("All servers are up");
  await press("End");
  await sees("Figure 8, 8 of 8.");
  await page.getByRole("link", { name: "Verdict" }).first().click();
  await sees(/^\d+ of \d+ checks passed/);
  await page.getByText("All checks").click();
  await sees("At most one leader per term");
}

test("the sample replay opens offline, and so does a new one of the same lesson", async () => {
  const { home, rehome } = makeHome();
  try {
    rehome("sim", "--scenario", "figure-8", "--report", join(home, "run"));
    await offline(rehome("report", join(home, "run"), "--replay").report, windThroughFigure8);
    await offline(join(root, "docs/figure-8.html"), windThroughFigure8);
  } finally {
    rmSync(home, { recursive: true });
  }
});

test("a replay of a contact centre shows its failover, its records and the story of a call", async () => {
  const { home, rehome } = makeHome();
  try {
    const run = join(home, "run");
    rehome("sim", "--scenario", "subscriber-fails", "--topology", "small", "--seeds", "1", "--report", run);
    await offline(rehome("report", run, "--replay").report, async ({ page, press, sees }) => {
      await sees("60 on sub1");
      await press("Replay the fault");
      await sees("pgb is now the active PG side");

      await press("End");
      await page.getByRole("link", { name: "Calls" }).click();
      await sees("0 lost");
      await page.locator("tr.worst a").first().click();
      await page.locator(".ladder .worst").waitFor();
    });
  } finally {
    rmSync(home, { recursive: true });
  }
});
