/** Tests that inputs which are too many to enumerate leave the comparison undecided. */
import { describe, expect, it } from "vitest";
import { lockstep, type Process, type Protocol } from "../../../../src/index.ts";

const wrongOn = (wrong: string, more: Partial<Process> = {}): Protocol => ({
  model: "large-inputs.spec",
  processes: {
    Server: {
      recover: () => ({ level: 0 }),
      step: (_state: unknown, { type }: { readonly type: string }) =>
        type === "start" ? undefined : { state: { level: type === wrong ? 2 : 1 } },
      ...more,
    },
  },
});
const huge = 2_000_000_000;

describe.each(["tables", "interpreter"] as const)("with the engine %s", (engine) => {
  it.each([
    ["put", "Argument", /inconclusive.*every\s+request\s+put/s],
    ["Note", "Field", /inconclusive.*every\s+forged\s+Note/s],
  ])("does not pass code that is wrong on %s", async (input, parameter, text) => {
    await expect(lockstep({ ...wrongOn(input), set: {} }, undefined, { engine })).rejects.toThrow("does not conform");
    const large = { ...wrongOn(input), set: { [parameter]: huge } };
    await expect(lockstep(large, undefined, { engine })).rejects.toThrow(text);
  });
});

it("compares the requests in `inputs`, however large their domain is", async () => {
  const inputs = () => [{ type: "put", from: "client", value: huge }];
  expect(
    (await lockstep({ ...wrongOn("", { inputs }), set: { Argument: huge }, accept: ["never-exercised open"] })).never,
  ).toEqual(["open"]);
});
