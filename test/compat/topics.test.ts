/** Tests that `explain` finds the pages and the language sections of earlier releases. */
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, it } from "vitest";
import { explanationOf } from "../../src/apps/help/topics.ts";
import { createHost } from "../../src/host/host.ts";
import { releases } from "./releases.ts";

const host = createHost(pathToFileURL("dist/cli.js").href);

describe.each(releases.slice(1))("the topics of %s", (release) => {
  const { pages, sections } = JSON.parse(readFileSync(`test/compat/fixtures/${release}/topics.json`, "utf8")) as Record<
    "pages" | "sections",
    string[]
  >;

  it.each(pages)("finds %s by its path and its name", (path) => {
    expect(explanationOf(path, host)?.page?.text()).toMatch(/^# /);
    expect(explanationOf(basename(path, ".md"), host)).toBeDefined();
  });

  it("finds every section", () => {
    expect(sections.filter((name) => !explanationOf(name, host)?.page)).toEqual([]);
  });
});
