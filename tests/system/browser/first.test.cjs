const assert = require("node:assert/strict");
const { test } = require("node:test");
const { stage } = require("./stage.cjs");

/** Waits until the commonest colour of the carpet is that of a node. */
const painted = (page, node) =>
  page.waitForFunction(
    (node) => {
      const canvas = document.querySelector("canvas");
      const counts = new Map();
      for (const pixel of new Uint32Array(
        canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height).data.buffer,
      )) {
        if (pixel) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
      }
      const [most = 0] = [...counts].sort((a, b) => b[1] - a[1])[0] ?? [];
      const colour = [0, 8, 16].map((bits) => ((most >> bits) & 255).toString(16).padStart(2, "0")).join("");
      return getComputedStyle(canvas).getPropertyValue(`--n${node}`) === `#${colour}`;
    },
    node,
    { polling: 100 },
  );

test("a click kills a node, the map of phones is repainted, a drag rewinds it, and `down` is no failure", () =>
  stage(["--topology", "small"], async ({ page, rehome, sees, press, strike }) => {
    await sees("60 on sub1");
    await painted(page, 1);
    await strike("sub1", "Kill");
    await sees("pgb is now the active PG side");
    await painted(page, 2);
    assert.equal(rehome("faults").faults[0].target, "sub1");

    // Of the three links of Raft, that between pub and sub2 still works.
    const key = (text, state) => page.locator(".key").getByText(text).waitFor({ state });
    await page.locator(".diagram .peers").waitFor();
    await key("on a backup", "visible");
    await key("one end down", "visible");
    await key("at home", "hidden");
    await key("✕ cut", "hidden");

    await press("Previous fault");
    await sees("60 without a server");
    await sees(/phones, .* and all callers have no service \(the devices have not yet registered with sub2/);
    await page.getByLabel("Width of the time bar").selectOption("1 s");
    const bar = await page.getByRole("slider").boundingBox();
    await page.mouse.move(bar.x + bar.width / 4, bar.y + 10);
    await page.mouse.down();
    await page.mouse.move(bar.x + bar.width / 20, bar.y + 10, { steps: 5 });
    await page.mouse.up();
    await sees("60 on sub1");
    await painted(page, 1);
    await page.keyboard.press("l");
    await painted(page, 2);

    rehome("down", "--no-report");
    await sees("The cluster is shut down");
    await page.getByRole("alert").locator("code", { hasText: "rehome open" }).waitFor();
    assert.doesNotMatch(await page.innerText("body"), /`/);
  }));
