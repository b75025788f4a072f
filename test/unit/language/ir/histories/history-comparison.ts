/**
 * Checks a random history in two ways: with a model's linearizability monitor, step by step, and with `check history`,
 * as a log. Operations run on a real object, but some never get a response and some responses are made up.
 */

import type { Json } from "../../../../../src/base/log/index.ts";
import { explainLinearizability } from "../../../../../src/checker/counterexample/linearizability.ts";
import {
  createMachine,
  createObjectRunner,
  ImmutableSet,
  List,
  type Machine,
  none,
  type Step,
  some,
  type Value,
  type Variant,
  variant,
} from "../../../../../src/checker/interpreter/index.ts";
import { createRandom, type Random } from "../../../../../src/conformance/simulation/random.ts";
import type * as ir from "../../../../../src/language/ir/index.ts";
import { checkHistory, prepareHistory, type Specification } from "../../../../../src/traces/histories/index.ts";
import { specificationOf } from "../../../../../src/traces/histories/objects/index.ts";
import { declarationOf, freeClients, modelFrom, type Subject } from "./free-clients.ts";

function draw(type: ir.Type, random: Random): Value {
  const several = (item: ir.Type, most: number) =>
    Array.from({ length: random.between(0, most) }, () => draw(item, random));
  switch (type.kind) {
    case "int":
      return random.between(Math.max(type.low, -1), Math.min(type.high, 2));
    case "symmetric":
      return random.pick(type.members);
    case "process":
      return random.pick(type.kinds[0]!.members);
    case "option":
      return random.chance(0.3) ? none : some(draw(type.item, random));
    case "variant": {
      const one = random.pick(type.cases);
      return variant(
        one.name,
        type.cases.indexOf(one),
        one.fields.map((field) => draw(field.type, random)),
      );
    }
    case "tuple":
      return List(type.items.map((item) => draw(item, random)));
    case "seq":
      return List(several(type.item, type.max > 2 ? 1 : 2));
    case "set":
      return ImmutableSet(several(type.item, 2));
    default:
      return random.chance(0.5);
  }
}

function logged(value: Value): Json {
  if (typeof value !== "object") return value;
  if (List.isList(value) || ImmutableSet.isSet(value)) return [...(value as List<Value>)].map(logged);
  const { tag, arguments: items } = value as Variant;
  return tag === "None" ? null : tag === "Some" ? logged(items.get(0)!) : [tag, ...items.toArray().map(logged)];
}

interface Open {
  readonly operation: ir.TypedOperation;
  readonly given: readonly Value[];
  readonly id: number;
  effect?: { readonly result?: Value };
}

export class HistoryComparison {
  readonly #machine: Machine;
  readonly #specification: Specification;
  readonly #runner: ReturnType<typeof createObjectRunner>;

  constructor(subject: Subject, irModule?: typeof ir) {
    // Eight concurrently added items can be ordered in many ways.
    const settings = [subject.settings ?? [], "ways = 1000"].flat().join(", ");
    this.#machine = createMachine(modelFrom(freeClients({ ...subject, settings }, 3), irModule));
    this.#specification = specificationOf(subject.object, [declarationOf(subject)]).value!;
    this.#runner = createObjectRunner(this.#machine.model.histories[0]!.object);
  }

  /**
   * Returns whether the history for this seed is linearizable. Throws unless both checkers agree, including on the
   * first invalid response.
   */
  judge(seed: number, withExplanation = false): boolean {
    const machine = this.#machine;
    const runner = this.#runner;
    const { model } = machine;
    const random = createRandom(seed);
    const initial = machine.initialStates().states[0]!;
    const steps: Step[] = [];
    const lines: Json[] = [];
    const take = (name: string, self: string, values: readonly Value[]): boolean => {
      const action = model.actions.find((one) => one.name === name)!;
      const parameters = new Map(action.parameters.map(({ local }, at) => [local.name, values[at]!]));
      const {
        steps: [step],
        refusals,
      } = machine.take(steps.at(-1)?.target ?? initial, { action, self, parameters });
      if (!step) throw new Error(`seed ${seed}: ${name}: ${refusals[0]?.reason}`);
      steps.push(step);
      return machine.value(model.properties[0]!.formula, step.target) === true;
    };

    const open = new Map<string, Open>();
    let fields = "fields" in runner.initial ? runner.initial.fields : [];
    let holds = true;
    for (let turn = 0, id = 0; turn < 20 && holds; turn++) {
      const client = random.pick(model.processes[0]!.members);
      const own = open.get(client);
      if (!own) {
        if (id === 8) continue;
        const operation = random.pick(model.histories[0]!.object.operations);
        const given = operation.parameters.map(({ type }) => draw(type, random));
        const named = Object.fromEntries(operation.parameters.map(({ name }, at) => [name, logged(given[at]!)]));
        open.set(client, { operation, given, id: ++id });
        lines.push({ operation: "invoke", client, id, call: { kind: operation.name, ...named } });
        holds = take(operation.name, client, given);
      } else if (!own.effect) {
        const after = runner.perform(own.operation, own.given, fields);
        // Occasionally lose an update, or report success for an impossible operation.
        if ("fields" in after && !random.chance(0.1)) fields = after.fields;
        if ("fields" in after || random.chance(0.1)) own.effect = "fields" in after ? after : {};
      } else {
        const { name, result } = own.operation;
        const answer = result && ((random.chance(0.2) ? undefined : own.effect.result) ?? draw(result.type, random));
        open.delete(client);
        lines.push({ operation: "ok", client, id: own.id, ...(answer !== undefined && { result: logged(answer) }) });
        holds = take(`${name}Ends`, client, answer === undefined ? [] : [answer]);
      }
    }
    const explanation = withExplanation
      ? explainLinearizability(model.properties[0]!, { model, initial, steps }, machine)
      : undefined;
    const isExplanationRight =
      !withExplanation || (holds ? explanation === undefined : explanation?.why.includes(`–${steps.length}):`));
    if (isExplanationRight && this.#accepts(lines) === holds && (holds || this.#accepts(lines.slice(0, -1))))
      return holds;
    throw new Error(
      `seed ${seed}: monitor result ${holds}, explanation ${explanation?.why}, history ${JSON.stringify(lines)}`,
    );
  }

  #accepts(lines: readonly Json[]): boolean {
    const bytes = new TextEncoder().encode(lines.map((line) => `${JSON.stringify(line)}\n`).join(""));
    const specify = () => ({ value: this.#specification, diagnostics: [] });
    const { history, about, diagnostics } = prepareHistory("random.jsonl", bytes, { keyed: false, specify });
    if (!about || diagnostics.length > 0) throw new Error(diagnostics[0]?.message);
    return checkHistory(history.operations, about).verdict === "linearizable";
  }
}
