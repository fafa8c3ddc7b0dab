// Checks the pages that tests/it/commands/report/browser.rs writes into the current folder.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";
import { chromium } from "playwright-core";

const executablePath = process.env.CHROMIUM ?? process.env.PATH.split(delimiter).map(folder => join(folder, "chromium")).find(existsSync);
assert(executablePath, "put `chromium` on the PATH, or set CHROMIUM");
const browser = await chromium.launch({ executablePath, args: ["--disable-gpu", "--disable-quic"] });
after(() => browser.close());

// Fails the test if the page logs anything, such as a violation of its policy, or loads another file.
async function open(context, file, options = {}) {
  const page = await browser.newPage(options);
  const url = pathToFileURL(file).href;
  const events = [];
  page.on("console", message => events.push(message.text()));
  page.on("pageerror", error => events.push(error.message));
  page.on("request", request => request.url() === url || events.push(request.url()));
  context.after(async () => {
    await page.close();
    assert.deepEqual(events, []);
  });
  await page.goto(url);
  return page;
}

const listed = page => page.locator("#types tbody tr:visible a").allTextContents();

async function assertShows(page, selector) {
  await page.locator(selector).waitFor();
  assert.equal(await page.locator("section.page:visible, article:visible").count(), 1);
}

test("the table starts with the failure, and is filtered and sorted", async context => {
  const page = await open(context, "report.html");
  await assertShows(page, "#summary");
  assert.equal((await listed(page))[0], "berth");
  await page.getByRole("searchbox").fill("LOCK");
  assert.deepEqual(await listed(page), ["locker"]);
  await page.getByRole("searchbox").clear();
  await page.getByRole("combobox").selectOption("waived");
  assert.deepEqual(await listed(page), ["lease"]);
  await page.getByRole("combobox").selectOption("resources");
  await page.getByRole("button", { name: "Questions" }).click();
  assert.equal((await listed(page))[0], "crane");
  await page.getByRole("button", { name: "Type" }).click();
  await page.getByRole("button", { name: "Type" }).click();
  assert.deepEqual(await listed(page), ["pier", "owner", "locker", "lease", "crane", "boat", "berth"]);
});

test("the keyboard reaches a sheet, and returns to its row", async context => {
  const page = await open(context, "report.html");
  await page.keyboard.press("/");
  await page.keyboard.type("crane");
  const link = page.locator("#types a:focus");
  for (let presses = 0; presses < 12 && !(await link.count()); presses++) await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await assertShows(page, "#marina_crane");
  await page.keyboard.press("Escape");
  assert.equal(await link.textContent(), "crane");
  await page.getByRole("searchbox").clear();
  await page.getByRole("searchbox").blur();
  await page.keyboard.press("j");
  await assertShows(page, "#marina_berth");
});

test("every page is reached without a script", async context => {
  const page = await open(context, "report.html", { javaScriptEnabled: false });
  assert.equal(await page.getByRole("searchbox").count(), 0);
  await page.getByText("Failed the live test").first().click();
  await page.locator("#concern-failed a").click();
  await assertShows(page, "#marina_berth");
  assert(await page.getByText("12.5").isVisible());
  for (const [name, selector] of [["References", "#references"], ["API coverage", "#api-coverage"], ["Summary", "#summary"]]) {
    await page.getByRole("link", { name }).click();
    await assertShows(page, selector);
  }
  await page.getByRole("link", { name: "All sheets" }).click();
  assert.equal(await page.locator("article:visible").count(), 8);
});

test("a resource in the picture highlights its references", async context => {
  const page = await open(context, "report.html");
  await page.getByRole("link", { name: "References" }).click();
  await page.locator('.graph a[href="#marina_boat"]').focus();
  assert.deepEqual((await page.locator(".graph a.near text").allTextContents()).toSorted(), ["boat", "lease", "owner"]);
});

for (const colorScheme of ["light", "dark"]) {
  test(`text has a contrast of 4.5 in the ${colorScheme} scheme`, async context => {
    const page = await open(context, "report.html", { colorScheme });
    const { background, worst } = await page.evaluate(() => {
      const canvas = new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true });
      const luminance = colour => {
        canvas.fillStyle = colour;
        canvas.fillRect(0, 0, 1, 1);
        const linear = byte => (byte <= 10 ? byte / 3294.6 : ((byte / 255 + 0.055) / 1.055) ** 2.4);
        const [red, green, blue] = [...canvas.getImageData(0, 0, 1, 1).data].map(linear);
        return 0.2126 * red + 0.7152 * green + 0.0722 * blue + 0.05;
      };
      const behind = element => {
        const colour = getComputedStyle(element).backgroundColor;
        return colour === "rgba(0, 0, 0, 0)" ? behind(element.parentElement) : luminance(colour);
      };
      const ratios = [...document.querySelectorAll("header *, main *")].map(element => luminance(getComputedStyle(element).color) / behind(element));
      return { background: behind(document.body), worst: Math.min(...ratios.map(ratio => Math.max(ratio, 1 / ratio))) };
    });
    assert.equal(background < 0.5, colorScheme === "dark");
    assert(worst >= 4.5, `${worst}`);
  });
}

test("a narrow window does not scroll sideways", async context => {
  const page = await open(context, "report.html", { viewport: { width: 390, height: 800 } });
  for (const id of ["summary", "marina_berth", "references", "api-coverage"]) {
    await page.evaluate(id => (location.hash = id), id);
    assert(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), id);
  }
});

test("foreign text stays text, and the policy refuses other scripts", async context => {
  const page = await open(context, "hostile.html");
  assert.equal(await page.locator("img, [onerror]").count(), 0);
  assert.match(await page.locator("#marina_berth").textContent(), /<img src=x onerror=/);
  assert.equal(await page.title(), "marina: provider report");
  page.removeAllListeners("console");
  await assert.rejects(page.addScriptTag({ content: "document.title = 'run'" }), /Content Security Policy/);
});

test("500 types open and are filtered within seconds", async context => {
  const start = performance.now();
  const page = await open(context, "large.html");
  assert.equal(await page.locator("#types tbody tr").count(), 501);
  await page.locator("search input").fill("part499x");
  await page.locator("#types tbody tr:not([hidden]) a").click();
  await page.locator("#acme_part499x").waitFor();
  assert(performance.now() - start < 20_000);
});
