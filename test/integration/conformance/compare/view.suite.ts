/**
 * Checks an assumption of the search on the states of many models: if a node has the same view in two model states, it
 * can take the same steps in both. This fails if a step depends on something that the view omits.
 */
import { readdirSync } from "node:fs";
import { expect, it } from "vitest";
import { files } from "../../../../src/api/model-file.ts";
import { createMachine, type Machine, type State } from "../../../../src/checker/interpreter/index.ts";
import { comparedVariables } from "../../../../src/conformance/compare/code/compared-fields.ts";
import { isCodeAction, NodeView } from "../../../../src/conformance/compare/memo/node-view.ts";
import { jobsOf } from "../../../../src/runs/jobs.ts";
import { withoutGhosts } from "../../../../src/traces/logs/index.ts";
import type { Sample } from "../../../sample.ts";

const models = readdirSync("models").filter((file) => file.endsWith(".spec"));

function machineOf(file: string): Machine | undefined {
  const found = jobsOf(`models/${file}`, {}, files);
  return "jobs" in found ? createMachine(withoutGhosts(found.jobs[0].model)) : undefined;
}

type ActionFilter = typeof isCodeAction;

/** Describes the actions that a node can take without receiving a message, and their effects. */
function effectsOf(machine: Machine, state: State, name: string, kind: string, isIncluded: ActionFilter): string {
  const { actions, variables } = machine.model;
  const all = (of: State) =>
    variables.flatMap((variable) =>
      (variable.process?.members ?? [undefined]).map((member) => machine.show(of.get(variable, member))),
    );
  const before = all(state);
  return actions
    .filter((action) => action.process?.name === kind && action.kind !== "handler" && isIncluded(action))
    .flatMap((action) => {
      const { steps, cut } = machine.take(state, { action, self: name });
      const effects = steps.map(({ label, target, sent }) => {
        const changes = all(target).flatMap((value, at) => (value === before[at] ? [] : [`${at}: ${value}`]));
        const texts = sent.map(({ envelope, dropped }) => `${envelope.message.name}>${envelope.to} ${dropped}`);
        return `${label.parameters.map(({ value }) => machine.show(value)).join()} ${changes.join()} ${texts.join()}`;
      });
      return [`${action.name} ${cut}`, ...effects];
    })
    .join("\n");
}

export function nodeViewTests(sample: Sample): void {
  const maxStates = sample.isExtended ? 400 : 40;

  function statesOf(machine: Machine): readonly State[] {
    const states = [...machine.initialStates().states.slice(0, 5)];
    const known = new Set(states.map((state) => machine.key(state)));
    for (let at = 0; at < states.length && states.length < maxStates; at++)
      for (const { target } of machine.expand(states[at]!).steps) {
        const key = machine.key(target);
        if (!known.has(key)) states.push(target);
        known.add(key);
      }
    return states;
  }

  it.each<[string, ActionFilter]>([
    ["all actions", () => true],
    ["the actions that code implements", isCodeAction],
  ])("equal views imply equal steps in all models, for %s", (_which, isIncluded) => {
    let compared = 0;
    for (const file of models) {
      const machine = machineOf(file);
      if (!machine) continue;
      const states = statesOf(machine);
      for (const { name: kind, members } of machine.model.processes)
        for (const name of members) {
          const view = new NodeView(machine, { name, parts: [{ name, kind: { name: kind } }] }, isIncluded);
          const shown = comparedVariables(machine.model, kind);
          const known = new Map<string, string>();
          for (const state of states) {
            const text = view.textOf(state);
            if (text === undefined) continue;
            const key = `${text}\n${shown.map((variable) => machine.show(state.get(variable, name))).join()}`;
            const effects = effectsOf(machine, state, name, kind, isIncluded);
            if (known.has(key)) compared++;
            expect(known.get(key) ?? effects, `${name} of ${file}`).toBe(effects);
            known.set(key, effects);
          }
        }
    }
    expect(compared).toBeGreaterThan(1000);
  });
}
