/** Checks the code of a process `Box` in the tests of the rules for requests. */
import { expect } from "vitest";
import { lockstep, type Options, type Process } from "../../../../src/index.ts";

export const listed =
  (...types: string[]) =>
  () =>
    types.map((type) => ({ type, from: "client" }));

/** Returns "passes" or the report of a check, by default with inferred matching. Both engines and the replay of a failure must agree. */
export async function verdictOf(model: string, Box: Process, options: Options = {}): Promise<string> {
  const run = (more: Options) =>
    lockstep(model, { Box: { matching: "inferred", ...Box } }, { ...options, ...more }).then(
      () => ({ message: "passes", replay: undefined }),
      (error: Error & { replay?: string[] }) => error,
    );
  const titleOf = ({ message }: { message: string }) => message.trim().split(/ {4}|\n/)[0];
  const first = await run({});
  expect(titleOf(await run({ engine: "interpreter" }))).toBe(titleOf(first));
  if (first.replay) expect(titleOf(await run({ replay: first.replay }))).toBe(titleOf(first));
  return first.message.replace(/\s+/g, " ");
}
