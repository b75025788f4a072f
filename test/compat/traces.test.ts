/** The counterexamples and witnesses that releases saved with `--trace-out` still replay. */
import { readdirSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { createSession } from "../e2e/docs/session.ts";
import { slowIf } from "../tiers.ts";
import { fixtures, releasesWith } from "./fixtures.ts";
import { useProject } from "./project.ts";

const project = useProject();

const tracesIn = (fixture: string): readonly string[] =>
  readdirSync(`${fixtures}/${fixture}`).filter((name) => name.endsWith(".itf.json"));

describe.each(releasesWith("counterexamples"))("the traces of %s", (release) => {
  it.each(tracesIn(`${release}/counterexamples`))("%s replays", async (name) => {
    const path = `${fixtures}/${release}/counterexamples/${name}`;
    const { code, text } = await createSession().run(["--replay", path, "--json"]);
    expect(text).toContain('"verdict": "confirmed"');
    expect(code).toBe(0);
  });
});

describe.each(releasesWith("bundled-traces"))("the traces of bundled models and their variants by %s", (release) => {
  for (const name of tracesIn(`${release}/bundled-traces`))
    it(`${name} replays`, slowIf(!name.startsWith("raft.")), async () => {
      const folder = project.folderOf(`${release}/bundled-traces`);
      const { code, text } = await project.run(folder, ["--replay", name, "--json"]);
      expect(text).toContain('"verdict": "confirmed"');
      expect(code).toBe(0);
    });
});

it("a choice is saved like the same value in a state", async () => {
  const session = createSession();
  await session.run([`${fixtures}/e171ace1c/counterexamples/picks.spec`, "--trace-out", "t.json"]);
  const { states } = JSON.parse(String(session.files.get("t.json")));
  for (const { "mbt::nondetPicks": picks, last, pair, opt } of states.slice(1))
    expect([picks.op.value, picks.p.value, picks.o.value]).toEqual([last, pair, opt]);
  expect(states).toHaveLength(3);
});
