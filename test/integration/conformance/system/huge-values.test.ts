/** Tests that a huge error or value from the user's code gives a short report. */
// @module-tag slow
import { expect, it } from "vitest";
import { explore, lockstep, simulate } from "../../../../src/index.ts";
import { conformResult } from "../../../conform-result.ts";
import { counter, counterModel, definitionOf, failureOf, rejectionOf, toured } from "./systems.ts";

const huge = "x".repeat(2e7);
const throwing = (error) => () => {
  throw error;
};
const fail = throwing(new Error(huge));
const pureModel = "process P as p {\n volatile on: Bool = False\n action go { on := True }\n}";
const modelOf = (text) => definitionOf(text, counter()).model;

it.each([
  ["a handler", () => toured(counterModel, counter({ add: fail }))],
  ["a handler, as a string", () => toured(counterModel, counter({ add: throwing(huge) }))],
  ["a handler, as a cause", () => toured(counterModel, counter({ add: throwing(new Error("", { cause: { huge } })) }))],
  ["a process", () => lockstep(modelOf(pureModel), { P: { recover: () => ({ on: false }), step: fail } })],
  [
    "a mapping",
    () =>
      conformResult(modelOf(counterModel), { lines: [{}] }, { mapping: { read: fail } }).then(({ report }) =>
        throwing(new Error(report))(),
      ),
  ],
  ["a node of `explore`", () => explore({ nodes: { node: async () => fail() } })],
  ["a condition of `explore`", () => explore({ nodes: { node: async () => {} }, atEnd: fail })],
])("shortens an error that is thrown by %s", async (_, check) => {
  const { message } = await rejectionOf(check());
  expect(message).toContain("x…");
  expect(message.length).toBeLessThan(15_000);
});

it.each([
  ["compare", (definition) => lockstep(definition)],
  ["simulate", (definition) => simulate(definition, { seeds: 1 })],
])("shortens the message of a contract in %s", async (_, check) => {
  const processes = { P: { recover: () => ({ on: false }), step: () => ({ state: { on: true } }) } };
  const { message } = await rejectionOf(
    check({ model: modelOf(pureModel), processes, contract: { rule: () => huge } }),
  );
  expect(message).toContain("x…");
  expect(message.length).toBeLessThan(15_000);
});

const bytes = Buffer.alloc(5e7);

it.each(
  [
    ["No | Yes = No", "No", bytes, '{"type":"Buffer","data":[0,0,'],
    ["No | Yes = No", "No", { body: bytes }, '{"body":{"type":"Buffer"'],
    ["No | Yes = No", "No", huge, "x… where the model expects No, Yes"],
    ["Seq<0..1, 3> = []", [], Array(1e6).fill(0), "1000000 items where the model expects at most 3"],
    ["Map<0..0, Bool> = { k: False for k in 0..0 }", { 0: false }, bytes, "50000000 items"],
  ].map(([type, initial, value, words]) => ({ type, words, show: (n) => (n === 0 ? initial : value) })),
)("shortens a value that is shown for $type: $words", async ({ type, words, show }) => {
  const system = counter({}, { shows: ({ n }) => ({ n, value: show(n) }) });
  const { text } = await failureOf(`${counterModel}\nstate value: ${type}`, system);
  expect(text).toContain(words);
  expect(text.length).toBeLessThan(1000);
});

it("accepts a long list that fits its type", async () => {
  const model = `${counterModel}\nstate all: Set<1..1001, 1001> = { i for i in 1..1001 }`;
  const all = Array.from({ length: 1001 }, (_, at) => at + 1);
  const { system } = await toured(model, counter({}, { shows: ({ n }) => ({ n, all }) }));
  expect(system?.tours).toMatchObject({ positions: 3, untried: 0 });
});
