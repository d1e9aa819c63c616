const assert = require("node:assert/strict");
const { rmSync } = require("node:fs");
const { join } = require("node:path");
const { test } = require("node:test");
const { pathToFileURL } = require("node:url");
const { classroom, makeHome, offline } = require("./stage.cjs");
const { courseUrl } = require("./walk.cjs");

const root = join(__dirname, "../../..");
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

test("a user writes, and reads the old value at a server that is cut off, and the new one at another", () =>
  classroom([], async (tools) => {
    const { page } = tools;
    const { stepUntil, on, withRole } = handsOf(tools);
    const [leader] = await withRole("leader");
    const [cutOff, other] = await withRole("follower");
    const row = (tone, hasText) => page.locator(`.requests .${tone}`, { hasText }).waitFor();

    await on(leader, "Write");
    await stepUntil("event", `${leader} answers a write`);
    await on(cutOff, "Linearizable read");
    await stepUntil("event", `${cutOff} answers a linearizable read`);
    await on(cutOff, "Isolate");
    await on(leader, "Write");
    await stepUntil("event", `${leader} answers a write`);
    await on(cutOff, "Local read");
    await row("fail", `Read 1001 (local) at ${cutOff}: 21. Stale: it missed 22`);

    await on(other, "Linearizable read");
    await stepUntil("event", `${other} answers a linearizable read`);
    await row("pass", `Read 1001 (linearizable) at ${other}: 22`);
    await saveAndReplay(tools);
  }));

test("the messages of a read are seen and decoded, and cannot be dropped", () =>
  classroom(["lesson-index"], async (tools) => {
    const { page, sees } = tools;
    const { stepUntil, moving, on, withRole } = handsOf(tools);
    const [leader] = await withRole("leader");
    const [follower] = await withRole("follower");

    await on(leader, "Linearizable read");
    await page.locator(".in-flight").getByText(`${leader} to ${follower}: a request to confirm its lead`).click();
    await sees("Heartbeat round for a read, in flight");
    assert.equal(await page.getByRole("button", { name: "Drop" }).count(), 0);

    await stepUntil("event", `${leader} answers a linearizable read`);
    await moving("Next event");
    await sees("Heartbeat round for a read, received");
    await saveAndReplay(tools);
  }));

test("an exercise shows no phones, takes clicks, and is answered in Raft's words", () =>
  classroom([join(root, "tests/sim/exercises/deposed-leader.yaml")], async (tools) => {
    const { page, sees, press } = tools;
    const { stepUntil, on } = handsOf(tools);
    await sees("S3, term 3");
    assert.deepEqual(await page.locator("nav a").allTextContents(), ["Raft", "Runs", "Verdict", "Replication"]);
    assert.doesNotMatch(await page.innerText("body"), /phone/i);

    await press("End");
    await sees("Read 1001 (local) at S1: 21. Stale: it missed 22");
    await on("S3", "Write");
    await stepUntil("event", "S3 answers a write of 1001: 23");
    await on("S2", "Hang");
    await page.getByRole("button", { name: /^S2: hung/ }).waitFor();

    await saveAndReplay(tools);
    await page.locator(".story-part").getByText("S3 wins with 2 of 3 votes").waitFor();
    await page.locator(".story-part").getByText("write of 1001 = 23").waitFor();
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
    await sees(/Entry \d+ of term \d+ at \w+, on its disk, not known to be committed: calls to 1001/);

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

/** Goes on to a step of the lesson, with the key of a remote. */
async function goTo({ page }, nth) {
  for (;;) {
    const count = await page.locator(".stage[aria-busy=false] .count").innerText();
    if (count.startsWith(`step ${nth} `)) return;
    await page.keyboard.press("PageDown");
  }
}

const STILL = { reducedMotion: "reduce" };

test("a simulation offers the first lesson, leads on to the next, and plays the branch that is chosen", () =>
  classroom(
    [],
    async (tools) => {
      const { page, press, sees } = tools;
      await press("New to Raft? Start lesson 1");
      await goTo(tools, 7);
      await sees("With one server, a crash");
      await press("Next →");
      await sees("We try again");
      await goTo(tools, 4);
      await page.keyboard.press("2");
      await sees("one of three is no majority");

      await page.getByLabel("Lessons").selectOption("figure-8-bug");
      await sees("We play Figure 8 again");
      await goTo(tools, 9);
      await sees(/entry 5 of term 2 .* is lost: S1 committed it/);

      await page.getByLabel("Lessons").selectOption("split-brain/islands");
      await sees("The same rooms again");
      await goTo(tools, 6);
      const table = await page.locator(".comparison").innerText();
      assert.match(table, /calls refused for want of a quorum\s+[1-9]\d*\s+0/);
      assert.match(table, /because of a duplicate\s+0\s+[1-9]/);
    },
    STILL,
  ));

test("after the recovery of the worst day the phone is served, and the long numbers of the new era fit", () =>
  classroom(
    ["--scenario", "worst-day"],
    async (tools) => {
      const { page, sees } = tools;
      await goTo(tools, 5);
      await page.getByText("Show everything").click();
      await sees("each cell shows its term");

      const labels = page.locator(".log tbody th small");
      assert.equal(await labels.evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).length), 0);
      const leader = page.getByRole("button", { name: /^S3: leader/ });
      const widthOf = (part) =>
        leader
          .locator(part)
          .first()
          .evaluate((one) => one.getBBox().width);
      assert.ok((await widthOf(".term")) < 0.8 * (await widthOf("circle")));

      await page.keyboard.press("1");
      await sees(/^1 on S3/, 5000);
    },
    STILL,
  ));

test("a user who takes over from Figure 8 at (c) sees the entry committed, and S2 lose", () =>
  classroom(
    ["--scenario", "figure-8"],
    async (tools) => {
      const { page, press, sees } = tools;
      await goTo(tools, 5);
      await page.getByText("Show everything").click();
      await press("Take over");
      await sees("You have taken over");

      const { stepUntil, on } = handsOf(tools);
      await stepUntil("event", "S1 commits up to entry");
      await on("S1", "Kill");
      await on("S2", "Restart");
      await stepUntil("election", "S3 has a majority");
      await saveAndReplay(tools);
    },
    STILL,
  ));

test("as the guide says, an entry survives its leader if one copy arrives, and is overwritten if none does", () =>
  classroom(
    ["--scenario", "one-registration"],
    async (tools) => {
      const { page, press, sees } = tools;
      const { stepUntil, on, drop } = handsOf(tools);
      const lose = async (...followers) => {
        await goTo(tools, 6);
        await page.getByText("Show everything").click();
        await press("Take over");
        await sees("You have taken over");
        for (const name of followers) await drop(`S1 to ${name}: entry 5`);
        await on("S1", "Kill");
      };

      await lose("S2");
      await stepUntil("event", "no: my log is longer");
      await stepUntil("election", "S3 has a majority");
      await stepUntil("event", "S2 appends entry 5 of term 2");

      await press("Start the lesson again");
      await lose("S2", "S3");
      await stepUntil("election", "has a majority");
      await on("S1", "Restart");
      await page.getByLabel("Speed").selectOption("1");
      await press("Play");
      await sees("S1 drops 1 uncommitted entry from index 5");
    },
    STILL,
  ));

test("nine nodes fit 1280 by 720 without scrolling, and 400 pixels without scrolling sideways", () =>
  classroom([join(root, "tests/data/topologies/nine.yaml")], async (tools) => {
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

async function windThroughFigure8(tools) {
  const { page, press, sees } = tools;
  const { moving, stepUntil } = handsOf(tools);
  await page.getByText("Show everything").click();
  await sees("Figure 8, 1 of 10.");
  await moving("Next message");
  await stepUntil("election", "S2 asks S3 for a pre-vote");
  await page.locator(".in-flight button").first().click();
  await sees("lastLogIndex");
  await stepUntil("election", "S2 has a majority");

  await page.getByLabel("Speed").selectOption("10");
  await press("Play");
  await page.locator(".lesson > div:not(.coming)").getByText("(b) S2 won").waitFor();

  const bar = await page.getByRole("slider").boundingBox();
  await page.mouse.click(bar.x + bar.width / 6, bar.y + 10);
  await page.getByRole("link", { name: "Cluster" }).click();
  await sees("All servers are up");
  await press("End");
  await sees("Figure 8, 10 of 10.");
  await page.getByRole("link", { name: "Replication" }).click();
  await sees(/^S\d: at most [1-9]/);
  await sees("a dot at the mean");
  await page.getByRole("link", { name: "Verdict" }).first().click();
  await sees(/^\d+ of \d+ checks passed/);
  await page.getByText("All checks").click();
  await sees("At most one leader per term");
}

test("the course has the full views offline, and so has a replay of one lesson", async () => {
  const { home, rehome } = makeHome();
  try {
    rehome("sim", "--scenario", "figure-8", "--report", join(home, "run"));
    await offline(pathToFileURL(rehome("report", join(home, "run"), "--replay").report).href, windThroughFigure8);
    await offline(`${courseUrl}#run=figure-8`, windThroughFigure8);
  } finally {
    rmSync(home, { recursive: true });
  }
});

test("a replay of a contact centre shows its failover, its records and the story of a call", async () => {
  const { home, rehome } = makeHome();
  try {
    const run = join(home, "run");
    rehome("sim", "--scenario", "subscriber-fails", "--topology", "small", "--seeds", "1", "--report", run);
    await offline(pathToFileURL(rehome("report", run, "--replay").report).href, async ({ page, press, sees }) => {
      await sees("60 on sub1");
      await press("Replay the fault");
      await sees("pgb is now the active PG side");

      await press("End");
      await page.getByRole("link", { name: "Calls" }).click();
      await sees("0 lost");
      await page.locator("tr.worst a").first().click();
      await page.locator(".ladder .worst").getByLabel("sub1").waitFor();
      await page.locator(".ladder th span", { hasText: "sub2" }).waitFor();
    });
  } finally {
    rmSync(home, { recursive: true });
  }
});
