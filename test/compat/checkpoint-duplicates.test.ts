/**
 * Resumes searches of models with duplicated messages. Release a2a68938 wrote each folder with `--disk` and a low
 * `--max-states`. There a duplicate took room, which can change a result only if a network is full.
 */
import { expect, it } from "vitest";
import { createSession } from "../e2e/docs/session.ts";
import { slowIf } from "../tiers.ts";
import { copyOfFixture, fixtures } from "./fixtures.ts";

async function search(line: string, ...flags: readonly string[]) {
  const args = [...`${fixtures}/a2a68938/models/${line}`.split(" "), ...flags, "--json"];
  return JSON.parse((await createSession().run(args)).output).results[0];
}

const resume = (name: string, line: string) =>
  search(line, "--disk", copyOfFixture(`a2a68938/checkpoint-duplicates/${name}`), "--resume");

it("continues a search in which a full network would be an error", async () => {
  const counts = { verdict: "holds", states: 99, transitions: 225 };
  expect(await resume("roomy", "roomy.spec")).toMatchObject({ ...counts, disk: { resumedFrom: 67 } });
  expect(await search("roomy.spec")).toMatchObject(counts);
});

it("starts such a search again if it then overflows without the room for duplicates", { tags: "slow" }, async () => {
  const resumed = await resume("tight", "tight.spec");
  expect(resumed).toMatchObject({
    verdict: "holds",
    states: (await search("tight.spec")).states,
    disk: { restarted: true },
  });
});

for (const [name, line] of [
  ["block", "block.spec"],
  ["block-second", "block.spec"],
  ["bound-second", "bound.spec"],
  ["drop", "drop.spec -s Orders=3"],
  ["unlimited", "unlimited.spec"],
] as const)
  it(`starts the search \`${name}\` again, and says so`, slowIf(name !== "block-second"), async () => {
    const { states, transitions } = await search(line);
    const resumed = await resume(name, line);
    expect(resumed).toMatchObject({ verdict: "holds", states, transitions, disk: { restarted: true } });
    expect(resumed.disk).not.toHaveProperty("resumedFrom");
  });
