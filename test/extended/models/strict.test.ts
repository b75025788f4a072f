/** Tests that the bundled models pass `--all --strict`. */
import { expect, it } from "vitest";
import { models } from "../../e2e/models/expectations.ts";
import { runLine } from "../../integration/apps/cli/option-effects.ts";

it.each(models)("%s", async (path) => {
  const { checks } = JSON.parse((await runLine(`${path} --all --strict --json`, {})).output);
  const failed = checks.filter(({ verdict }) => verdict !== "holds").map(({ rule }) => rule);
  expect(failed).toEqual([]);
});
