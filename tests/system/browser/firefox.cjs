// Drives Debian's firefox-esr by WebDriver BiDi. This takes Puppeteer, because Playwright needs a Firefox of its own.
const { execFileSync } = require("node:child_process");
const { createRequire } = require("node:module");
const { join } = require("node:path");

const { launch } = createRequire(join(__dirname, "../../../build/web/package.json"))("puppeteer-core");

/** Firefox calls home for updates, settings and telemetry. Without names and proxies, it reaches only a test's address. */
const ALONE = {
  "network.dns.disabled": true,
  "network.trr.mode": 5,
  "network.proxy.type": 0,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
  "dom.push.connection.enabled": false,
  "services.settings.server": "data:,#remote-settings-dummy/v1",
  "datareporting.policy.dataSubmissionEnabled": false,
  "toolkit.telemetry.enabled": false,
  "app.normandy.enabled": false,
};

/** In the page: the button or link with that name, or whose name begins with it and a colon, as that of a server. */
function control(name) {
  return [...document.querySelectorAll("button:enabled, [role=button], a")].find((one) => {
    const label = one.getAttribute("aria-label") ?? one.textContent.trim();
    return label === name || label.startsWith(`${name}:`);
  });
}

/** In the page: whether it has that text. The script of a replay file does not count. */
const shows = (text) =>
  [...document.querySelectorAll("body > :not(script)")].some((one) => one.textContent.includes(text));

/** As visit of stage.cjs, but `page` is Puppeteer's. */
exports.visit = async (url, play) => {
  const browser = await launch({
    browser: "firefox",
    executablePath: execFileSync("which", ["firefox-esr"], { encoding: "utf8" }).trim(),
    extraPrefsFirefox: ALONE,
    env: { ...process.env, MOZ_DISABLE_NONLOCAL_CONNECTIONS: "1" }, // a connection to another host ends Firefox
    defaultViewport: { width: 1280, height: 720 },
  });
  try {
    const page = await browser.newPage();
    const errors = [];
    page.on("pageerror", (error) => errors.push(error.stack));
    await page.goto(url);

    const sees = (text) => page.waitForFunction(shows, {}, text);
    const press = async (name) => (await page.waitForFunction(control, {}, name)).click();
    await play({ page, url, sees, press }).catch(async (error) =>
      errors.push(
        error.stack,
        await page.$$eval("body > :not(script)", (all) => all.map((one) => one.textContent).join("\n")),
      ),
    );
    if (errors.length > 0) throw new Error(errors.join("\n"));
  } finally {
    await browser.close();
  }
};
