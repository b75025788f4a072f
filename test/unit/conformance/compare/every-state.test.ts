/**
 * Checks that the search misses no state, by comparing it with an independent exploration of the code without a model.
 *
 * A matching product state may have more messages in flight, because the model treats a message that a crash prevented
 * from being sent as delayed. So there are fewer product states than states of the code alone.
 *
 * The search also skips timers that expire without effect, because everything that can happen after such an expiry can
 * also happen before it. With three managers and two crashes, this reduces 6,361 product states to 4,891.
 */
import { expect, it } from "vitest";
import { files } from "../../../../src/api/model-file.ts";
import { createMachine } from "../../../../src/checker/interpreter/index.ts";
import { Calls } from "../../../../src/conformance/compare/code/calls.ts";
import { nodesOf } from "../../../../src/conformance/compare/code/membership.ts";
import { CodeNode } from "../../../../src/conformance/compare/code/node.ts";
import { Values } from "../../../../src/conformance/compare/code/values.ts";
import { ModelSide } from "../../../../src/conformance/compare/product/model-side.ts";
import type { ProductState } from "../../../../src/conformance/compare/product/product-state.ts";
import { Successors } from "../../../../src/conformance/compare/product/successors.ts";
import { jobsOf } from "../../../../src/runs/jobs.ts";
import { reachableStates, textOf } from "./reference-explorer.ts";
import { coordinator, manager } from "./two-phase-commit.ts";

const processes = { Coordinator: coordinator, ResourceManager: manager };

/** Returns all reachable product states. */
function productStatesOf(set: { readonly [name: string]: number }): readonly ProductState[] {
  const selected = jobsOf("models/two-phase-commit.spec", { config: "recovers", set }, files);
  if ("diagnostics" in selected) throw new Error(selected.diagnostics[0]?.message);
  const [{ model }] = selected.jobs;
  const values = new Values();
  const nodes = nodesOf(model, processes).map(
    (one) => new CodeNode(processes[one.code as keyof typeof processes], one, model, values),
  );
  const side = new ModelSide(createMachine(model), nodes);
  const successors = new Successors({ nodes, model: side, unbounded: () => undefined, values, calls: new Calls() });
  const known = new Map<string, ProductState>();
  const add = (pair: ProductState) => {
    const key = [...pair.nodes.map(({ id }) => id), ...pair.states.map((state) => side.projection.key(state))].join(
      "\n",
    );
    if (!known.has(key)) known.set(key, pair);
  };
  for (const pair of successors.first() as readonly ProductState[]) add(pair);
  for (const pair of known.values())
    for (const successor of successors.of(pair)) if (successor.kind === "pair") add(successor.pair);
  return [...known.values()];
}

it.each([
  [0, 51, 51],
  [1, 301, 261],
])("visits every state that the code can reach with %i crashes", (crashes, alone, together) => {
  const states = reachableStates(
    processes,
    { Coordinator: ["coordinator"], ResourceManager: ["r1", "r2"] },
    { Coordinator: ["abort", "commit"], ResourceManager: ["prepare", "chooseToAbort"] },
    crashes,
  );
  const pairs = productStatesOf({ Managers: 2, "crash.total": crashes });
  const sentBy = new Map<string, (readonly string[])[]>();
  for (const {
    nodes,
    states: [state],
  } of pairs) {
    const key = textOf(nodes.map(({ memory, disk, timers }) => ({ memory, disk, timers })));
    const sent = state!.envelopes(0).map(({ envelope: { message, from, to } }) => `${message.name} ${from} ${to}`);
    sentBy.set(key, [...(sentBy.get(key) ?? []), sent]);
  }
  const missed = states.filter(
    ({ nodes, sent }) => !sentBy.get(textOf(nodes))?.some((found) => sent.every((one) => found.includes(one))),
  );
  expect(missed).toEqual([]);
  expect([states.length, pairs.length]).toEqual([alone, together]);
});
