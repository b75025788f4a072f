/**
 * Accounts for the states of stateful programs that a search has merged: tests a sample, confirms a trace without
 * merging, and summarizes both for the verdict.
 */

import { cached } from "../../base/support/index.ts";
import type { MergedStates } from "../protocol/definition/index.ts";
import { ImplementationError } from "../protocol/runtime/index.ts";
import type { CodeNode, Input } from "./code/node.ts";
import { type Sides, sharedIn, startOf } from "./product/outcome.ts";
import type { Divergence, ProductEvent, ProductState } from "./product/product-state.ts";
import { MergeTests } from "./program/merge-tests.ts";
import type { StateGraph } from "./program/state-graph.ts";

const testsOfGraphs = new WeakMap<StateGraph, MergeTests>();

/** Tests a sample of the node's merged states, if it is a stateful program. Throws if two of them differ. */
export function testMerges({ stateGraph }: CodeNode): void {
  if (stateGraph?.isResponsive) cached(testsOfGraphs, stateGraph, () => new MergeTests(stateGraph)).run();
}

/** Returns one entry for each process type of which states were merged. */
export function mergedStatesOf(nodes: readonly CodeNode[]): readonly MergedStates[] {
  return sumOfMergedStates(
    nodes.flatMap(({ stateGraph: graph, parts }): MergedStates[] => {
      if (!graph || graph.merges.length === 0) return [];
      const { identity, assumption } = graph.greeting;
      const by = identity === "history" ? "unchanged" : identity;
      const counts = { merges: graph.merges.length, tested: graph.testedMerges.size };
      return [{ process: parts[0]!.kind.name, by, ...(assumption !== undefined && { assumption }), ...counts }];
    }),
  );
}

/** Adds up the entries of each process type. */
export function sumOfMergedStates(entries: readonly MergedStates[]): readonly MergedStates[] {
  const sums = new Map<string, MergedStates>();
  for (const entry of entries) {
    const { merges = 0, tested = 0 } = sums.get(entry.process) ?? {};
    sums.set(entry.process, { ...entry, merges: merges + entry.merges, tested: tested + entry.tested });
  }
  return [...sums.values()];
}

/**
 * Gives each stateful program exactly the inputs of a trace. Returns a divergence to report instead if an answer differs
 * from the one that the search used.
 */
export function refutationOf(trace: Divergence, sides: Omit<Sides, "calls">): Divergence | undefined {
  const isInDoubt = ({ stateGraph: graph }: CodeNode) => graph && (graph.isWalked || graph.merges.length > 0);
  if (trace.pair.nodes.length === 0 || !sides.nodes.some(isInDoubt)) return undefined;
  if (!sides.nodes.every(({ stateGraph }) => stateGraph?.isResponsive ?? true)) return undefined;
  try {
    for (const { node, disk, inputs } of incarnationsIn(trace, sides)) {
      const path = node.stateGraph?.pathOf(disk, inputs) ?? [];
      if (path.length > 0) node.stateGraph!.verify(path);
    }
    return undefined;
  } catch (implementationError) {
    if (implementationError instanceof ImplementationError) return { pair: trace.pair, implementationError };
    throw implementationError;
  }
}

/** In the state from which a start is taken, its node no longer counts as waiting. */
const isStartOf = (node: CodeNode, event: ProductEvent | undefined): boolean =>
  event?.kind === "code" && event.node === node && event.input.type === "start" && !event.received;

/** A node from one boot to its next crash. */
interface Incarnation {
  readonly node: CodeNode;
  readonly disk: object;
  readonly inputs: Input[];
}

function incarnationsIn(
  { pair: last, event: lastEvent, livelock }: Divergence,
  sides: Omit<Sides, "calls">,
): readonly Incarnation[] {
  const steps: { readonly pair: ProductState; readonly event: ProductEvent | undefined }[] = [
    { pair: last, event: lastEvent },
  ];
  for (let { from } = last; from; from = from.pair.from) steps.unshift(from);
  const all: Incarnation[] = [];
  const current = new Map<CodeNode, Incarnation>();
  const boot = (node: CodeNode, disk: object) => {
    current.set(node, { node, disk, inputs: [] });
    all.push(current.get(node)!);
  };
  const give = (node: CodeNode, input: Input, readings: object | undefined, shared: object | undefined) =>
    current.get(node)!.inputs.push({ ...input, ...readings, ...(shared && { shared }) });

  const initial = steps[0]!.pair;
  for (const [at, node] of sides.nodes.entries()) {
    boot(node, {});
    // A start without an effect is no step of the trace, but the node has received it.
    if (initial.waiting.includes(at) || isStartOf(node, steps[0]!.event)) continue;
    const [readings] = node.readings.choices("start", initial.nodes[at]!.history, initial.states[0]!);
    give(node, startOf(node), readings, sharedIn(sides, initial));
  }
  for (const { pair, event } of steps) {
    const calls = event?.kind === "code" ? [event] : event?.kind === "round" ? event.shares : [];
    for (const { node, input, readings } of calls) {
      const before = pair.nodes[sides.nodes.indexOf(node)]!;
      if (!before.up) boot(node, before.disk);
      give(node, input, readings, sharedIn(sides, pair));
    }
  }
  if (!livelock) return all;
  for (const [at, { up, disk }] of last.nodes.entries()) if (!up) boot(sides.nodes[at]!, disk);
  let shared = sharedIn(sides, last);
  for (const step of livelock.steps) {
    give(step.before.node, step.input, step.readings, shared);
    shared = step.shared.data;
  }
  return all;
}
