/** Tests that fitting a model to a log never loosens the limit of an invariant without a warning. */
import { describe, expect, it } from "vitest";
import type { Mapping } from "../../../../src/index.ts";
import { conformResult, outcomeOf } from "../../../conform-result.ts";
import { read } from "../../../unit/traces/logs/keys/order-logs.ts";

const header = {
  trace: "lockstep/1",
  model: "M",
  nodes: ["app"],
  logged: { variables: [], args: true, msg: false, pre: false, faults: true },
  order: [],
};

interface Given extends Pick<Mapping, "bounds"> {
  readonly set?: Readonly<Record<string, number>>;
  readonly constants?: Readonly<Record<string, number>>;
}

/** Returns the verdict and the warnings for a log in which `n` and `tries` become 5. */
async function check(isOwnFormat: boolean, invariant: string, { bounds = {}, set = {}, constants = {} }: Given = {}) {
  const text = `model M
    param Max = 3
    state n: 0..Max = 0
    state tries: 0..Max + 1 = 0
    state isDead: Bool = False
    state seen: Set<0..Max> = {0}
    action jump { n += 5; tries += 5 }
    invariant P: ${invariant}`;
  const event = { action: "jump" };
  const lines = isOwnFormat
    ? [{ ...header, constants }, { node: "app", i: 1, ...event }, { end: { app: 1 } }]
    : [event];
  const mapping = { ...(!isOwnFormat && { read }), bounds };
  return outcomeOf(await conformResult({ file: "m.spec", text }, { lines }, { mapping, set }));
}

const warned = "unknown widened-type";

describe.each([
  ["a service's log", false],
  ["Lockstep's format", true],
])("%s", (_, isOwnFormat) => {
  it("prefers a setting to the mapping's `bounds`", async () => {
    const bounds = { Max: 100 };
    expect(await check(isOwnFormat, "tries <= Max", { bounds })).toBe(warned);
    expect(await check(isOwnFormat, "tries <= Max", { bounds, set: { Max: 3 } })).toBe("violated");
    if (isOwnFormat) expect(await check(true, "tries <= Max", { bounds, constants: { Max: 3 } })).toBe("violated");
  });

  it.each([
    ["n < Max", warned],
    ["n >= Max => isDead", warned],
    ["n <= Max", warned],
    // These also hold on this log with the written value.
    ["n = Max => isDead", "accepted"],
    ["Max != n", "accepted"],
    ["isDead => n = Max", "accepted"],
    ["n < Max => not isDead", "accepted"],
    ["forall k in seen: k < Max", "accepted"],
    ["forall k in 0..Max: k < Max or not isDead", "accepted"],
  ])("judges `%s` at the end of a raised type: %s", async (invariant, outcome) => {
    expect(await check(isOwnFormat, invariant)).toBe(outcome);
  });
});
