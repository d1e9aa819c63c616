// node tests/web/pictures.cjs FOLDER: the pictures of the documentation, and some more, from a real run. Needs root.
const { stage } = require("./stage.cjs");

const shots = async ({ page, rehome, sees, press, strike }) => {
  const shot = async (name) => {
    await page.mouse.move(0, 0);
    await page.waitForTimeout(1100); // wait for the highlight on the map of phones to fade
    await page.screenshot({ path: `${process.argv[2]}/${name}.png` });
  };
  const view = (name) => page.getByRole("link", { name, exact: true }).click();
  if (rehome("status").nodes[1].raft.state !== "leader") rehome("raft", "transfer", "sub1");
  await page.waitForTimeout(12000); // the traffic builds up
  await press(/^sub1:/);
  await shot("panel");
  await press("Kill");
  await sees("pgb is now the active");
  await page.waitForTimeout(8000);
  await page.getByText("pgb is now the active").click();
  await page.getByLabel("Width of the time bar").selectOption("10 s");
  await shot("live");
  await view("Raft");
  await shot("live-raft");
  await view("Calls");
  await page.locator("tr.worst a").first().click();
  await page.locator(".ladder .worst").waitFor();
  await shot("live-call");
  await view("Cluster");
  await page.emulateMedia({ colorScheme: "dark" });
  await press("Previous fault");
  await page.getByLabel("Width of the time bar").selectOption("1 s");
  await shot("live-dark");
  await page.emulateMedia({ colorScheme: "light" });
  await press("Heal");
  await sees("came home");
  await strike("pga", "Cut one way");
  await sees(", one way");
  rehome("partition", "pub / sub2", "--no-wait");
  await shot("cut");
  await page.setViewportSize({ width: 400, height: 1400 });
  await shot("phone");
};

stage(["--topology", "balanced", "--backend", "netns"], shots, { deviceScaleFactor: 1.5 });
