const assert = require("node:assert/strict");
const { readFileSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");
const { test } = require("node:test");
const { stage } = require("./stage.cjs");

const SMALL = ["--topology", "small"];

test("the keyboard reaches every view: an election, a follower that trails, a call and its record", () =>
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
      await page.locator(".log tr", { hasText: "down" }).locator(".missing").first().waitFor();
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

test("a killed recorder is missed, and returns with all that happened meanwhile", () =>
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
    await page.getByRole("link", { name: "Runs" }).click();
    for (const nth of [0, 1]) await page.getByRole("checkbox").nth(nth).check();
    const [report] = await Promise.all([
      page.waitForEvent("popup"),
      page.getByRole("link", { name: "report" }).first().click(),
    ]);
    await report.locator(".banner").waitFor();
    await report.close();
    await page.getByRole("link", { name: "Compare these two" }).click();
    await sees("1,000 without a server");
    for (let i = 0; i < 10; i++) await page.keyboard.press("ArrowRight");
    await page.getByText("1.0 s after the fault").nth(1).waitFor();
    await sees("moved to the backup sub2");
  }));

test("hostile names stay text, and every view fits a phone", () => {
  const hostile = (home) => {
    const text = readFileSync(join(__dirname, "../../deploy/topologies/small.yaml"), "utf8");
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
    await strike("pga", "Cut one way");
    await sees("pga was cut off from the rest, one way");
    await page.locator(".cut.one-way").nth(1).waitFor();
    await press("Heal");
    await page.locator(".cut").first().waitFor({ state: "detached" });
  }),
);
