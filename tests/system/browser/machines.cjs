// machines.cjs URL [PICTURE]: break sub1 from the live page of a healthy cluster on machines. It leaves sub1 without power.
const { visit } = require("./stage.cjs");

// Emulated machines need minutes to notice a dead node and to send its phones home again.
const PATIENCE_MS = 600_000;
const [url, picture] = process.argv.slice(2);
const token = new URLSearchParams(new URL(url).hash.slice(1)).get("token");

visit(
  url,
  async ({ page, sees, strike }) => {
    page.setDefaultTimeout(PATIENCE_MS);
    const serves = async (node) => {
      const phones = await page.evaluate(async (token) => {
        const headers = { Authorization: `Bearer ${token}` };
        const site = await (await fetch("api/v1/site", { headers })).json();
        return site.phones.filter((range) => !range.sip).reduce((sum, range) => sum + range.count, 0);
      }, token);
      await sees(`${phones.toLocaleString("en")} on ${node}`);
    };

    await serves("sub1");
    await strike("sub1", "Kill");
    await serves("sub2");

    await strike("sub1", "Start");
    await serves("sub1");
    await page.getByText("Running rehome").waitFor({ state: "hidden" });

    page.once("dialog", (dialog) => dialog.accept()); // Heal cannot switch this machine on
    await strike("sub1", "Power off");
    await page.locator(".headline").getByText("vagrant up sub1").waitFor();
    await page.getByText("Running rehome").waitFor({ state: "hidden" });
    await serves("sub2");
    if (picture) await page.screenshot({ path: picture });
  },
  { reducedMotion: "reduce" }, // animations would take CPU time from the emulated machines
).catch((error) => {
  console.error(error.message);
  process.exit(1);
});
