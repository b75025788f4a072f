/**
 * These ten protocols were written after the rules of the search for lemmas were fixed, so they measure how well those
 * generalize. Do not change a model to help the search.
 */
import { expect, it } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { findLemmas } from "../../../src/lemmas/index.ts";
import { closeSolverAfterAll, proveModel } from "../../integration/prover/support.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { specsIn, textOf } from "../prover/support.ts";

closeSolverAfterAll();

const folder = "test/extended/lemmas/further";

it.each(specsIn(folder))("%s holds at its default size", async (path) => {
  const host = createFakeHost(new Map([[path, textOf(path)]]), { environment: { NODE_DISABLE_COMPILE_CACHE: "1" } });
  const exit = await main([path], host);
  expect([exit, host.written.map(({ text }) => text).join("")]).toEqual([0, expect.stringMatching(/^✓ \w+.* holds/)]);
});

it.each([
  ["chord-ring", "Connected"],
  ["firewall", "Solicited"],
  ["german-cache", "Coherent"],
  ["learning-switch", "LoopFree"],
  ["regular-registers", "SomeFlagSeen"],
  ["suzuki-kasami", "Exclusive"],
  ["szymanski", "Exclusive"],
])("%s: %s is proved", async (name, claim) => {
  const { verdict, lemmaSearch } = await proveModel(`${folder}/${name}.spec`, { only: [claim], findLemmas });
  expect([verdict, lemmaSearch?.end]).toEqual(["proved", "found"]);
});
