/** Tests that a library call does not silently lose a part of what the caller or the definition asks for. */
import { afterEach, expect, it, vi } from "vitest";
import { Cancelled, Supervisor } from "../../../src/base/support/index.ts";
import { explore, load, lockstep, prove, simulate } from "../../../src/index.ts";
import { checkResult as check } from "../../check-result.ts";
import { conformResult } from "../../conform-result.ts";

afterEach(() => vi.restoreAllMocks());

const file = new URL("tally.spec", import.meta.url);
const counterUpTo = (limit: number) => ({
  recover: () => ({ total: 0 }),
  step: ({ total }, { type }) => (type === "add" && total < limit ? { state: { total: total + 1 } } : undefined),
});
/** It conforms only if `Max` is at least 2. */
const processes = { Server: counterUpTo(2) };
const emitted = () => vi.spyOn(process, "emitWarning").mockImplementation(() => {});

it.each([{ config: "small" }, { set: { Max: 1 } }])("an undefined option keeps the definition's %o", async (own) => {
  const options = { config: undefined, set: undefined };
  await expect(lockstep({ model: file, processes, ...own }, {}, options)).rejects.toThrow("does not allow");
});

it("the option `set` keeps the other entries of the definition's", async () => {
  await expect(lockstep({ model: file, processes, set: { Max: 1 } }, {}, { set: { Step: 1 } })).rejects.toThrow(
    "Max=1",
  );
});

it.each([Promise.resolve(processes), new Map(Object.entries(processes)), () => processes])(
  "refuses the processes %o",
  (given) => expect(lockstep({ model: file, processes }, given)).rejects.toThrow("`processes` must be an object"),
);

it("every function uses the configuration that comes with a model", async () => {
  const model = { file, config: "small" };
  expect((await load(model)).config).toBe("small");
  expect((await load(model, { config: "default" })).config).toBe("default");
  const missing = { file, config: "absent" };
  await expect(check(missing)).rejects.toThrow("`absent`");
  await expect(prove(missing)).rejects.toThrow("`absent`");
  await expect(explore({ nodes: { a: () => {} }, model: missing, as: () => ({}) })).rejects.toThrow("`absent`");
});

it("a check of code fails if a later model of the file is left out", async () => {
  const protocol = { model: new URL("two-tallies.spec", import.meta.url), processes };
  await expect(lockstep(protocol)).rejects.toThrow("not against Tight");
  await expect(simulate(protocol, { seeds: 1 })).rejects.toThrow("not against Tight");
  await lockstep({ ...protocol, accept: ["first-model"] });
});

it("`steps` warns once about a step that fails", async () => {
  const warn = emitted();
  const model = await load({ file: "m.spec", text: "model M\nstate x: 0..1 = 1\naction up { x += 1 }\n" });
  const [start] = model.start();
  expect([model.steps(start), model.steps(start)]).toEqual([[], []]);
  expect(warn.mock.calls).toEqual([[expect.stringContaining("a step of `up` that fails"), "LockstepWarning"]]);
});

it("simulates sizes that differ only in the target of a fault", async () => {
  const model = new URL("tallies.spec", import.meta.url);
  const sizes = [{ "crash.who": "s1" }, { "crash.who": "s2" }];
  const result = await simulate({ model, processes }, { seeds: 2, sizes });
  expect(result.sizes?.map(({ set }) => set)).toEqual([{}, ...sizes]);
});

it("warns if the definition's `set` overrides the configuration that the caller selects", async () => {
  const protocol = { model: file, processes, set: { Max: 2 } };
  await lockstep({ ...protocol, config: "small" }, {}, { config: "small" });
  await lockstep(protocol, {}, { config: "small", set: { Max: 2 } });
  await lockstep({ ...protocol, set: { Max: 1 } }, { Server: counterUpTo(1) }, { config: "small" });
  await expect(lockstep(protocol, {}, { config: "small" })).rejects.toThrow("`Max` is 2, because");
  const searched = { ...protocol, searches: { small: { config: "small" } } };
  await expect(lockstep(searched, {}, { search: "all" })).rejects.toThrow("`Max` is 2, because");
  await expect(lockstep(searched)).rejects.toThrow('accept: ["overridden-setting"],');
  await lockstep({ ...searched, accept: ["overridden-setting"] });
});

it("refuses the properties of a model that a call would ignore", async () => {
  expect((await check({ file, config: "small", kinds: undefined })).report).toBe("");
  for (const call of [check, load, prove])
    await expect(call({ file, set: { Max: 9 } })).rejects.toThrow("`set` in the model would be ignored");
  const options = { mapping: { read: (line) => line }, strict: true };
  const lines = [{ key: "k", node: "server", action: "add" }];
  expect((await conformResult({ file }, { lines }, options)).report).toBe("");
  await expect(conformResult({ file, config: "small" }, { lines }, options)).rejects.toThrow("`config` in the model");
});

it("`simulate` refuses options where `lockstep` takes them", async () => {
  const simulated = simulate({ model: file, processes }, { seeds: 1 }, { config: "small" });
  await expect(simulated).rejects.toThrow("there is no third argument");
});

it("`check` is undecided if a limit ends the search for warnings", async () => {
  const { runBriefly } = Supervisor.prototype;
  vi.spyOn(Supervisor.prototype, "runBriefly").mockImplementation(function (this: Supervisor, work) {
    if (String(work).includes("vacuityOf")) throw new Cancelled("time");
    return runBriefly.call(this, work);
  });
  expect((await check(file)).report).toContain("1 other check is undecided");
});

it("`simulate` warns if the definition's `set` overrides the configuration that the caller selects", async () => {
  const protocol = { model: file, processes, set: { Max: 2 } };
  const options = { config: "small", seeds: 1 };
  await simulate({ ...protocol, config: "small" }, options);
  await simulate({ ...protocol, runs: { Max: 2 } }, options);
  await simulate(protocol, { ...options, set: { Max: 2 } });
  await expect(simulate(protocol, options)).rejects.toThrow("`Max` is 2, because");
});

it.each([[{ model: file, processes }], [["tally.spec"]]])("`check` says that %j is not a model", async (given) => {
  await expect(check(given)).rejects.toThrow("the model must be a path");
});
