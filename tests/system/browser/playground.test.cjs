// Free play, exercises, and what a stray click or key must not do.
const assert = require("node:assert/strict");
const { writeFileSync } = require("node:fs");
const { join } = require("node:path");
const { test } = require("node:test");
const { handsOf, openMore } = require("./hands.cjs");
const { classroom, offline, stage } = require("./stage.cjs");
const { courseUrl, stepAfter } = require("./walk.cjs");

const PHONE = { viewport: { width: 390, height: 800 } };
const DEPOSED = join(__dirname, "../../sim/exercises/deposed-leader.yaml");

const button = (page, name) => page.getByRole("button", { name, exact: true });
const middleOf = ({ x, y, width, height }) => [x + width / 2, y + height / 2];
const allTexts = (page, selector) => page.locator(selector).allTextContents();

/** The words that open an exercise with this text. */
const exercise = (text) => (home) => {
  writeFileSync(join(home, "mine.yaml"), text);
  return [join(home, "mine.yaml")];
};

/** A list that grows by each action that the page sends to its simulation. */
function actionsOf(page) {
  const sent = [];
  page.on("request", (request) => request.url().includes("sim/act") && sent.push(request.postDataJSON().action));
  return sent;
}

test("free play opens as one moving picture, and remembers the panels that were asked for", () =>
  classroom([], async ({ page, press, sees }) => {
    await sees(/S\d is the leader, and its heartbeats/);
    await sees(/^Click S\d, and press Write/);
    await page.locator(".packet").first().waitFor({ state: "attached" });
    assert.deepEqual(await allTexts(page, ".node .name"), ["S1", "S2", "S3"]);
    assert.deepEqual(await allTexts(page, ".primary"), ["Pause"]);
    assert.equal(await page.locator(".space-time, .story, .phone, nav:visible").count(), 0);
    assert.doesNotMatch(await page.innerText("footer"), /phone/);

    await press(/: leader/);
    await press("Kill");
    await sees("There is no leader");
    await page.getByLabel("Speed").selectOption("0.25");
    await sees(/S\d leads without S\d: a majority is enough/);

    await press("Votes");
    await press("Phones");
    await page.reload();
    await sees("Votes and catch-ups");
    await sees("Meanwhile, a phone");
    await page.getByRole("link", { name: "Cluster" }).waitFor();
    assert.equal(await page.locator(".space-time").count(), 0);
  }));

/** Clicks each button of a panel twice, and waits in between until the page shows what the first click did. */
async function clickAllTwice({ page, press }, panel) {
  const sent = actionsOf(page);
  const buttons = page.locator(`${panel} .actions button`);
  const places = () =>
    buttons.evaluateAll((all) => all.map((one) => `${one.offsetLeft} ${one.getBoundingClientRect().y}`));
  const isAt = (at, one) => one.evaluate((self, at) => document.elementFromPoint(...at) === self, at);
  const { moving } = handsOf({ page, press: (at) => page.mouse.click(...at) });
  const clicked = [];

  for (const one of await buttons.all()) {
    await one.evaluate((self) => self.scrollIntoView({ block: "center" }));
    const [label, before, at] = [await one.innerText(), await places(), middleOf(await one.boundingBox())];
    sent.length = 0;

    for (let i = 0; i < 2; i++) {
      assert.ok(await isAt(at, one), `${label} has left the pointer`);
      if (await one.isDisabled()) await page.mouse.click(...at);
      else
        await Promise.race([
          moving(at).catch(() => {}),
          page
            .locator("output .fail")
            .waitFor()
            .catch(() => {}),
        ]);
    }
    assert.deepEqual(await places(), before, `${label} has moved a button`);
    assert.ok(new Set(sent.map(({ value, ...rest }) => JSON.stringify(rest))).size <= 1, label);
    if (sent.length > 0) clicked.push(label);

    if (await button(page, "Dismiss").count()) await press("Dismiss");
    const heal = page.getByRole("button", { name: /^Heal/ });
    if (await heal.isEnabled()) await handsOf({ page, press }).moving(/^Heal/);
  }
  return clicked.join(", ");
}

for (const browsing of [{}, PHONE]) {
  test(`every button of a node, clicked twice in one place, does the same twice or nothing, at ${browsing.viewport?.width ?? 1280} px`, () =>
    classroom(
      ["classroom"],
      async (tools) => {
        await tools.press(/: follower, term/);
        await openMore(tools.page);
        assert.equal(
          await clickAllTwice(tools, ".hands"),
          "Write, Local read, Linearizable read, Kill, Isolate, Time out, Hang, Cut, Cut outgoing, Snapshot, Remove",
        );

        await tools.page.getByRole("link", { name: "Cluster" }).click();
        await tools.press(/^sub1:/);
        assert.equal(
          await clickAllTwice(tools, ".panel"),
          "Kill, Hang, Stop, Power off, Kill CallManager, Cut, Cut outgoing",
        );
      },
      browsing,
    ));
}

test("Cluster has a main button and explains its boxes, and a double click hits nothing that has come under it", () =>
  classroom(["small"], async ({ page, press, sees }) => {
    const sent = actionsOf(page);
    await page.getByRole("link", { name: "Cluster" }).click();
    await sees("(Peripheral Gateway) links the call servers");
    await sees("picks an agent for each caller");
    assert.deepEqual(await allTexts(page, "main .primary"), ["Kill sub1"]);

    const diagram = await page.locator(".diagram").boundingBox();
    await press("Kill sub1");
    await sees("sub1 was killed");
    assert.deepEqual(await allTexts(page, "main .primary"), ["Heal"]);
    assert.deepEqual(await page.locator(".diagram").boundingBox(), diagram);

    // The list of events moves up to where the panel was, and a click on it would wind back.
    await press(/^pga:/);
    const close = await button(page, "Close").boundingBox();
    await page.mouse.dblclick(close.x + close.width / 2, close.y + close.height - 1);
    await page.locator(".panel").waitFor({ state: "detached" });
    assert.equal(await page.locator(".news .later").count(), 0);
    assert.equal(sent.length, 1);
  }));

test("at 390 px, the buttons of a PG side are above the time bar, and a double tap on it presses none", () =>
  classroom(
    ["small"],
    async ({ page, press, sees }) => {
      const sent = actionsOf(page);
      await page.getByRole("link", { name: "Cluster" }).click();
      await press(/^pga:/);
      for (const one of await page.locator(".panel button:enabled").all()) await one.click({ trial: true });
      const kill = middleOf(await button(page, "Cut outgoing").boundingBox());
      await press("Close");

      await page.getByRole("button", { name: /^pga:/ }).evaluate((box, [x, y]) => {
        const now = box.getBoundingClientRect();
        box.closest("svg").style.translate = `${x - now.x - now.width / 2}px ${y - now.y - now.height / 2}px`;
        document.querySelector("footer").style.display = "none";
      }, kill);
      await page.mouse.dblclick(...kill);
      await press("Hang");
      await sees("pga hung");
      assert.deepEqual(sent, [{ step: "break", target: "pga", how: "hang" }]);
    },
    PHONE,
  ));

test("on real processes, what Heal cannot undo asks first, and a notice moves no button", () =>
  stage(["--topology", "classroom"], async ({ page, press, rehome, sees }) => {
    const [asked, commands] = [[], []];
    page.on("dialog", (dialog) => asked.push(dialog.message()) && dialog.dismiss());
    page.on("request", (request) => request.url().includes("commands") && commands.push(request.postDataJSON()[0]));
    await page.getByRole("link", { name: "Raft" }).click();
    await press(/^pub: (follower|leader)/);
    await openMore(page);

    for (const name of ["Write", "Snapshot", "Remove"]) await press(name);
    assert.equal(asked.filter((text) => text.includes("Heal does not undo that")).length, 3);
    assert.deepEqual(commands, []);
    assert.equal(rehome("raft").nodes[0].member, "voter");

    const place = await button(page, "Local read").boundingBox();
    await press("Local read");
    await sees("Read 1001 (local) at pub");
    await press("Copy as command: rehome kill pub --how crash");
    await sees(/^(Copied|The command is)/);
    assert.deepEqual(await button(page, "Local read").boundingBox(), place);
    assert.equal(asked.length, 3);
  }));

test("a reload keeps what was done by hand, and Space plays and pauses after a click", () =>
  classroom([], async (tools) => {
    const { page, press, sees } = tools;
    const { on, withRole } = handsOf(tools);
    const sent = actionsOf(page);
    await press("Pause");
    const [[leader], [follower]] = [await withRole("leader"), await withRole("follower")];
    await on(follower, "Kill");
    await on(leader, "Write");

    await page.keyboard.press("Space");
    await sees("acknowledged");
    await page.keyboard.press("Space");
    await button(page, "Play").waitFor();
    assert.equal(sent.length, 2);

    await page.reload();
    await on(leader, "Local read");
    await sees(`Read 1001 (local) at ${leader}: 21`);
    assert.deepEqual(await withRole("down"), [follower]);
  }));

const VOTES_TWICE = `
servers: 3
raft_bug: votes-twice
when:
  - {at: 10ms, step: time_out, target: S3}
  - {at: 20ms, step: time_out, target: S1}
`;

test("playing pauses where a rule breaks, and marks the servers and the votes", () =>
  classroom(exercise(VOTES_TWICE), async ({ page, press, sees }) => {
    await sees("This rule is off: a server gives one vote in a term");
    await press("Votes");
    await press("Messages in time");
    const ring = await page.locator(".ring").boundingBox();
    assert.equal(await page.locator(".broken, .blamed").count(), 0);

    await press("Play");
    await page.getByRole("alert").getByText("At most one leader per term").waitFor();
    await page.getByRole("alert").getByText("S3 and S1. S2 voted for both").waitFor();
    await button(page, "Play").waitFor();
    await page.locator(".culprit").nth(1).waitFor({ state: "attached" });
    assert.deepEqual((await allTexts(page, ".culprit title")).map((text) => text.split(":")[0]).sort(), [
      "S2 to S1",
      "S2 to S3",
    ]);
    assert.equal(await page.locator(".node.blamed").count(), 3);
    assert.equal(await page.locator(".arrow.blamed").count(), 2);
    assert.equal(await page.locator(".news .good", { hasText: "has a majority" }).count(), 1);
    assert.deepEqual(await page.locator(".ring").boundingBox(), ring);

    await press("Previous event");
    await page.getByRole("alert").waitFor({ state: "detached" });
  }));

test("the full view of lesson 9 marks the entry that is lost", () =>
  offline(`${courseUrl}#run=figure-8-bug&view=raft`, async ({ page, press, sees }) => {
    await sees("No rule of Raft is broken so far");
    await press("End");
    await page.getByRole("alert").getByText("entry 5 of term 2").waitFor();
    assert.equal(await page.locator(".log td.blamed").count(), 3);
  }));

test("in free play, a rule is switched off, and clicks alone break another", () =>
  classroom([], async (tools) => {
    const { page, press, sees } = tools;
    const { on, withRole } = handsOf(tools);
    await page.getByLabel("Switch a rule off").selectOption("votes-twice");
    await sees("Try to cause two leaders in one term");
    await press("Pause");

    const [leader] = await withRole("leader");
    await on(leader, "Kill");
    await on(leader, "Restart");
    await page.keyboard.press("e");
    await withRole("candidate");
    const [second, voter] = await withRole("follower");
    await on(second, "Time out");
    await press("Play");
    await page.getByRole("alert").getByText(`${voter} voted for both`).waitFor();
    await button(page, "Play").waitFor();

    page.once("dialog", (dialog) => dialog.accept());
    await press("Start again");
    await sees("Try to cause two leaders in one term");
  }));

test("an exercise opens at its start, tells each step as it is played, and keeps its checks after an action", () =>
  classroom(
    [DEPOSED],
    async (tools) => {
      const { page, press, sees, rehome, home } = tools;
      const step = (hasText) => page.locator(".exercise li", { hasText });
      await sees("An exercise: read its steps");
      await step("cut S1 / S2,S3").waitFor();
      assert.doesNotMatch(`${await allTexts(page, "main, footer")}`, /wins|leader|stale|term [23]/);

      await press("Next step");
      await step("lead S1").getByText("S1 wins with").waitFor();
      await press("Next step");
      await step("write S1").getByText("committed as entry 3").waitFor();
      assert.equal(await step("write S2").locator("p").count(), 0);
      await step("read S1").last().getByRole("button").click();
      await step("write S2").getByText("S3 wins with 2 of 3 votes").waitFor();
      await sees("21, which is stale");

      await handsOf(tools).on("S3", "Write");
      await page.getByRole("link", { name: "The whole answer" }).click();
      const told = await page.getByText(/\d+ of \d+ checks passed/).innerText();
      const again = rehome("scenario", "run", join(home, "runs/latest/scenario.yaml"), "--backend", "sim");
      assert.ok(told.startsWith(again.ending.checks), `${told}, but the file has ${again.ending.checks}`);
      assert.equal(await page.locator(".checks .id", { hasText: "LEADER-COMPLETENESS" }).count(), 1);
    },
    { reducedMotion: "reduce" },
  ));

test("a line of the list of votes stays where it is clicked, and the wires of a site without a PG do not cross", () =>
  classroom(["classroom"], async (tools) => {
    const { page } = tools;
    const { on, stepUntil, withRole } = handsOf(tools);
    await on((await withRole("leader"))[0], "Kill");
    await stepUntil("election", "has a majority");

    const line = page.locator(".news button", { hasText: "was killed" });
    await line.scrollIntoViewIfNeeded();
    const place = await line.boundingBox();
    await line.click();
    await page.locator(".moment", { hasText: "before its end" }).waitFor();
    assert.deepEqual(await line.boundingBox(), place);

    await page.getByRole("link", { name: "Cluster" }).click();
    await page.locator(".diagram").waitFor();
    const starts = await page.locator(".diagram .link path:first-child").evaluateAll((all) => {
      const column = document.querySelector(".server rect").getBBox().x;
      return all.filter((wire) => wire.getBBox().x < column).map((wire) => wire.getPointAtLength(0).y);
    });
    assert.equal(starts.length, 3, "only the wires of the phones are left of the servers");
  }));

test("in the full view of a lesson, a digit answers its question, and an overwritten entry is marked in its cell", () =>
  offline(`${courseUrl}#run=figure-8&step=5&view=raft`, async ({ page, press, sees }) => {
    await sees("press 1");
    await page.keyboard.press("1");
    await sees("✕ wrong");
    assert.equal(await page.locator(".raft").count(), 1);

    await page.emulateMedia({ reducedMotion: "reduce" });
    await press("End");
    const mark = page.locator(".log del").first();
    const [own, cell] = [await mark.boundingBox(), await mark.locator("..").boundingBox()];
    assert.ok(own.x >= cell.x && own.x + own.width <= cell.x + cell.width);
    assert.ok(own.y >= cell.y && own.y + own.height <= cell.y + cell.height);
  }));

test("at 390 px, each question of lessons 8 and 13 shows all logs, and an unknown lesson is named", () =>
  offline(
    `${courseUrl}#run=no-such-lesson`,
    async ({ page, sees }) => {
      await sees("This course has no lesson “no-such-lesson”");

      const questions = { "figure-8": [5, 6], "stale-read": [2, 6], "stale-read-index": [2, 7] };
      for (const [run, steps] of Object.entries(questions)) {
        for (const step of steps) {
          await page.goto(`${courseUrl}#run=${run}&step=${step}`);
          await page
            .locator(".stage[aria-busy=false]", { hasText: `step ${step} of` })
            .locator(".choices")
            .waitFor();
          await stepAfter(page);

          const [logs, bottom] = [
            await page.locator(".shelves").boundingBox(),
            await page.locator(".bottom").boundingBox(),
          ];
          assert.ok(logs.y + logs.height <= bottom.y, `${run}, step ${step}: ${logs.y + logs.height} > ${bottom.y}`);
        }
      }
    },
    PHONE,
  ));
