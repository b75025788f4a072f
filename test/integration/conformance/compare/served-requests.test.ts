/** Tests that a step must not include another request, also if the code needs readings or shared memory to serve that. */
import { expect, it } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";

interface Extras {
  readonly now?: number;
  readonly shared?: { readonly open: boolean };
}

const cases: readonly (readonly [string, Partial<Process>, (input: Extras) => boolean])[] = [
  ["a list of instants", { readings: { sell: { now: { clock: [0, 1] } } } }, ({ now }) => now === 1],
  ["the model's clock", { readings: { sell: { now: { clock: "now" } } } }, ({ now }) => now === 1],
  ["shared memory", { uses: ["open"] }, ({ shared }) => shared!.open],
];

it.each(cases)("finds a further request that needs %s", async (_, declared, maySell) => {
  const check = (soldByAudit: number) => {
    const shop: Process = {
      ...declared,
      matching: "inferred",
      recover: () => ({ stock: 2, audited: false }),
      step({ stock, audited }, input) {
        if (input.type === "audit" && !audited)
          return { state: { stock: Math.max(0, stock - soldByAudit), audited: true } };
        if (input.type === "sell" && maySell(input as Extras) && stock > 0)
          return { state: { stock: stock - 1, audited } };
        return undefined;
      },
    };
    return lockstep("test/integration/conformance/compare/served-requests.spec", { Shop: shop });
  };
  await expect(check(0)).resolves.toBeDefined();
  await expect(check(1)).rejects.toThrow("sell counts as a client's request");
});
