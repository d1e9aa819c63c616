// What the browser tests share: a cluster with its own REHOME_HOME, and Debian's chromium.
const { execFileSync, spawn } = require("node:child_process");
const { once } = require("node:events");
const { mkdtempSync, rmSync } = require("node:fs");
const { tmpdir } = require("node:os");
const { join } = require("node:path");
const { createInterface } = require("node:readline");
const { chromium } = require("../../../build/web/node_modules/playwright-core");

const program = join(__dirname, "../../../build/release/cluster/command/rehome");
exports.program = program;

/** Calls `play` with the page at `url`. An error of the page, or a breach of its policy, fails it. */
exports.visit = async (url, play, browsing = {}) => {
  const executablePath = process.env.CHROMIUM ?? execFileSync("which", ["chromium"], { encoding: "utf8" }).trim();
  const browser = await chromium.launch({ executablePath, args: ["--disable-gpu"] });
  try {
    const context = await browser.newContext({ viewport: { width: 1280, height: 720 }, ...browsing });
    const page = await context.newPage();
    const errors = [];
    page.on("pageerror", (error) => errors.push(error.stack));
    page.on("console", (message) => /Content Security|Trusted/.test(message.text()) && errors.push(message.text()));
    await page.goto(url);
    const sees = (text, timeout) => page.getByText(text).first().waitFor({ timeout });
    const press = (name) => page.getByRole("button", { name, exact: true }).first().click();
    const strike = (server, how) => press(new RegExp(`^${server}:`)).then(() => press(how));
    await play({ page, url, sees, press, strike }).catch(async (error) =>
      errors.push(error.stack, await page.innerText("body")),
    );
    if (errors.length > 0) throw new Error(errors.join("\n"));
  } finally {
    await browser.close();
  }
};

/** As visit, for a file with the network switched off. It fails if the file asks for anything. */
exports.offline = (url, play, browsing = {}) =>
  exports.visit(
    url,
    async (tools) => {
      await play(tools);
      if (await tools.page.evaluate(() => performance.getEntriesByType("resource").length))
        throw new Error("the file has loaded something");
    },
    { offline: true, ...browsing },
  );

/** A new REHOME_HOME, and a function that runs `rehome WORDS --json` in it. */
function makeHome() {
  const home = mkdtempSync(join(tmpdir(), "rehome-web-"));
  const env = { ...process.env, REHOME_HOME: home };
  const rehome = (...words) =>
    JSON.parse(
      execFileSync(program, [...words, "--json", "--quiet"], { env, stdio: "pipe", encoding: "utf8" }) || "null",
    );
  return { home, env, rehome };
}
exports.makeHome = makeHome;

/** As visit, for the page of `rehome open --sim WORDS`. `browsing` may name another `visit`, as that of firefox.cjs. */
exports.classroom = async (words, play, { visit = exports.visit, ...browsing } = {}) => {
  const { home, env, rehome } = makeHome();
  const all = ["open", "--sim", "--print", "--listen", "0", ...(typeof words === "function" ? words(home) : words)];
  const server = spawn(program, all, { env, stdio: ["ignore", "pipe", "ignore"] });
  const ended = once(server, "exit");
  try {
    const { value: url } = await createInterface(server.stdout)[Symbol.asyncIterator]().next();
    if (!url) throw new Error(`rehome ${all.join(" ")} printed no address`);
    await visit(url, (tools) => play({ ...tools, home, rehome, server }), browsing);
  } finally {
    server.kill("SIGCONT"); // a test may have stopped it
    server.kill();
    await ended;
    rmSync(home, { recursive: true });
  }
};

/** The same for the page of a new cluster. */
exports.stage = async (up, play, { visit = exports.visit, ...browsing } = {}) => {
  const { home, env, rehome } = makeHome();
  try {
    const url = rehome("up", "--listen", "0", ...(typeof up === "function" ? up(home) : up)).page;
    await visit(url, (tools) => play({ ...tools, home, env, rehome }), browsing);
  } finally {
    rehome("down", "--destroy", "--no-report");
    rmSync(home, { recursive: true });
  }
};
