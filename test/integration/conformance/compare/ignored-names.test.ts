/** Tests that no name in a definition is ignored silently, and that a check which matched no action is undecided. */

import { expect, it } from "vitest";
import { lockstep, type Process, type Protocol, rules, simulate } from "../../../../src/index.ts";
import { resultOf } from "../../../outcome.ts";

/** A server that keeps the holder in `field`. */
const serverWith = (field: string): Process => ({
  recover: () => ({ isOpen: false }),
  step(state, { type, person }) {
    if (type === "unlock") return { state: { ...state, isOpen: true } };
    return type === "claim" && person && !state[field] ? { state: { ...state, [field]: person } } : undefined;
  },
});
const [server, renamed] = [serverWith("holder"), serverWith("owner")];
const owner = (state: { readonly owner?: string }) => state.owner;

const desk = (code: object, more: object = {}): Protocol => ({
  model: "desk.spec",
  processes: { Server: { ...server, matching: "inferred", ...code } },
  ...more,
});

const clock = { clock: [0, 5000] };
/** Wrong after a second: it closes the desk. */
const closesLate: Process["step"] = (state, input, me) =>
  input.now > 1000 ? { state: { ...state, isOpen: false } } : server.step(state, input, me);
const goalOf = (more: object) => ({ goal: { missing: () => undefined, ...more } });
const inputsOf = (more: object) => ({
  inputs: () => [{ type: "claim", person: "p1" }, more].map((input) => ({ ...input, from: "client" })),
});
const asking = (more: object) => ({
  properties: () => ({}),
  *workload() {
    yield { request: { type: "claim", person: "p1" }, within: 0, ...more };
  },
});
const misspeltRule = rules({
  unlokc: ({ update }) => update({ isOpen: true }),
  claim: ({ state, update }, { person }) => update({ holder: state.holder ?? person }),
});

const texts = ({ warnings = [] }: Pick<Awaited<ReturnType<typeof lockstep>>, "warnings">) =>
  warnings
    .filter(({ rule }) => rule !== "never-exercised")
    .map(({ rule, message, hint }) => `${rule}: ${message}; ${hint}`);

it.each<[string, Protocol, RegExp]>([
  ["a key of `shows`", desk({ shows: { holdr: owner } }), /^ignored-name: `holdr`.*mean `holder`/],
  ["a qualified key", desk({ shows: { "Sever.holder": owner } }), /mean `Server.holder`/],
  ["a function as `shows`", desk({ shows: owner }), /because it is a function/],
  ["an `Option` under another name", desk(renamed), /^absent-variable: .*never has a field `holder`/],
  ["an `Option` that is never shown", desk({ shows: { holder: owner } }), /only returns `undefined`/],
  ["a key of `goal`", desk({}, goalOf({ request: [{ type: "unlock" }] })), /mean `requests`/],
  ["a recipient", desk({}, goalOf({ requests: [{ type: "unlock", to: "sever", once: true }] })), /is never sent/],
  ["a `Map` as `contract`", desk({}, { contract: new Map([["never", () => "wrong"]]) }), /`contract` checks nothing/],
  ["a promise as `output`", desk({}, { output: Promise.resolve({}) }), /`output` checks nothing.*Promise/],
  ["a key of `values`", desk({}, { values: { Persn: String } }), /mean `Person`/],
  ["a key of `model`", desk({}, { model: { file: "desk.spec", confg: "large" } }), /mean `config`/],
  ["an input of `readings`", desk({ step: closesLate, readings: { Unlock: { now: clock } } }), /mean `unlock`/],
  ["readings for no input", desk({ readings: { expire: { now: clock } } }), /`expire` were not tried/],
  ["a field of `readings`", desk({ step: closesLate, readings: { unlock: { time: clock } } }), /but reads `now`/],
  ["a rule", desk({ step: misspeltRule }), /rule `unlokc`.*mean `unlock`/],
  ["a type in `inputs`", desk(inputsOf({ type: "unlok" })), /mean `unlock`/],
  ["a parameter in `inputs`", desk(inputsOf({ type: "claim", persn: "p2" })), /mean `person`/],
])("warns of %s", async (_name, protocol, text) => {
  expect(texts(await resultOf(lockstep(protocol)))).toEqual([expect.stringMatching(text)]);
  expect(texts(await resultOf(simulate(protocol, { seeds: 3 })))).toEqual([expect.stringMatching(text)]);
});

it("warns of a request of the goal that the code ignores", async () => {
  const protocol = desk({}, goalOf({ requests: [{ type: "unlok", once: true }] }));
  expect(texts(await resultOf(lockstep(protocol)))).toEqual([expect.stringContaining("mean `unlock`")]);
});

it.each<[string, Protocol, RegExp]>([
  ["a key that the workload yields", desk({}, asking({ too: "server" })), /mean `to`/],
  ["a rule in place of `properties`", desk({}, { properties: () => undefined }), /`properties` checks nothing/],
  ["a key of Byzantine code", desk({}, { byzantine: { Server: { ...server, reading: {} } } }), /mean `readings`/],
])("warns of %s in a simulation", async (_name, protocol, text) => {
  expect(texts(await resultOf(simulate(protocol, { seeds: 3 })))).toEqual([expect.stringMatching(text)]);
});

it("only notes a name that a narrowed run has not used", async () => {
  const protocol = desk({ readings: { Unlock: { now: clock } } });
  const warnings = [{ rule: "ignored-name", severity: "note" }];
  expect(await lockstep(protocol, {}, { maxStates: 3, partial: true })).toMatchObject({ warnings });
  expect(await simulate(protocol, { seeds: 1 })).toMatchObject({ warnings });
});

it("does not list unused readings as tried, and fails the check", async () => {
  const protocol = desk({ step: closesLate, readings: { Unlock: { now: clock } } });
  expect((await resultOf(lockstep(protocol))).readings).toBeUndefined();
  await expect(lockstep(protocol)).rejects.toThrow("did you mean `unlock`?");
});

it.each<[string, Protocol, RegExp]>([
  ["late behaviour", desk({ step: closesLate, readings: { unlock: { now: clock } } }), /does not allow/],
  ["an unanswered request", desk({}, goalOf({ requests: [{ type: "unlock" }] })), /no node answered unlock/],
  ["a property of a process", desk({ show: {} }), /mean `shows`/],
  ["a name in place of a function", desk({ shows: { holder: "owner" } }), /must be a function of the state/],
  ["a request without a list", desk({}, goalOf({ requests: { type: "unlock" } })), /must be a list/],
])("rejects %s", async (_name, protocol, text) => {
  await expect(lockstep(protocol)).rejects.toThrow(text);
});

const setsTimer: Process["step"] = (state, input, me) =>
  input.type === "start" ? { later: { type: "Unlock", after: 10 } } : server.step(state, input, me);

it.each<[string, Protocol]>([
  ["an `Option` that is absent until it is set", desk({})],
  ["a mapped `Option`", desk({ ...renamed, shows: { "Server.holder": owner } }, asking({}))],
  ["an uncompared `Option`", desk({ ...renamed, uncompared: ["holder"] })],
  ["readings for a timer", desk({ step: setsTimer, readings: { Unlock: { now: clock } } })],
  ["readings for a fault that the model lacks", desk({ readings: { restart: { now: clock } } })],
])("accepts %s", async (_name, protocol) => {
  await lockstep(protocol);
  await simulate(protocol, { seeds: 3 });
});

it("rejects a simulated run whose wrong step is visible only through a qualified key of `shows`", async () => {
  // Wrong: a claim takes the desk from its holder.
  const step: Process["step"] = (state, input, me) =>
    input.type === "claim" ? { state: { ...state, owner: input.person } } : renamed.step(state, input, me);
  // The workload makes `simulate` validate traces.
  function* workload() {
    yield { request: { type: "unlock" }, within: 0 };
    for (const person of ["p1", "p2"]) yield { request: { type: "claim", person }, within: 0 };
  }
  const protocol = desk({ step, shows: { "Server.holder": owner } }, { ...asking({}), workload });
  await expect(simulate(protocol, { seeds: 3, validate: "all" })).rejects.toMatchObject({
    checks: expect.arrayContaining([expect.objectContaining({ verdict: "violated" })]),
  });
});

it("is undecided if the code changes its state but matches no action", async () => {
  const protocol = desk({ ...renamed, inputs: () => [{ type: "claim", person: "p1", from: "client" }] });
  const checks = [
    { verdict: "undecided", reason: expect.stringContaining("matches an action of the model") },
    { rule: "absent-variable" },
  ];
  await expect(lockstep(protocol)).rejects.toMatchObject({ checks });
  await expect(simulate(protocol, { seeds: 3 })).rejects.toMatchObject({ checks });
});
