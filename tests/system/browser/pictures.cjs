// node tests/system/browser/pictures.cjs FOLDER: the pictures of the documentation, and some more, from real runs. Needs root and ImageMagick.
// With a second argument `impact`, `classroom`, `playground` or `call`, it makes only that picture, which needs neither.
// With `steps [LAST_LESSON]`, it makes one of each step of docs/classroom.html, or of the file $COURSE.
const { execFileSync } = require("node:child_process");
const { rmSync } = require("node:fs");
const { join } = require("node:path");
const { courseUrl, stepAfter, walk } = require("./walk.cjs");
const { classroom, makeHome, stage, visit } = require("./stage.cjs");

const folder = process.argv[2];
const FILM_FRAMES = 48;

/** Kills sub1, and then winds through the second around its death, one frame of the film at a time. */
async function film({ page, home, sees, press, strike }) {
  await page.waitForTimeout(12000); // the traffic builds up
  await strike("sub1", "Kill");
  await sees("pgb is now the active");
  await page.waitForTimeout(3000);
  await page.keyboard.press("Escape");
  await press("Previous fault");
  await page.getByLabel("Width of the time bar").selectOption("1 s");

  const bar = page.getByRole("slider");
  const { width, height } = await bar.boundingBox();
  const frames = [];
  for (let i = 0; i < FILM_FRAMES; i++) {
    // The kill is at a tenth of the bar, and the phones move right after it, so the frames are densest there.
    const share = 0.094 + 0.88 * ((i + 3) / (FILM_FRAMES + 2)) ** 3;
    await bar.click({ position: { x: width * share, y: height / 2 } });
    await page.mouse.move(0, 0);
    await page.waitForTimeout(200);
    frames.push(join(home, `${i}.png`));
    await page.screenshot({ path: frames.at(-1) });
  }

  // In the first frame the phones still fade from the colours of the moment that was shown before.
  const timed = ["-delay", "20", ...frames.slice(1), "-delay", "200", frames.at(-1)];
  const small = ["+dither", "-remap", frames[FILM_FRAMES / 3], "-layers", "Optimize"];
  execFileSync("convert", [...timed, ...small, "-loop", "0", join(folder, "failover.gif")]);
}

/** The moment of Figure 8 at which the reader chooses. */
async function figure8({ page }) {
  await stepAfter(page);
  await page.screenshot({ path: join(folder, "classroom.png") });
}

/** Free play, while a write is on its way. */
async function playground({ page, press, sees }) {
  await press("Pause");
  await press(/: leader/);
  await press("Write");
  await sees("sends entry");
  await press("Play");
  await page.waitForTimeout(200);
  await page.screenshot({ path: join(folder, "playground.png") });
}

async function steps({ page }) {
  let nth = 0;
  for await (const step of walk(page)) {
    if (step.lesson > Number(process.argv[4] ?? Infinity)) return;

    const name = `${`${++nth}`.padStart(3, "0")}-${step.run.replace("/", "-")}-step-${step.nth}.png`;
    await page.screenshot({ path: join(folder, name) });
  }
}

const shots = async ({ page, rehome, sees, press, strike }) => {
  const shot = async (name) => {
    await page.mouse.move(0, 0);
    await page.waitForTimeout(1100); // wait for the highlight on the map of phones to fade
    await page.screenshot({ path: join(folder, `${name}.png`) });
  };
  const view = (name) => page.getByRole("link", { name, exact: true }).click();
  if (rehome("status").nodes[1].raft.state !== "leader") rehome("raft", "transfer", "sub1");
  await page.waitForTimeout(12000); // the traffic builds up
  await press(/^sub1:/);
  await shot("panel");
  await press("Kill");
  await press("Close");
  await sees("pgb is now the active");
  await page.waitForTimeout(8000);
  await page.getByText("pgb is now the active").click();
  await page.getByLabel("Width of the time bar").selectOption("10 s");
  await shot("live");
  await view("Raft");
  await shot("live-raft");
  await view("Cluster");
  await page.emulateMedia({ colorScheme: "dark" });
  await press("Previous fault");
  await page.getByLabel("Width of the time bar").selectOption("1 s");
  await shot("live-dark");
  await page.emulateMedia({ colorScheme: "light" });
  await press("Heal");
  await sees("came home");
  await strike("pga", "Cut outgoing");
  await sees(", one way");
  rehome("partition", "pub / sub2", "--no-wait");
  await shot("cut");
  await page.setViewportSize({ width: 400, height: 1400 });
  await shot("phone");
};

/** One call by hand, whose node is killed. */
async function call({ page, rehome }) {
  rehome("phone", "1050", "dial", "80001", "--stay");
  rehome("wait", "calls.media_flowing == 1");
  await page.waitForTimeout(3000); // the record gets some seconds of talk
  rehome("kill", "sub1");
  rehome("phone", "1050", "hangup");
  rehome("wait", "devices.registered == 64");

  await page.reload();
  await page.getByRole("link", { name: "Calls" }).click();
  await page.getByText("1001 registers at sub2").waitFor();
  await page.getByText("1 truncated").waitFor();
  await page.mouse.move(0, 0);
  await page.screenshot({ path: join(folder, "live-call.png") });
}

/** The first sheet of an impact page, as it prints. */
async function impact() {
  const { home, rehome } = makeHome();
  const study = rehome("impact", join(__dirname, "../../sim/published/designs/one-carrier-room.yaml"));
  const shoot = async ({ page }) => {
    await page.emulateMedia({ media: "print" });
    await page.addStyleTag({ content: ".sheet { padding: 24px }" });
    await page.locator(".sheet").screenshot({ path: join(folder, "impact.png") });
  };
  await visit(`file://${study.page}`, shoot, { viewport: { width: 736, height: 1060 }, deviceScaleFactor: 1.5 });
  rmSync(home, { recursive: true });
}

(async () => {
  const only = process.argv[3];
  const sharp = { deviceScaleFactor: 1.5 };
  if (only === "steps") await visit(courseUrl, steps, { reducedMotion: "reduce" });
  if (!only || only === "impact") await impact();
  if (!only || only === "classroom") await visit(`${courseUrl}#run=figure-8&step=6`, figure8, sharp);
  if (!only || only === "playground") await classroom([], playground, sharp);
  if (!only || only === "call") {
    const tall = { viewport: { width: 1440, height: 1200 }, ...sharp };
    await stage(["--topology", "small", "--calls-per-second", "0"], call, tall);
  }
  if (only) return;

  await stage(["--topology", "balanced"], film);
  await stage(["--topology", "balanced", "--backend", "netns"], shots, sharp);
})();
