/** Converts the violations that a search reports into findings, each with its property and a trace. */

import { assert, type Supervisor } from "../../../base/support/index.ts";
import { isStepProperty, type Model } from "../../../language/ir/index.ts";
import { type Finding, reorder, type Trace } from "../../counterexample/index.ts";
import type { Failure, Label, Machine, State, Step } from "../../interpreter/index.ts";
import type { Violation } from "../../search/index.ts";

/** Converts a violation to a finding, keeping the steps in the order in which the search found them. */
export function findingOf(violation: Violation<State, Step, Label, Failure>, { model }: Machine): Finding {
  switch (violation.kind) {
    case "property":
      return {
        kind: "violated",
        property: propertyOf(model, violation.property),
        trace: traceOf(model, violation.path),
      };
    case "unreached":
      return { kind: "unreached", property: propertyOf(model, violation.property) };
    case "deadlock":
      return { kind: "deadlock", trace: traceOf(model, violation.path) };
    case "error":
    case "assertion": {
      const { failure, label, path } = violation;
      return { kind: "error", failure, label, trace: path && traceOf(model, path) };
    }
  }
}

/** Reorders the steps of a finding so that they are easier to follow, as far as the limits allow. */
export async function reordered(finding: Finding, machine: Machine, watch: Supervisor): Promise<Finding> {
  if (!("trace" in finding) || !finding.trace) return finding;
  const isOfStep = finding.kind === "violated" && isStepProperty(finding.property);
  return { ...finding, trace: await watch.bestOf(reorder(finding.trace, machine, isOfStep ? 1 : 0)) };
}

function propertyOf(model: Model, name: string) {
  const property = model.properties.find((item) => item.name === name);
  assert(property, "the violated property must belong to the model");
  return property;
}

function traceOf(model: Model, path: { readonly states: readonly State[]; readonly steps: readonly Step[] }): Trace {
  const [initial] = path.states;
  assert(initial, "a path must have an initial state");
  return { model, initial, steps: path.steps };
}
