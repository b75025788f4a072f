/**
 * Generates logs of correct runs: a random walk through a model's steps, logged as a real system would log it, with
 * vector clocks, timestamps and messages. Use `withDetail` in `logs.ts` to omit fields.
 */

import { type Json, mergeClocks, type TraceLine, type VectorClock } from "../../../../src/base/log/index.ts";
import {
  createMachine,
  type Label,
  type State,
  type Step,
  type Value,
} from "../../../../src/checker/interpreter/index.ts";
import { createRandom } from "../../../../src/conformance/simulation/random.ts";
import { lower, type Type } from "../../../../src/language/ir/index.ts";
import { requestOf } from "../../../unit/traces/logs/logs.ts";

export interface Walk {
  readonly model: string;
  /** The model's parameters, such as `{ Managers: 16 }`. */
  readonly constants: Readonly<Record<string, number>>;
  readonly seed: number;
  readonly steps: number;
  /** The relative probability of taking a step, compared with the other enabled steps. */
  readonly weight?: (label: Label) => number;
}

export function randomRun({ model, constants, seed, steps, weight = () => 1 }: Walk): readonly TraceLine[] {
  const settings = Object.entries(constants).map(([name, value]) => `${name} = ${value}`);
  const { program, unit, settings: read } = requestOf(model, "", { settings: settings.join(", ") });
  const lowered = lower(program, unit, read).value;
  if (!lowered) throw new Error("the model has errors");
  const machine = createMachine(lowered);
  const random = createRandom(seed);
  const nodes = lowered.processes.flatMap(({ members }) => members);
  const fields = lowered.variables.filter(
    ({ process, role, storage }) => process && role === "field" && storage !== "ghost",
  );
  const clocks = new Map<string, VectorClock>(nodes.map((node) => [node, {}]));
  /** For each message in flight, the clocks of the events that sent it. */
  const sent = new Map<string, VectorClock[]>();
  const nameOf = ({ message, from, to, fields: values }: NonNullable<Label["envelope"]>) =>
    `${message.name} ${from} ${to} ${machine.show(values)}`;
  const viewOf = ({ message, from, to, fields: values }: NonNullable<Label["envelope"]>) => ({
    message: message.name,
    from,
    to,
    fields: Object.fromEntries(message.fields.map(({ name, type }, at) => [name, jsonOf(values.get(at)!, type)])),
  });

  const lines: TraceLine[] = [];
  const counts: Record<string, number> = Object.fromEntries(nodes.map((node) => [node, 0]));
  const write = ({ label, target, sent: messages }: Step, before: State) => {
    const { self: node, envelope } = label;
    if (node === undefined) throw new Error(`${label.action.name} is not a step of a process`);
    const i = (counts[node] ?? 0) + 1;
    counts[node] = i;
    const seen = envelope ? sent.get(nameOf(envelope))?.shift() : undefined;
    const vc = { ...mergeClocks(clocks.get(node) ?? {}, seen ?? {}), [node]: i };
    clocks.set(node, vc);
    for (const { envelope: message } of messages) sent.set(nameOf(message), [...(sent.get(nameOf(message)) ?? []), vc]);
    const changed = fields.filter(
      (field) => field.process?.members.includes(node) && before.get(field, node) !== target.get(field, node),
    );
    const args = label.parameters.map(({ name, value }, at): [string, Json] => [
      name,
      jsonOf(value, label.action.parameters[at]!.local.type),
    ]);
    lines.push({
      node,
      i,
      action: label.action.name,
      ...(args.length > 0 ? { args: Object.fromEntries(args) } : {}),
      set: Object.fromEntries(changed.map((field) => [field.name, jsonOf(target.get(field, node), field.type)])),
      msg: {
        ...(envelope ? { received: viewOf(envelope) } : {}),
        sent: messages.map(({ envelope: message }) => viewOf(message)),
      },
      vc,
      ts: [lines.length, lines.length + 1],
    });
  };

  let [state] = machine.initialStates().states;
  for (let taken = 0; state && taken < steps; taken++) {
    const candidates = machine.expand(state).steps.map((step) => ({ step, chance: weight(step.label) }));
    const total = candidates.reduce((sum, { chance }) => sum + chance, 0);
    if (total === 0) break;
    let at = (random.between(0, 999_999) / 1_000_000) * total;
    const chosen = candidates.find(({ chance }) => {
      at -= chance;
      return at < 0;
    });
    if (!chosen) break;
    write(chosen.step, state);
    state = chosen.step.target;
  }
  return [
    {
      trace: "lockstep/1",
      model: lowered.name,
      constants,
      nodes,
      logged: { variables: fields.map(({ name }) => name), args: true, msg: true, pre: false, faults: true },
      order: ["vc", "ts", "lines"],
    },
    ...lines,
    { end: counts },
  ];
}

/** Encodes a value as described in `docs/reference/formats.md`. */
function jsonOf(value: Value, type: Type): Json {
  if (typeof value !== "object") return value;
  if (type.kind === "set" || type.kind === "seq")
    return [...(value as Iterable<Value>)].map((item) => jsonOf(item, type.item));
  if ("tag" in value && value.arguments.size === 0) return value.tag;
  throw new Error(`this helper cannot encode values of kind ${type.kind}`);
}
