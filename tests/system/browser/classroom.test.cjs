const assert = require("node:assert/strict");
const { execFileSync } = require("node:child_process");
const { readFileSync, rmSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");
const { test } = require("node:test");
const { pathToFileURL } = require("node:url");
const { handsOf, saveAndReplay } = require("./hands.cjs");
const { classroom, makeHome, offline, program } = require("./stage.cjs");
const { courseUrl } = require("./walk.cjs");

const root = join(__dirname, "../../..");

test("clicks alone cause a split vote, and the saved file plays to the same digest", () =>
  classroom(["classroom"], async (tools) => {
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
  classroom(["classroom"], async (tools) => {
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
    await press("Votes");
    assert.deepEqual(await page.locator("nav a").allTextContents(), ["Raft", "Runs", "Verdict", "Replication"]);
    assert.doesNotMatch(await page.innerText("body"), /phone/i);

    await press("End");
    await sees("S3, term 3");
    await sees("Read 1001 (local) at S1: 21. Stale: it missed 22");
    await on("S3", "Write");
    await stepUntil("event", "S3 answers a write of 1001: 23");
    await on("S2", "Hang");
    await page.getByRole("button", { name: /^S2: hung/ }).waitFor();

    await saveAndReplay(tools);
    await page.locator(".story-part").getByText("S3 wins with 2 of 3 votes").waitFor();
    await page.locator(".story-part").getByText("write of 1001 = 23:").waitFor();
  }));

test("clicks alone cause Figure 8, after a wrong turn that is wound back, and it plays to the same digest", () =>
  classroom(["classroom"], async (tools) => {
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
  classroom(["classroom"], async (tools) => {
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

      page.once("dialog", (dialog) => dialog.accept());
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

test("a replay of a load charts its throughput and its waits above the time bar", async () => {
  const { home, rehome } = makeHome();
  try {
    const [file, run] = [join(home, "load.yaml"), join(home, "run")];
    writeFileSync(file, "servers: 3\nwrites: 5000\nfaults: [{at: 500ms, for: 500ms, fault: crash, target: leader}]\n");
    rehome("scenario", "run", file, "--backend", "sim", "--report", run);
    await offline(pathToFileURL(rehome("report", run, "--replay").report).href, async ({ page, sees }) => {
      await page.getByRole("link", { name: "Replication" }).click();
      await sees("Wait for a write");
      const rate = page.getByRole("img", { name: "Throughput of writes over time" });
      assert.ok((await rate.locator("path[fill=none]").getAttribute("d")).split("L").length > 10);

      const [charts, bar] = [page.locator(".replication"), page.getByRole("button", { name: "End" })];
      const box = await charts.boundingBox();
      assert.ok(box.y + box.height <= (await bar.boundingBox()).y);
    });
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

const LONGEST = `
raft_batch: 1
logs:
  - {node: S1, terms: [1, 1, 2]}
  - {node: S2, terms: [1, 3]}
  - {node: S3, terms: [1, 3]}
when:
  - {step: time_out, target: S1}
`;

/** The words that open the guide's exercise. */
function longest(home) {
  writeFileSync(join(home, "longest.yaml"), LONGEST);
  return [join(home, "longest.yaml")];
}

test("a vote request names its last term, logs agree only up to an entry, and an open election is not lost", () =>
  classroom(longest, async (tools) => {
    const { page, sees } = tools;
    const { moving, stepUntil, on, withRole } = handsOf(tools);
    await tools.press("Votes");
    await tools.press("End");
    await sees("S1 asks S2 for a vote in term 4; its log ends at 3, an entry of term 2");
    assert.doesNotMatch(await page.locator(".news").innerText(), /probes|pipelines/);
    const [leader] = await withRole("leader");
    while (!(await page.locator(".last-step").innerText()).includes("pipelines entries to S1")) {
      await moving("Previous event");
    }
    await sees("pipelines entries to S1: the logs agree up to entry 1");

    await tools.press("End");
    await on(leader, "Kill");
    await stepUntil("election", "asks");
    await page.getByRole("link", { name: "Verdict" }).first().click();
    await sees(/S\d still stands with 1 of 3 votes/);
  }));

test("a Time out at the very start reaches the other servers", () =>
  classroom(longest, async (tools) => {
    const { page, sees } = tools;
    const { stepUntil, on } = handsOf(tools);
    await tools.press("Votes");
    const bar = await page.getByRole("slider").boundingBox();
    await page.mouse.move(bar.x + bar.width / 2, bar.y + 10);
    await page.mouse.down();
    await page.mouse.move(0, bar.y + 10, { steps: 5 });
    await page.mouse.up();
    await sees("0.0000 s");

    await on("S3", "Time out");
    await page.locator(".in-flight").getByText("S3 to S1").waitFor();
    await stepUntil("election", "S3 has a majority, and leads term 4");
    await saveAndReplay(tools);
  }));

test("the verdict tells the outage of a phone that was registering when its server died", () =>
  classroom(
    ["--scenario", "one-registration"],
    async (tools) => {
      const { page, press, sees } = tools;
      const { stepUntil, on, drop } = handsOf(tools);
      await goTo(tools, 6);
      await page.getByText("Show everything").click();
      await press("Take over");
      await sees("You have taken over");
      for (const name of ["S2", "S3"]) await drop(`S1 to ${name}: entry 5`);
      await on("S1", "Kill");
      await stepUntil("event", "commits up to entry 6");
      await page.getByLabel("Speed").selectOption("1");
      await press("Play");
      await sees("Registered, after");

      await page.getByRole("link", { name: "Verdict" }).first().click();
      await page.getByText("Summary in words").click();
      await sees(/1 phone was out of service for \d+ ms/);
    },
    STILL,
  ));

test("clicks alone give two leaders, Esc closes the panel, and a list that is cut says so", () =>
  classroom(["five-nodes"], async (tools) => {
    const { page, sees } = tools;
    const { stepUntil, on, withRole } = handsOf(tools);
    const [leader] = await withRole("leader");

    await on(leader, "Cut");
    await on(leader, "Hang");
    await stepUntil("election", "has a majority");
    await on(leader, "Restart");
    assert.equal((await withRole("leader")).length, 2);
    await page.keyboard.press("Escape");
    await sees("Click a node to kill it");

    await sees(/vote in term \d - yes/);
    for (let i = 0; i < 12; i++) await on(leader, i % 2 ? "Restart" : "Kill");
    await sees("These are the last 48 lines");
    await page.getByText("These are the last 48 lines").scrollIntoViewIfNeeded();
  }));

test("unsaved actions are discarded only after a question, and a reload keeps the step of a lesson", () =>
  classroom(
    ["classroom"],
    async (tools) => {
      const { page, press, sees } = tools;
      const { on, withRole } = handsOf(tools);
      const [leader] = await withRole("leader");
      await on(leader, "Kill");

      const asked = [];
      page.on("dialog", (dialog) => asked.push(dialog.message()) && dialog.dismiss());
      await press("New to Raft? Start lesson 1");
      await page.getByLabel("Lessons").selectOption("-");
      await on(leader, "Restart");
      assert.equal(asked.length, 2);

      await saveAndReplay(tools);
      await page.getByLabel("Lessons").selectOption("stale-read");
      await goTo(tools, 7);
      assert.equal(asked.length, 2);

      await page.reload();
      await sees("step 7 of");
      await sees("applied: 22");
      const rivals = await page.locator(".shelves .box", { hasText: "empty" }).allInnerTexts();
      assert.ok(
        ["term 2", "term 3"].every((term) => rivals.some((text) => text.includes(term))),
        `${rivals}`,
      );
    },
    STILL,
  ));

test("a server that is only slow is not called shut down, and an ended simulation gets advice that applies", () =>
  classroom(["classroom"], async ({ page, sees, server }) => {
    await page.getByRole("link", { name: "Cluster" }).click();
    await sees("All servers are up");

    server.kill("SIGSTOP");
    await sees("is slow to answer");
    assert.doesNotMatch(await page.innerText("body"), /shut down|has ended/);
    server.kill("SIGCONT");
    await sees("All servers are up");

    server.kill();
    await sees("If rehome open --sim has ended");
    assert.doesNotMatch(await page.innerText("body"), /rehome down|rehome start/);
  }));

test("a record has all digits of its checksum, and stays while time is wound back or the view is left", async () => {
  const { home, rehome, env } = makeHome();
  try {
    const run = join(home, "run");
    rehome("sim", "--scenario", "subscriber-fails", "--topology", "small", "--seeds", "1", "--report", run);
    const records = execFileSync(program, ["tcd", "--run", run, "--tail", "1000", "--json"], { env, encoding: "utf8" });
    const file = pathToFileURL(rehome("report", run, "--replay").report).href;

    const play = async ({ page, press }) => {
      const cell = (name) => page.locator(".record tr", { has: page.getByText(name, { exact: true }) }).locator("td");
      await press("End");
      await page.getByRole("link", { name: "Calls" }).click();
      await page.locator(".rows a").nth(5).click();
      await page.locator(".rows tbody tr:nth-child(6)[aria-current=true]").waitFor();
      assert.ok((await page.locator(".one-call").boundingBox()).y < 400, "a tap leads to the call");
      const sum = await cell("RowChecksum").nth(1).innerText();
      assert.match(records, new RegExp(`"RowChecksum": ?${sum}\\b`));

      const newest = await page.locator(".rows a").first().innerText();
      await page.getByTitle("Wind to this step").first().click();
      await page.locator(".rows a", { hasText: newest }).first().waitFor({ state: "detached" });
      assert.equal(await cell("RowChecksum").nth(1).innerText(), sum);

      await page.getByRole("link", { name: "Cluster" }).click();
      await page.getByRole("link", { name: "Calls" }).click();
      assert.equal(await cell("RowChecksum").nth(1).innerText(), sum);
    };
    await offline(file, play, { viewport: { width: 390, height: 800 } });
  } finally {
    rmSync(home, { recursive: true });
  }
});

test("two runs with two faults each are compared by the times of the fault that is shown", () =>
  classroom(["classroom"], async ({ page, home, rehome, sees }) => {
    const faults = [
      { at: "0s", for: "2s", fault: "crash", target: "sub1" },
      { at: "8s", for: "2s", fault: "hang", target: "pg:active" },
    ];
    writeFileSync(join(home, "mine.yaml"), JSON.stringify({ name: "mine", title: "Two", topology: "small", faults }));
    const play = (seed) => rehome("scenario", "run", join(home, "mine.yaml"), "--backend", "sim", "--seed", seed);
    const [verdict] = [play("1"), play("2")];
    const [own, worst] = [verdict.faults[0].timings.detect_ms, verdict.timings.detect_ms];
    assert.ok(own < worst);

    await page.getByRole("link", { name: "Runs" }).click();
    for (const nth of [0, 1]) await page.getByRole("checkbox").nth(nth).check();
    await page.getByRole("link", { name: "Compare these two" }).click();
    await sees("after the first fault");
    await sees(`noticed ${own} ms`);

    const sides = rehome("report", verdict.run, "--against", verdict.run, "-o", join(home, "both.html"));
    assert.match(readFileSync(sides.report, "utf8"), /each time is the worst over its faults/);
  }));
