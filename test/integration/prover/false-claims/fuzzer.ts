/** Asks the induction for claims that the interpreter finds true at the default size, and false at another. */
import { createMachine, type Failure, type State } from "../../../../src/checker/interpreter/index.ts";
import { type Model, noModelError } from "../../../../src/language/ir/index.ts";
import { parse } from "../../../../src/language/syntax/index.ts";
import { type ProofJob, selectProofs } from "../../../../src/prover/index.ts";
import { Instances, induce } from "../../../../src/prover/induction/index.ts";
import { solve } from "../support.ts";
import { defaultSize } from "./models.ts";

/** What a test replaces in order to plant a bug. */
export const product = { createMachine, induce, selectProofs };
export type Product = typeof product;
export const productFiles = [
  "checker/interpreter/index.ts",
  "prover/induction/induce.ts",
  "prover/driver/selection.ts",
];

const otherSizes = [1, 3, 4];
const maxStates = 60;

/** A proof is for networks of any capacity. */
const isOfFullNetwork = ({ overflow, cause }: Failure, { networks }: Model): boolean =>
  !!overflow || (cause === "some-orders" && networks.some((one) => one.overflow === "error"));

/** The claims that fail in the first states of a search. */
function falseClaimsOf(model: Model, tools: Product): ReadonlySet<string> {
  const machine = tools.createMachine(model);
  const found = new Set<string>();
  const evaluate = (kind: string, state: State, old?: State) => {
    for (const property of model.properties.filter((one) => one.kind === kind)) {
      const result = machine.property(property, state, old);
      if ("value" in result ? !result.value : !isOfFullNetwork(result.failure, model)) found.add(property.name);
    }
  };
  const states = new Map(machine.initialStates().states.map((state) => [machine.key(state), state]));
  for (const state of states.values()) {
    evaluate("invariant", state);
    const { steps, failures } = machine.expand(state);
    if (failures.some(({ failure }) => !isOfFullNetwork(failure, model))) found.add(noModelError);
    for (const { target } of steps) {
      evaluate("step invariant", target, state);
      if (states.size < maxStates) states.set(machine.key(target), target);
    }
  }
  return found;
}

export function proofJobOf(text: string, tools: Product): ProofJob {
  const parsed = parse({ path: "random.spec", text });
  const library = { resolve: (path: string) => path, load: () => ({ file: parsed.value!, failed: false }) };
  const { value, diagnostics } = tools.selectProofs("random.spec", library, { only: [], action: [], settings: [] });
  const [error] = [...parsed.diagnostics, ...diagnostics];
  if (error) throw new Error(`${error.message} in:\n${text}`);
  return value!.jobs[0]!;
}

/** Those of the claims that the induction proves without any search. */
export async function provedAmong(
  claims: readonly string[],
  { model, uses }: ProofJob,
  tools: Product,
): Promise<readonly string[]> {
  const induction = await tools.induce(
    { model, claims, available: [], uses, seed: 0, effort: 0.05, isQuick: true },
    { solve, instantiate: () => undefined },
  );
  return claims.filter((claim) => induction.claims.some(({ name, status }) => name === claim && status === "proved"));
}

/** Returns the false claims that were asked for, and those of them that were proved. */
export async function examine(text: string, tools = product): Promise<Record<"asked" | "proved", readonly string[]>> {
  const job = proofJobOf(text, tools);
  const { model, instantiate } = job;
  const instances = new Instances(model);
  const falseAt = (size: number): readonly string[] => {
    const values = new Map([["N", size]]);
    const instance = instances.defaults.has("N") && instances.isAllowed(values) && instantiate(values, true);
    return instance ? [...falseClaimsOf(instance, tools)] : [];
  };
  const known = falseAt(defaultSize);
  const hidden = otherSizes.flatMap(falseAt).filter((name) => !known.includes(name));
  // One of each numbered family is enough.
  const asked = [...new Map(hidden.map((name) => [name.replace(/\d+$/, ""), name])).values()];
  return { asked, proved: await provedAmong(asked, job, tools) };
}
