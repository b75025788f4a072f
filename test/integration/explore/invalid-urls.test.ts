/** Code that catches the error for an invalid URL leaves the search undecided. */
import http from "node:http";
import { request } from "node:https";
import { URL as ImportedUrl } from "node:url";
import { expect, it } from "vitest";
import { outcomeOf } from "../../unit/explore/outcomes.ts";

function systemOf(send) {
  async function shop({ db, load }) {
    await db.add("begun");
    try {
      await send(process.env.UNSET_URL, load);
    } catch {}
  }
  return { stores: { db: new Set(), http: { fetch: () => ({ status: 200 }) } }, nodes: { shop } };
}

it.each([
  ["fetch", (base) => fetch(`${base}/check`)],
  ["fetch without a URL", (base) => fetch(base)],
  ["fetch with a path", () => fetch("/check")],
  ["fetch with a bad port", (port) => fetch(`http://bank.invalid:${port}/`)],
  ["Request", () => fetch(new Request("/check"))],
  ["URL", (base) => fetch(new URL("/check", base))],
  ["URL with a host as its base", () => fetch(new URL("/check", "bank.invalid"))],
  ["URL with an empty base", () => fetch(new URL("/check", ""))],
  ["URL with a bad port", (port) => fetch(new URL(`http://bank.invalid:${port}/`))],
  ["the URL of node:url", (base) => fetch(new ImportedUrl(`${base}/check`))],
  ["node:http", (base) => http.get(`${base}/check`)],
  ["node:https", () => request("/check").end()],
  ["axios", (baseURL, load) => load("../../clients/http/axios-buyer.mjs").buy("/check", { baseURL })],
])("%s", async (_, send) => {
  const outcome = await outcomeOf(systemOf(send));
  expect(outcome).toMatchObject({ verdict: "inconclusive", cause: "invalidUrl" });
});

it("the reason names the URL and the line", async () => {
  expect(await outcomeOf(systemOf((base) => fetch(`${base}/check`)))).toMatchObject({
    reason: expect.stringMatching(/shop uses the invalid URL "undefined\/check" .*invalid-urls.test.ts:\d+/),
  });
});

it.each([
  ["a test of a text", () => new URL("no address")],
  ["a test of a link", () => new URL("//", "http://shop.invalid")],
  ["a valid URL", (_, load) => load("../../clients/http/axios-buyer.mjs").buy("http://bank.invalid/")],
])("%s is no mistake", async (_, send) => {
  expect(await outcomeOf(systemOf(send))).toMatchObject({ verdict: "holds", warnings: [] });
});
