/** A search that cannot be continued stays as it is, with the manifest that its release needs. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createSession } from "../e2e/docs/session.ts";
import { slowIf } from "../tiers.ts";
import { copyOfFixture, fixtures } from "./fixtures.ts";

const contentsOf = (folder: string) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => [join(parentPath, name), readFileSync(join(parentPath, name), "hex")]);

for (const [stored, model] of [
  ["a2a68938/checkpoint-duplicates/block-second", "a2a68938/models/block.spec"],
  ["a2a68938/checkpoint-deadlocks/redelivery", "a2a68938/checkpoint-deadlocks/redelivery.spec"],
  ["9312cc89/checkpoint-faults/replies", "9312cc89/checkpoint-faults/replies.spec"],
] as const)
  it(`starts beside ${stored}, and then continues the new search`, slowIf(!stored.includes("redelivery")), async () => {
    const folder = copyOfFixture(stored);
    const before = contentsOf(folder);
    const search = async (...args: readonly string[]) =>
      JSON.parse((await createSession().run([`${fixtures}/${model}`, "-w", "1", "--json", ...args])).output).results[0];
    const { disk } = await search("--disk", folder, "--resume", "--max-states", "1");
    expect(disk.restarted).toBe(true);
    expect(before.map(([path]) => path)).toContain(join(disk.keptFolder, "checkpoint.json"));
    const second = await search("--disk", folder, "--resume");
    const { verdict, states, transitions } = await search();
    expect(second).toMatchObject({ verdict, states, transitions, disk: { resumedFrom: disk.savedStates } });
    expect(second.disk).not.toHaveProperty("restarted");
    expect(contentsOf(folder)).toEqual(expect.arrayContaining(before));
  });

it("stores the texts of an earlier release's search when it is resumed, so that comments may then change", async () => {
  const root = "a2a68938/checkpoint-deadlocks";
  const [folder, session] = [copyOfFixture(`${root}/terminal`), createSession(200)];
  const text = readFileSync(`${fixtures}/${root}/terminal.spec`, "utf8");
  const resume = async (spec: string) => {
    session.files.set("m.spec", spec);
    return (await session.run(["m.spec", "--disk", folder, "--resume"])).code;
  };
  expect([await resume(`// Edited\n${text}`), await resume(text), await resume(`// Edited\n${text}`)]).toEqual([
    151, 0, 0,
  ]);
});

it("gives a new search a numbered folder, which the release that wrote the manifest does not delete", async () => {
  const root = "a2a68938/checkpoint-deadlocks";
  const [folder, session] = [copyOfFixture(`${root}/terminal`), createSession(200)];
  const names = () => readdirSync(join(folder, "lockstep-search")).filter((name) => !name.endsWith(".json"));
  await session.run([`${fixtures}/${root}/terminal.spec`, "--disk", folder, "--resume"]);
  const before = names();
  session.files.set("m.spec", "model Other\nstate n: 0..3 = 0\naction up { n := (n + 1) mod 4 }\n");
  await session.run(["m.spec", "--disk", folder, "--max-states", "1"]);
  expect((await session.run(["m.spec", "--disk", folder, "--resume"])).text).toContain("resumed at");
  expect(names().filter((name) => !before.includes(name))).toEqual([expect.stringMatching(/^Other\..*\.2$/)]);
});
