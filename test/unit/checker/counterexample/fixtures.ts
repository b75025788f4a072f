/** Helpers for trace tests: build a machine from source text, and a trace from step names. */

import { runScenario, type Trace } from "../../../../src/checker/counterexample/index.ts";
import { createMachine, type Machine } from "../../../../src/checker/interpreter/index.ts";
import { configurations, link, lower, type Model } from "../../../../src/language/ir/index.ts";
import { parse } from "../../../../src/language/syntax/index.ts";

/** Builds the first model in `text` with its first configuration. Throws on any diagnostic. */
export function machineOf(text: string): Machine {
  return createMachine(modelOf(text));
}

export function modelOf(text: string): Model {
  const parsed = parse({ path: "test.spec", text });
  const file = { file: parsed.value, failed: parsed.diagnostics.length > 0 };
  const program = link("test.spec", { resolve: (use) => use, load: () => file });
  const unit = program.value?.units.find((item) => item.kind === "model");
  if (!program.value || !unit)
    throw new Error([...parsed.diagnostics, ...program.diagnostics].map((item) => item.message).join("\n"));
  const model = lower(program.value, unit, configurations(unit)[0]?.settings ?? []);
  const diagnostics = [...parsed.diagnostics, ...program.diagnostics, ...model.diagnostics];
  if (!model.value || diagnostics.length > 0) throw new Error(diagnostics.map((item) => item.message).join("\n"));
  return model.value;
}

/** Builds a trace from the first initial state by taking the named steps, each written as `process.action(…)`. */
export function walk(machine: Machine, ...names: readonly string[]): Trace {
  const initial = machine.initialStates().states[0];
  if (!initial) throw new Error("no initial state");
  let trace: Trace = { model: machine.model, initial, steps: [] };
  let state = initial;
  for (const name of names) {
    const steps = machine.expand(state).steps;
    const nameOf = ({ label }: (typeof steps)[number]) =>
      `${label.self === undefined ? "" : `${label.self}.`}${label.action.name}${label.parameters.length + label.picks.length === 0 ? "" : `(${[...label.parameters, ...label.picks].map((item) => machine.show(item.value)).join(", ")})`}`;
    const step = steps.find((item) => nameOf(item) === name);
    if (!step) throw new Error(`no step ${name}, but ${steps.map(nameOf).join("; ")}`);
    trace = { ...trace, steps: [...trace.steps, step] };
    state = step.target;
  }
  return trace;
}

/** Runs the named scenario and returns "passes" or its failure message. */
export function scenarioOf(machine: Machine, name: string): string {
  const run = machine.model.runs.find((item) => item.name === name);
  if (!run) throw new Error(`no run ${name}`);
  const { failure } = runScenario(machine, run);
  return failure ? failure.message : "passes";
}
