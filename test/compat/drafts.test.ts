/** The edits that the playground of a release has kept in localStorage still open. */
import { readFileSync } from "node:fs";
import { afterEach, expect, it, vi } from "vitest";
import { createWorkspace } from "../../src/apps/web/app/workspace.ts";
import { fixtures } from "./fixtures.ts";

afterEach(() => vi.unstubAllGlobals());

it.each(["a2a68938", "e171ace1c"])("opens the edits of %s, with those that were set aside", (release) => {
  const items = { "lockstep / site": readFileSync(`${fixtures}/${release}/drafts/site.txt`, "utf8") };
  vi.stubGlobal("localStorage", { ...items, getItem: (key) => items[key] });
  vi.stubGlobal("location", { href: "http://localhost/" });
  vi.stubGlobal("addEventListener", () => {});
  const { text, restorable } = createWorkspace({ files: {} });
  expect([text.value, ...restorable.value].map((one) => one.split("\n").at(-1))).toEqual(["// second", "// first"]);
});
