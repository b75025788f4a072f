/** Tests the models in `models/backend`, which users copy, and the excerpts of them in their guide. */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { prove } from "../../../src/index.ts";
import type { MutationResult } from "../../../src/output/report/mutation/index.ts";
import { createSession } from "../docs/session.ts";
import { specs } from "./expectations.ts";

const paths = specs("models/backend");

describe.each(paths)("%s", (path) => {
  it("has no weak property, and explains each surviving edit", { tags: "slow" }, async () => {
    const { code, text, output } = await createSession().run([path, "--mutate", "--strict", "--json", "-w", "1"]);
    expect(code, text).toBe(0);
    const { mutations } = JSON.parse(output) as { readonly mutations: readonly MutationResult[] };
    expect(mutations).toMatchObject([{ weakProperties: [], undecidedProperties: [] }]);
    const { edits } = mutations[0]!;
    expect(edits.length).toBeGreaterThan(10);
    expect(edits.filter(({ verdict, accepted }) => verdict !== "noticed" && !accepted)).toEqual([]);
  });

  it("is proved for all sizes, without written lemmas", { tags: "slow" }, async () => {
    const { scope } = await prove(path);
    expect(scope.arbitrary).toEqual(readFileSync(path, "utf8").match(/(?<=^param )\w+(?= = \d)/gm));
  });
});

it("the guide quotes the models exactly", () => {
  const unindented = (path: string): string => readFileSync(path, "utf8").replace(/^ +/gm, "");
  const excerpts = unindented("models/README.md").match(/(?<=^```text\n)[^`]+/gm) ?? [];
  const models = paths.map(unindented).join("");
  expect(excerpts).not.toEqual([]);
  for (const excerpt of excerpts) expect(models).toContain(excerpt);
});
