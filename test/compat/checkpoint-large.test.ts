/**
 * Resumes searches of an action with over 1,000 locals, and of a `match` with over 256 arms, whose code differs between
 * versions 6 and 7 of the engine. Each folder was written with `check NAME.spec --disk NAME --max-states 100`.
 */
import { expect, it } from "vitest";
import { createSession } from "../e2e/docs/session.ts";
import { copyOfFixture } from "./fixtures.ts";

it.each([
  ["a2a68938", "locals", 261],
  ["a2a68938", "arms", 260],
  ["e171ace1c", "locals", 261],
  ["e171ace1c", "arms", 260],
])("continues the search that %s started of %s.spec", async (release, name, states) => {
  const folder = copyOfFixture(`${release}/checkpoint-large/${name}`);
  const model = `test/compat/fixtures/a2a68938/checkpoint-large/${name}.spec`;
  const { output } = await createSession().run([model, "--disk", folder, "--resume", "--json"]);
  expect(JSON.parse(output).results).toMatchObject([{ verdict: "holds", states, disk: { resumedFrom: 100 } }]);
});
