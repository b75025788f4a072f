/**
 * Tests partitions and pauses. The model decides which messages arrive and which nodes take steps, and inputs that
 * depend on these faults are offered when the model enables them.
 */
import { expect, it } from "vitest";
import { lockstep, type Options, type Process } from "../../../../src/index.ts";
import { checkResult as check } from "../../../check-result.ts";
import { failureOf } from "./failure.ts";

const primary: Process = {
  recover: ({ value = 0, deposed = false }) => ({ value, deposed, waiting: false }),
  step(state, { type }) {
    const { value, deposed, waiting } = state;
    if (type === "write" && !waiting && !deposed && value < 2)
      return {
        state: { ...state, value: value + 1, waiting: true },
        store: { value: value + 1 },
        send: { type: "Copy", to: "backup", value: value + 1 },
      };
    if (type === "Copied") return { state: { ...state, waiting: false } };
    return type === "Deposed" ? { state: { ...state, deposed: true }, store: { deposed: true } } : undefined;
  },
};

const backup: Process = {
  recover: ({ value = 0, leads = false }) => ({ value, leads }),
  step(state, { type, from, value }) {
    if (type === "takeOver") return { state: { ...state, leads: true }, store: { leads: true } };
    if (type !== "Copy") return undefined;
    if (state.leads) return { send: { type: "Deposed", to: from } };
    return { state: { ...state, value }, store: { value }, send: { type: "Copied", to: from } };
  },
};

const model = new URL("primary-backup.spec", import.meta.url);
const both = { Primary: primary, Backup: backup };

it.each<NonNullable<Options["set"]>>([
  {},
  { "partition.partial": true },
  { "partition.total": 0, "pause.total": 1 },
  { "pause.total": 2 },
])("has one product state per model state with %o", async (set) => {
  const { pairs } = await lockstep(model, both, { set });
  expect(pairs).toBe((await check(model, { set })).states);
});

it("finds a backup that accepts writes from a deposed primary", async () => {
  const careless: Process = {
    ...backup,
    step(state, input, me) {
      const { value } = input;
      return input.type === "Copy" && state.leads
        ? { state: { ...state, value }, store: { value }, send: { type: "Deposed", to: input.from } }
        : backup.step(state, input, me);
    },
  };
  const report = await failureOf("primary-backup.spec", { ...both, Backup: careless });
  expect(report).toContain("takeOver");
  expect(report).toMatch(/backup.value +1 +0\n/);
});
