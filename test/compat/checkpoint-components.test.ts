/**
 * Resumes a search of a model whose components have temporal claims about safety. Both folders were written with
 * `check pair.spec --model Pair --disk data --max-states 100`. In the older one, a message also has no handler.
 */
import { expect, it } from "vitest";
import { createSession } from "../e2e/docs/session.ts";
import { copyOfFixture } from "./fixtures.ts";

const claims = ["A.Stays", "A.Bounded", "B.Stays", "B.Bounded"];

it.each([
  ["e171ace1c", [], claims],
  ["next", claims, []],
])("continues a search of %s with the claims that it began with", async (release, checked, leftOut) => {
  const root = `${release}/checkpoint-components`;
  const args = [`test/compat/fixtures/${root}/pair.spec`, "--model", "Pair", "--disk", copyOfFixture(`${root}/data`)];
  const [result] = JSON.parse((await createSession().run([...args, "--resume", "--json"])).output).results;
  expect(result).toMatchObject({ search: "holds", states: 21 ** 2, disk: { resumedFrom: 105 } });
  expect(result.properties.map(({ name }) => name)).toEqual(checked);
  expect((result.notChecked ?? []).map(({ name }) => name).filter((name) => claims.includes(name))).toEqual(leftOut);
});
