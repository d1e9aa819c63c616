// Verdicts and runs on the page, what a replay file holds, and a tab's connection to its server.
const assert = require("node:assert/strict");
const { spawn } = require("node:child_process");
const { once } = require("node:events");
const { readFileSync, rmSync, writeFileSync } = require("node:fs");
const { basename, join } = require("node:path");
const { test } = require("node:test");
const { pathToFileURL } = require("node:url");
const { classroom, makeHome, offline, program, stage } = require("./stage.cjs");

const SMALL = ["--topology", "small"];

const open = (page, name) => page.locator("nav").getByRole("link", { name }).click();
const tilesIn = (place) => place.locator(".tile :is(h2, p, dt, dd)").allTextContents();

function write(home, name, ...lines) {
  writeFileSync(join(home, name), lines.join("\n"));
  return join(home, name);
}

/** Calls `play` with the replay file of a simulated scenario, and with the folder of its run. */
async function withReplay(lines, play) {
  const { home, rehome } = makeHome();
  try {
    const run = join(home, "run");
    rehome("sim", "--scenario", write(home, "mine.yaml", ...lines), "--seeds", "1", "--report", run);
    await offline(pathToFileURL(rehome("report", run, "--replay").report).href, (tools) =>
      play({ ...tools, rehome, run }),
    );
  } finally {
    rmSync(home, { recursive: true });
  }
}

test("a run of the terminal gets a notice, then its name and the report's tiles, and stands above no other run", () =>
  stage([...SMALL, "--calls-per-second", "0"], async ({ page, home, env, rehome, sees }) => {
    const older = "20260101T000000Z-older";
    rehome("sim", "--scenario", "pg-side-fails", ...SMALL, "--seeds", "1", "--report", join(home, "runs", older));
    await open(page, "Runs");

    // The judge holds the run until the page has shown it, and then fails it.
    const file = write(
      home,
      "brief.yaml",
      "topology: small",
      "when: [{step: break, target: pgb}]",
      "then: [{step: heal}]",
      "finally: [{step: paired, within: 30s, text: paired}]",
    );
    const gate = join(home, "gate");
    const judge = `until [ -e '${gate}' ]; do sleep 0.1; done; exit 1`;
    const command = spawn(program, ["scenario", "run", file, "--here", "--judge", judge], { env, stdio: "ignore" });
    const ended = once(command, "exit");
    try {
      await sees(/^Running rehome scenario run .*brief.yaml --here/);
      await page.locator(".runs tr", { hasText: /^running brief/ }).waitFor();
      await sees("a cluster plays one at a time");
    } finally {
      writeFileSync(gate, "");
      await ended;
    }

    const notice = page.locator("output .notice");
    const verdict = JSON.parse(readFileSync(join(home, "runs/latest/verdict.json"), "utf8"));
    await notice.getByText("Verdict: fail.").waitFor();
    await notice.getByText(`rehome shrink ${basename(verdict.run)}`).waitFor();
    await notice.getByText(`brief on small ${basename(verdict.run)}`).waitFor();

    const report = await page.context().newPage();
    await report.goto(pathToFileURL(verdict.report).href);
    assert.equal(await report.locator(".tile").count(), 4);
    assert.deepEqual(await tilesIn(notice), await tilesIn(report));

    await page.bringToFront();
    await page.getByRole("link", { name: "pg-side-fails" }).click();
    await notice.waitFor({ state: "detached" });
    await open(page, "Verdict");
    await sees(`pg-side-fails on small ${older}`);
    await report.goto(pathToFileURL(join(home, "runs", older, "report.html")).href);
    assert.deepEqual(await tilesIn(page), await tilesIn(report));
  }));

test("Runs says to heal first, a link works in a new tab, and a tab follows a restart of the cluster", () =>
  stage([...SMALL, "--calls-per-second", "0"], async ({ page, url, rehome, sees, press }) => {
    const run = (disabled) => page.getByRole("button", { name: "Run", exact: true, disabled }).first();
    rehome("kill", "sub2", "--no-wait");
    await open(page, "Runs");
    await sees("Heal first: sub2 was killed");
    assert.equal(await run(false).count(), 0);
    const place = await run(true).boundingBox();
    await press("Heal");
    await run(false).waitFor();
    await page.locator("output .notice").waitFor({ state: "detached" });
    assert.deepEqual(await run(false).boundingBox(), place);

    await open(page, "Cluster");
    const tab = await page.context().newPage();
    await tab.goto(await page.getByRole("link", { name: "Runs" }).evaluate((link) => link.href));
    await tab.getByText("Recorded runs").waitFor();

    await tab.goto("about:blank");
    await tab.goto(url.replace(/token=.*/, `token=${"0".repeat(32)}`));
    await tab.getByText("needs the page's token").waitFor();
    await page.reload();
    await sees("60 on sub1");

    rehome("down", "--no-report");
    const again = rehome("up", ...SMALL, "--calls-per-second", "0", "--listen", new URL(url).port).page;
    await sees("The cluster was restarted");
    assert.doesNotMatch(await page.innerText("body"), /● Live|is down|no service \(/);

    await tab.goto("about:blank");
    await tab.goto(again);
    await sees("All servers are up");
    await sees("● Live");
  }));

test("a replay of minutes has the commits and the records at its first fault, where the counts of the outage add up", () =>
  withReplay(
    [
      "topology: small",
      "given: [{step: look_on, within: 20s, text: calls}]",
      "when: [{step: break, target: sub1}]",
      "then: [{step: look_on, within: 5s, text: down}, {step: heal}, {step: look_on, within: 200s, text: up}]",
    ],
    async ({ page, sees, press, rehome, run }) => {
      assert.ok(rehome("tcd", "--run", run, "--tail", "1000").rows.length > 400);
      await press("Next fault");
      await sees("60 without a server");
      const said = await page.innerText(".cluster");
      const numbers = (pattern) => said.match(pattern).slice(1).map(Number);
      const [phones, agents] = numbers(/(\d+) phones, (\d+) agents? and all callers have no service/);
      const [morePhones, moreAgents] = numbers(/(\d+) more phones and (\d+) more agents can only finish/);
      assert.deepEqual(numbers(/(\d+) without a server, (\d+) of them in a call/), [phones + morePhones, morePhones]);
      assert.equal(agents + moreAgents, 20);

      await page.getByLabel("Width of the time bar").selectOption("1 s");
      await open(page, "Replication");
      await sees("a dot at the mean");
      await open(page, "Calls");
      await page
        .locator(".ladder")
        .getByText(/writes a record/)
        .first()
        .waitFor();
      await open(page, "Verdict");
      await sees("mine on small run");
      assert.equal(await page.locator(".tile").count(), 4);
    },
  ));

test("the steps of an exercise keep their indentation, and no verdict shows a backtick", () =>
  withReplay(
    ["servers: 3", "when: [{step: add, target: S3}, {step: time_out, target: S2}]"],
    async ({ page, sees }) => {
      await open(page, "Verdict");
      await sees("Step by step");
      await page.locator(".story-part code", { hasText: "servers" }).waitFor();
      assert.doesNotMatch(await page.innerText("main"), /`/);

      const left = async (text) => (await page.locator(".story-part").getByText(text).first().boundingBox()).x;
      assert.ok((await left(/^left out/)) > (await left(/^add S3/)));
    },
  ));

test("Calls says that a site without a contact centre keeps no records", () =>
  classroom(["classroom"], async ({ page, sees }) => {
    await open(page, "Calls");
    await sees("This site keeps no call records");
  }));
