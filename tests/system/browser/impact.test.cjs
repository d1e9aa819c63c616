// The summary of an impact page fits one A4 sheet, and accounts for every loss and finding.
const assert = require("node:assert/strict");
const { readFileSync, rmSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");
const { test } = require("node:test");
const { makeHome, visit } = require("./stage.cjs");

const read = (name) => readFileSync(join(__dirname, "../..", name), "utf8");
const sheets = async (page) =>
  (await page.pdf({ preferCSSPageSize: true })).toString("latin1").match(/\/Type \/Page\b/g).length;

/** A site without any redundancy: each node has a group, a PG side, a place and a number of phones of its own. */
function sprawl(nodes) {
  const each = (row) => Array.from({ length: nodes }, (_, i) => `  - {${row(i + 1)}}\n`).join("");
  const node = (i) => `CUCM-WEST-${i}.voice.example.com`;
  const role = (i) => (i === 1 ? "publisher" : "subscriber");
  const place = (i) => `place: Warehouse ${i} of Wolverhampton`;
  return `name: The contact centres of the Western and Midland region
nodes:
${each((i) => `name: ${node(i)}, role: ${role(i)}, host: ${i}, services: [callmanager, ctimanager], ${place(i)}`)}
peripheral_gateways:
${each((i) => `name: PG${i}, side: A, host: ${20 + i}, pair: ${5000 + i}, ctimanager: ${node(i)}, ${place(i)}`)}
controllers:
  - {name: ROGGER, side: A, host: 50}
fleets:
  - {name: floor, host: 60}
groups:
${each((i) => `name: Group ${i}, members: [${node(i)}]`)}
phones:
${each((i) => `first: ${i}001, count: ${i + 1}, group: Group ${i}, fleet: floor`)}
gateways:
  - {name: gw, channels: 20, group: Group 1, fleet: floor}
skills:
${each((i) => `name: skill${i}, number: ${i}`)}
dialled:
${each((i) => `number: "0${i}", group: Group ${i}, skill: skill${i}, pair: ${5000 + i}`)}
agents:
${each((i) => `first: ${i}01, count: ${i}, phone: ${i}001, skill: skill${i}, pair: ${5000 + i}`)}
traffic: {agent_calls_per_second: 2, talk: 2s}
`;
}

/** Calls `play` with the page and the JSON of a study of the topology `text`. */
async function study(text, play) {
  const { home, rehome } = makeHome();
  try {
    writeFileSync(join(home, "site.yaml"), text);
    const json = rehome("impact", join(home, "site.yaml"), "--quick", "--profile", "lab");
    await visit(`file://${json.page}`, ({ page }) => play(page, json));
  } finally {
    rmSync(home, { recursive: true });
  }
}

async function fits(page, json) {
  const sheet = page.locator(".sheet");
  const losses = json.losses.filter((loss) => loss.modelled && loss.same_as === null);
  const rows = await sheet
    .locator("tr[data-losses]")
    .evaluateAll((all) => all.map((row) => Number(row.dataset.losses)));
  assert.equal(
    rows.reduce((sum, n) => sum + n),
    losses.length,
  );
  assert.ok(rows.length < losses.length, "equal results share a row");

  const text = await sheet.innerText();
  const more = Number(/has (\d+) more finding/.exec(text)?.[1] ?? 0);
  assert.equal((await sheet.locator("ol li").count()) + more, json.findings.length);
  if (losses.some((loss) => loss.effect === "outage" && loss.depends_on === null)) {
    assert.match(await sheet.locator("tr[data-losses]").first().innerText(), /outage/);
    assert.ok(json.findings.length > 0);
    assert.doesNotMatch(text, /None\.|recovers by itself from every/);
  }
  assert.ok(await sheet.locator("svg.wiring").isVisible());

  await page.emulateMedia({ media: "print", colorScheme: "light" });
  assert.ok(await page.locator(".appendix article").first().isVisible());
  await page.addStyleTag({ content: ".appendix > :not(h1) { display: none }" });
  assert.equal(await sheets(page), 2, "the appendix begins on the second sheet");
  await page.addStyleTag({ content: ".sheet { padding-top: 200mm }" });
  assert.equal(await sheets(page), 3, "a summary that is too long is noticed");
  return text;
}

for (const name of [
  "sim/impact/one-server.yaml",
  "sim/impact/two-places.yaml",
  "sim/published/designs/one-carrier-room.yaml",
]) {
  test(`the summary of ${name} fits one sheet`, () => study(read(name), fits));
}

test("the summary of a large site with long names and many flaws fits one sheet, and says what it leaves out", () =>
  study(sprawl(9), async (page, json) => {
    const text = await fits(page, json);
    assert.match(text, /has \d+ more findings/);
    assert.match(text, /only in the appendix: \d+/);
  }));

test("a large site with every guess fits one sheet, with all its questions", () => {
  const marked = sprawl(9)
    .replaceAll("side: A, host: 2", "guessed: [server, place, ctimanager], side: A, host: 2")
    .replace("role: publisher", "role: publisher, guessed: [role]");
  return study(`${marked}guessed: [links, gateways, channels, agents, traffic, timers]\n`, async (page, json) => {
    assert.equal(json.questions.length, 10);
    assert.equal(await page.locator(".sheet .questions b").count(), 10);
    await fits(page, json);
  });
});
