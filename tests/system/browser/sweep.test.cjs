// On a phone, a table of a sweep or of a comparison that scrolls sideways says so.
const assert = require("node:assert/strict");
const { rmSync } = require("node:fs");
const { join } = require("node:path");
const { test } = require("node:test");
const { makeHome, visit } = require("./stage.cjs");

async function hintsWhereItScrolls({ page }) {
  await page.locator("details").evaluateAll((all) => {
    for (const one of all) one.open = true;
  });
  for (const width of [390, 640, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    const tables = await page.locator(".scroll").evaluateAll((all) =>
      all.map((one) => ({
        scrolls: one.scrollWidth > one.clientWidth,
        hints: getComputedStyle(one, "::before").content.includes("swipe"),
      })),
    );
    assert.equal(
      tables.some((table) => table.scrolls),
      width < 1280,
    );
    for (const table of tables) assert.equal(table.hints, table.scrolls, `at ${width} px`);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width);
  }
}

test("a table that is wider than the screen says so", async () => {
  const { home, rehome } = makeHome();
  try {
    const [a, b] = [join(home, "a"), join(home, "b")];
    const sweep = rehome("sweep", "election-timeout", "--seeds", "1..2", "--report", a);
    rehome("sweep", "election-timeout", "--vary", "link_latency=2ms", "--seeds", "1", "--report", b);
    await visit(`file://${sweep.report}`, hintsWhereItScrolls);
    await visit(`file://${rehome("report", a, "--against", b).report}`, hintsWhereItScrolls);
  } finally {
    rmSync(home, { recursive: true });
  }
});
