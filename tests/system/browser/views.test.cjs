const assert = require("node:assert/strict");
const { execFileSync, spawn } = require("node:child_process");
const { once } = require("node:events");
const { readFileSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");
const { test } = require("node:test");
const { pathToFileURL } = require("node:url");
const { openMore } = require("./hands.cjs");
const { program, stage } = require("./stage.cjs");

const SMALL = ["--topology", "small"];

test("the keyboard reaches every view: an election, a lagging follower, a call and its record", () =>
  stage(
    SMALL,
    async ({ page, rehome, sees, press }) => {
      rehome("impact", "--quick", "--profile", "lab");
      await page.getByRole("button", { name: /^icma:/ }).press("Enter");
      await sees("The loss of icma stops all routing");
      await press("Copy as command: rehome kill icma --how hang");
      await sees("Copied");
      assert.equal(await page.evaluate(() => navigator.clipboard.readText()), "rehome kill icma --how hang");
      await page.keyboard.press("2");
      rehome("kill", "leader");
      await sees(/vote in term [3-9] - yes/);
      await page.locator(".log tr", { hasText: "down" }).locator(".differs .absent").waitFor({ state: "attached" });
      await page.keyboard.press("4");
      await sees("0 lost");
      while (!(await page.locator(".rows").count())) {
        await Promise.all([page.waitForResponse((r) => r.request().postData()?.includes("--check")), press("Refresh")]);
      }
      await page
        .locator(".ladder")
        .getByText(/writes a record/)
        .first()
        .waitFor();
      await sees("seconds of talking");
      assert.equal(await page.locator(".record .soft:empty").count(), 0);
      await page.keyboard.press("?");
      await sees("replay the last fault slowly");
    },
    { permissions: ["clipboard-read", "clipboard-write"] },
  ));

test("the Raft view draws only entries that exist, and Start is disabled while all processes run", () =>
  stage([...SMALL, "--calls-per-second", "0"], async ({ page, rehome, sees, press }) => {
    const start = (disabled) => page.getByRole("button", { name: "Start", exact: true, disabled });
    await sees("60 on sub1");
    await page.keyboard.press("2");
    await sees("known to be committed");
    const leader = page.locator(".log tr", { hasText: "leader" });
    await leader.locator(".committed").first().waitFor();
    const { commit } = rehome("status").nodes.find((node) => node.raft.state === "leader").raft;
    await leader.getByText(`commit ${commit}, last ${commit}`).waitFor();
    assert.ok(commit < 14);
    assert.equal(await leader.locator("i:not(.absent)").count(), commit);

    await page.keyboard.press("1");
    await press(/^sub2:/);
    await start(true).waitFor();
    for (const how of [
      ["--service", "ctimanager"],
      ["--how", "hang"],
      ["--how", "crash"],
    ]) {
      rehome("kill", "sub2", ...how, "--no-wait");
      await start(false).waitFor();
      rehome("start", "sub2");
      await start(true).waitFor();
    }
  }));

test("on real processes the Raft view writes, times out, takes a snapshot and adds a member", () =>
  stage(["--topology", "classroom"], async ({ page, rehome, sees, press, strike }) => {
    await page.getByRole("link", { name: "Raft" }).click();
    page.on("dialog", (dialog) => dialog.accept());
    await press(/: follower, term/);
    await openMore(page);
    assert.ok(await page.getByRole("button", { name: "Isolate", exact: true }).isDisabled());
    await press("Time out");
    await sees("no: I hear a leader");
    await press("Write");
    await page.locator('.log td[title$="calls to 1001 go to 21"]').nth(2).waitFor();
    await press("Register");
    await sees("Phone 1001 asks sub1");
    await sees("Registered, after");
    await press("Snapshot");
    await page.locator(".log .compacted").first().waitFor();
    await strike("sub3", "Add");
    await page.getByRole("button", { name: /^sub3: follower/ }).waitFor();
    assert.equal(rehome("raft").nodes[3].member, "voter");
  }));

test("on real processes clicks alone give a stale and a refused read", { skip: process.getuid() !== 0 }, () =>
  stage(["--topology", "classroom", "--backend", "netns"], async ({ page, rehome, press, strike }) => {
    const row = (tone, hasText) => page.locator(`.requests .${tone}`, { hasText }).waitFor();
    if (rehome("raft").nodes[1].state !== "leader") rehome("raft", "transfer", "sub1");
    await page.getByRole("link", { name: "Raft" }).click();
    page.on("dialog", (dialog) => dialog.accept());

    await strike("sub1", "Write");
    await row("pass", "Write 21 for 1001 at sub1: acknowledged");
    await strike("pub", "Linearizable read");
    await row("pass", "Read 1001 (linearizable) at pub: 21");
    await openMore(page);
    await press("Cut");
    await page.getByRole("button", { name: /^pub: unreachable/ }).waitFor();
    await strike("sub1", "Write");
    await row("pass", "Write 22 for 1001 at sub1: acknowledged");

    await strike("pub", "Local read");
    await row("fail", "Read 1001 (local) at pub: 21. Stale: it missed 22");
    await press("Linearizable read");
    await row("inconclusive", "Read 1001 (linearizable) at pub: refused");
  }),
);

test("with two controller sides a record links to its call, and its disposition is shown as text", () =>
  stage(
    (home) => {
      const site = join(home, "two.yaml");
      const size = ["--servers", "pub,sub1,sub2", "--phones", "40", "--agents", "20"];
      execFileSync(program, ["topology", "new", site, ...size], { stdio: "pipe" });
      return ["--topology", site, "--calls-per-second", "5"];
    },
    async ({ page, rehome }) => {
      rehome("wait", "icm.0.tcd_rows > 1", "--timeout", "60s");
      await page.reload();
      await page.getByRole("link", { name: "Calls" }).click();
      await page.locator(".rows a").last().click();
      await page
        .locator(".ladder")
        .getByText(/writes a record/)
        .first()
        .waitFor();
      await page
        .locator(".rows tbody td:nth-child(4)", { hasText: /^\d+ [a-z]+ / })
        .first()
        .waitFor();

      await page.setViewportSize({ width: 390, height: 800 });
      const text = await page.locator(".ladder td:last-child").first().boundingBox();
      assert.ok(text.width > 300 && text.x + text.width <= 390, "a phone shows the text of a step");
    },
  ));

test("a viewer over the server's limit sees the reason, and connects when a slot is free", () =>
  stage(SMALL, async ({ page, url, sees }) => {
    await page.goto("about:blank");
    const others = [];
    while (others.length < 32) {
      const response = await fetch(url.replace("/#", "/api/v1/frames?"));
      if (response.ok) others.push(response);
      else await response.text(); // the server has not yet noticed that the page has left
    }

    await page.goto(url);
    await sees("This page gets no updates: the server has 32 streams open");
    await Promise.all(others.map((response) => response.body.cancel()));
    await page.getByRole("alert").waitFor({ state: "detached" });
  }));

test("the page warns of a killed recorder, and shows the missed events after its restart", () =>
  stage(SMALL, async ({ page, rehome, sees, press }) => {
    await sees("60 on sub1");
    rehome("kill", "recorder", "--no-wait");
    await sees("does not answer");
    rehome("kill", "sub1");
    rehome("start", "recorder");
    await sees("phones moved to the backup sub2");
    await page.getByRole("alert").waitFor({ state: "detached" });
    await press("Heal");
    await sees("came home to sub1");
  }));

test("a scenario is started and watched, and two runs stand side by side at their faults", () =>
  stage(SMALL, async ({ page, home, rehome, sees }) => {
    rehome(
      "sim",
      "--scenario",
      "subscriber-fails",
      "--seeds",
      "1",
      "--report",
      join(home, "runs/20260101T000000Z-simulated"),
    );
    await page.getByRole("link", { name: "Runs" }).click();
    await page
      .locator("tr", { hasText: /^The active PG side dies/ })
      .getByRole("button", { name: "Run", exact: true })
      .click();
    await sees("pga was killed", 60000);
    await sees("Verdict: pass", 120000);
    await sees(/^\d+ of \d+ checks passed/);
    await page.getByRole("link", { name: "Runs" }).click();
    for (const nth of [0, 1]) await page.getByRole("checkbox").nth(nth).check();
    const [report] = await Promise.all([
      page.waitForEvent("popup"),
      page.getByRole("link", { name: "report" }).first().click(),
    ]);
    await report.locator(".banner").waitFor();
    await report.close();
    await page.getByRole("link", { name: "Compare these two" }).click();
    await page
      .getByText(/^0 ms after the fault/)
      .nth(1)
      .waitFor();
    await sees("1,000 without a server");
    for (let i = 0; i < 10; i++) await page.keyboard.press("ArrowRight");
    await page.getByText("1.0 s after the fault").nth(1).waitFor();
    await sees("moved to the backup sub2");
  }));

test("names that contain HTML are shown as text, and every view fits a phone screen", () => {
  const hostile = (home) => {
    const text = readFileSync(join(__dirname, "../../../deploy/topologies/small.yaml"), "utf8");
    writeFileSync(
      join(home, "site.yaml"),
      text.replace("name: small", 'name: "<script>alert(1)"').replaceAll(": home", ': "<img src=x onerror=alert(2)>"'),
    );
    return ["--topology", join(home, "site.yaml"), "--read-only"];
  };
  return stage(
    hostile,
    async ({ page, rehome, sees, press }) => {
      rehome("config", "set", "note.a=<u>x</u>");
      for (const text of ["<script>alert(1)", "<img src=x onerror=alert(2)>", "note.a=<u>x</u>"]) await sees(text);
      assert.equal(await page.locator("body script, img[onerror], u").count(), 0);
      await press(/^sub1:/);
      assert.ok(await page.getByRole("button", { name: "Kill", exact: true }).isDisabled());
      for (const [key, text] of Object.entries({
        1: "--read-only",
        2: "The log",
        3: "The active PG side dies",
        4: "0 lost",
      })) {
        await page.keyboard.press(key);
        await sees(text);
        assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 400);
      }
    },
    { viewport: { width: 400, height: 800 } },
  );
});

test("in namespaces, a link is cut one way and healed", { skip: process.getuid() !== 0 }, () =>
  stage([...SMALL, "--backend", "netns"], async ({ page, rehome, sees, press, strike }) => {
    rehome("kill", "recorder", "--for", "100ms");
    await strike("pga", "Cut outgoing");
    await sees("pga was cut off from the rest, one way");
    await page.locator(".cut.one-way").nth(1).waitFor();
    await press("Heal");
    await page.locator(".cut").first().waitFor({ state: "detached" });
  }),
);

test("a SIP phone is no failure while it is absent, and its messages are arrows in the ladder", () =>
  stage(["--topology", "sip"], async ({ page, home, rehome, sees }) => {
    await sees("7 SIP phones not registered");
    await sees("All servers are up");

    const folder = join(home, "phone");
    rehome("phone", "7101", "account", "--baresip", folder, "--tone", "300");
    const phone = spawn(join(folder, "start"), { stdio: ["pipe", "ignore", "ignore"] });
    try {
      await sees("1 SIP phone registered with sub1");
      await sees("6 SIP phones not registered");
      phone.stdin.write("/dial 80001\n");
      rehome("wait", "calls.media_flowing > 0", "--timeout", "60s");
      phone.stdin.write("/hangup\n");
      rehome("wait", "icm.0.tcd_rows > 0", "--timeout", "60s");

      await page.reload();
      await page.getByRole("link", { name: "Calls" }).click();
      await page.locator(".ladder tr", { hasText: "SIP from 7101 to sub1: BYE" }).getByLabel("7101").waitFor();
    } finally {
      phone.stdin.end("/quit\n");
      await once(phone, "exit");
    }
  }));

test("the file that `rehome open` gives a browser leads to the page, which shows nothing without its token", () =>
  stage(SMALL, async ({ page, url, home, sees }) => {
    await page.evaluate(() => localStorage.clear());
    await page.goto("about:blank");
    await page.goto(url.split("#")[0]);
    await sees("needs the page's token");

    execFileSync(program, ["open"], { env: { ...process.env, REHOME_HOME: home, BROWSER: "true" } });
    await page.goto(pathToFileURL(join(home, "open.html")).href);
    await sees("one cell each");
  }));

test("Runs says which scenarios do not apply, and a reload shows the one that runs, and then its own cost", () =>
  stage(SMALL, async ({ page, rehome, sees }) => {
    const row = (hasText) => page.locator("tr", { hasText }).getByRole("button", { name: "Run", exact: true });
    rehome("kill", "sub1");
    rehome("start", "sub1");
    await page.getByRole("link", { name: "Runs" }).click();
    await sees("It does not apply to this site: the central controller has one side");
    assert.ok(await row("the central controller has one side").first().isDisabled());

    await row(/^The active PG side dies/).click();
    await sees(/pg[ab] was killed/, 60000);
    await page.reload();
    await sees("Running rehome scenario run pg-side-fails --here");
    await sees("Verdict: pass", 120000);

    await page.getByRole("link", { name: "Open the run" }).click();
    await sees("into the scenario");
    await page
      .locator(".news")
      .getByText(/pg[ab] was killed/)
      .waitFor();
    assert.doesNotMatch(await page.innerText("body"), /sub1 was killed/);
  }));

test(
  "on real processes an isolated node takes no requests, and its panel points to Cut",
  { skip: process.getuid() !== 0 },
  () =>
    stage(["--topology", "classroom", "--backend", "netns"], async ({ page, sees, strike }) => {
      await page.getByRole("link", { name: "Raft" }).click();
      await strike("pub", "Isolate");
      await sees("pub is unplugged, so no client reaches it");
      for (const name of ["Write", "Local read", "Linearizable read"]) {
        assert.ok(await page.getByRole("button", { name, exact: true }).isDisabled());
      }
    }),
);
