/** Tests that code which cannot be checked is an error, and that only code which fails is a violation. */
// @module-tag node
import path from "node:path";
import { describe, expect, it } from "vitest";
import { asyncProcess, lockstep, type Process, type Protocol, rules, simulate } from "../../../../src/index.ts";

const model = path.join(import.meta.dirname, "gate.spec");
const service = (name: string) => asyncProcess(path.join(import.meta.dirname, "services/gates.mjs"), { export: name });
const stepping = (step: (...given: never[]) => unknown) => ({ recover: () => ({ isOpen: false }), step }) as Process;

const error = { verdict: "error", rule: "unexplorable-code" };
const violated = { verdict: "violated" };

describe.each([
  ["lockstep", (protocol: Protocol) => lockstep(protocol)],
  ["simulate", (protocol: Protocol) => simulate(protocol, { seeds: 1 })],
])("%s", (_name, check) => {
  const failureOf = (Gate: Process) => check({ model, processes: { Gate } }).catch((problem) => problem);

  it.each([
    ["is async", stepping(async () => {}), error],
    ["has an async rule", stepping(rules({ open: (async () => {}) as never })), error],
    ["returns an unknown field", stepping(() => ({ sate: {} })), error],
    ["throws", stepping(() => JSON.parse("")), violated],
  ])("classifies a step that %s", async (_what, Gate, expected) => {
    const { checks, message } = await failureOf(Gate);
    expect(checks[0]).toMatchObject(expected);
    expect(message.includes("cannot be checked")).toBe(expected === error);
    expect(message.includes("✗")).toBe(expected === violated);
  });

  it.each([
    ["spawning", error],
    ["spawningAtStart", error],
    ["waiting", error],
    ["throwing", violated],
  ])("classifies the service `%s`", { tags: "slow" }, async (name, expected) => {
    const { checks } = await failureOf(service(name));
    expect(checks[0]).toMatchObject(expected);
    expect(checks[0].reason.includes("a definition with `system`")).toBe(expected === error);
    expect(checks[0].reason).not.toMatch(/`load`|a store/);
  });
});

it("does not call an impure step wrong", async () => {
  const Gate = stepping(() => ({ state: { isOpen: false, at: Date.now() } }));
  await expect(lockstep(model, { Gate })).rejects.toMatchObject({ checks: [error, { rule: "side-effect" }] });
});
