/** Tests that a `terminal` condition is evaluated only as part of the deadlock check. */
// @module-tag slow
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import type { CheckOptions } from "../../../../src/index.ts";
import { checkResult as check } from "../../../check-result.ts";

const text = `model Ends
state x: 0..2 = 0
action go when x < 2 { x += 1 }
invariant Small: x < 3
terminal when 6 div (x - 2) = 1`;

const folder = mkdtempSync(join(tmpdir(), "lockstep-"));
afterAll(() => rmSync(folder, { recursive: true }));

it.each<[string, CheckOptions, string]>([
  ["a search in memory", {}, "holds"],
  ["a search on disk", { disk: folder }, "holds"],
  ["a random walk", { simulate: true, walks: 1 }, "inconclusive"],
])("%s reports the error of a `terminal` condition only if deadlocks are checked", async (_name, options, verdict) => {
  const checked = (more: CheckOptions) => check({ file: "test.spec", text }, { workers: 1, ...options, ...more });
  expect(await checked({})).toMatchObject({ verdict: "error" });
  expect(await checked({ only: ["Small"] })).toMatchObject({ verdict });
});
