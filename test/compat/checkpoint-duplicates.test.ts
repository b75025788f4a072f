/**
 * Resumes searches of models with duplicated messages, which a pass may follow with further searches. Release a2a68938
 * wrote each folder with `--disk` and a low `--max-states`, and finished it with these counts.
 */
import { expect, it } from "vitest";
import { createSession } from "../e2e/docs/session.ts";
import { slowIf } from "../tiers.ts";
import { copyOfFixture, fixtures } from "./fixtures.ts";

async function resume(name: string, line: string): Promise<unknown> {
  const folder = copyOfFixture(`a2a68938/checkpoint-duplicates/${name}`);
  const args = [...`${fixtures}/a2a68938/models/${line}`.split(" "), "--disk", folder, "--resume", "--json"];
  return JSON.parse((await createSession().run(args)).output).results[0];
}

for (const [name, line, resumedFrom, states, transitions] of [
  ["block", "block.spec", 14, 39, 61],
  ["block-second", "block.spec", 39, 39, 61],
  ["bound-second", "bound.spec", 27, 27, 33],
  ["drop", "drop.spec -s Orders=3", 63, 110, 181],
  ["roomy", "roomy.spec", 67, 99, 225],
  ["unlimited", "unlimited.spec", 109, 383, 1033],
] as const)
  it(`finishes the search \`${name}\``, slowIf(name !== "block-second"), async () => {
    expect(await resume(name, line)).toMatchObject({ verdict: "holds", states, transitions, disk: { resumedFrom } });
  });

// A pass has the counts of the first search. Only a further stop shows where the second one continued.
it.each([
  ["block-second", "block.spec --max-states 60", 50],
  ["bound-second", "bound.spec --max-states 33", 30],
])(
  "continues the search with more room that was under way in `%s`",
  { tags: "slow" },
  async (name, line, resumedFrom) => {
    expect(await resume(name, line)).toMatchObject({ verdict: "inconclusive", disk: { resumedFrom } });
  },
);
