// Walks through the file of the course with the keyboard alone, for its test and its pictures.
const { join } = require("node:path");
const { pathToFileURL } = require("node:url");

exports.courseUrl = pathToFileURL(process.env.COURSE ?? join(__dirname, "../../../docs/classroom.html")).href;

/** In the page: the step on the screen, once it stands still and is not `before`. */
function settled(before) {
  const stage = document.querySelector(".stage[aria-busy=false]");
  if (!stage || location.hash === before || location.hash.includes("play") || stage.querySelector(".outcome:empty"))
    return null;

  const address = new URLSearchParams(location.hash.slice(1));
  return {
    hash: location.hash,
    run: address.get("run"),
    nth: Number(address.get("step")),
    lesson: Number.parseInt(stage.querySelector("h1").textContent, 10),
    isQuiz: !!stage.querySelector(".choices") && !stage.querySelector(".choices small"),
    isLast: stage.querySelector(".primary").disabled,
  };
}

exports.settled = settled;

const stepAfter = async (page, before) => (await page.waitForFunction(settled, before?.hash)).jsonValue();
exports.stepAfter = stepAfter;

/** Yields every step of every branch, from the table of contents on. */
exports.walk = async function* (page) {
  const keys = ["ArrowRight", "Space", "PageDown"];
  await page.getByRole("link", { name: "Start →" }).waitFor();

  for (let i = 0, step; !step?.isLast; i++) {
    if (step?.isQuiz) {
      await page.keyboard.press("PageDown");
      await page.getByText("✓ right").waitFor();
    }
    await page.keyboard.press(keys[i % keys.length]);
    step = await stepAfter(page, step);
    yield step;
  }
};
