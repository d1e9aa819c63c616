// What the tests of the Raft view share.
const assert = require("node:assert/strict");
const { join } = require("node:path");

const STEPS_MAX = 200;

/** Shows the rarer actions of the node that is chosen. */
async function openMore(page) {
  const more = page.locator(".hands details");
  if ((await more.getAttribute("open")) === null) await more.locator("summary").click();
}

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
    await openMore(page);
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

module.exports = { handsOf, openMore, saveAndReplay };
