/**
 * Formats a trace as one row per step: which node did what, the corresponding model actions, and what changed and was
 * sent.
 */

import { arrow, differences, messageText, valueFormatter } from "../../checker/counterexample/index.ts";
import type { Envelope, Machine, State, Step } from "../../checker/interpreter/index.ts";
import { canonicalText, type ReadingValues, serviceEventText } from "../protocol/runtime/index.ts";
import { comparedFields } from "./code/compared-fields.ts";
import type { CodeNode, StepEffects } from "./code/node.ts";
import type { NodeState } from "./code/node-state.ts";
import { isInjected } from "./model/in-flight-messages.ts";
import type { ProductEvent, ProductState, RoundPart } from "./product/product-state.ts";

export interface StepRow {
  /** The step number, starting at 1. */
  readonly number: number;
  /** The process or node, or the network. */
  readonly who: string;
  /** For example `receives Request from c1` or `crashes`. */
  readonly what: string;
  /**
   * Set for calls that overlap, which share a `number`. `start` and `end` count the starts and ends of these calls, from 0.
   * `end` is absent if the call has not returned, or if its outcome is unknown.
   */
  readonly overlap?: { readonly name: string; readonly start: number; readonly end?: number };
  /** Among overlapping calls that fail: set for those that throw or get no answer, or else for all of them. */
  readonly fails?: true;
  /** Set in the last row if the run has failed before the system showed its state after this step. */
  readonly unshown?: true;
  /** The model actions that the step corresponds to. */
  readonly actions: readonly string[];
  readonly changes: readonly string[];
  readonly sent: readonly string[];
}

export type CodeEvent = ProductEvent & { readonly kind: "code" };

/** Returns the rows for all steps that led to a product state. */
export function rowsTo(pair: ProductState, machine: Machine): readonly StepRow[] {
  const rows: StepRow[] = [];
  for (let at = pair; at.from; at = at.from.pair) {
    const { from, states, depth } = at;
    const changes = changesOfModel(machine, from.pair.states[0]!, states[0]!);
    rows.unshift(rowOf(depth, from.event, from.steps, changes, machine));
  }
  return rows;
}

export function rowOf(
  number: number,
  event: ProductEvent,
  steps: readonly Step[],
  changes: readonly string[],
  machine: Machine,
): StepRow {
  const row = { number, actions: actionTexts(steps, machine), changes };
  if (event.kind === "round") {
    const failed = event.shares.filter(({ failure }) => failure).map(({ node }) => node.name);
    const what =
      failed.length === 0
        ? "run a round"
        : `run a round, and ${failed.join(", ")} ${failed.length === 1 ? "crashes" : "crash"} during it`;
    return {
      ...row,
      who: "all",
      what: `${what}${roundReadingsText(event.shares)}`,
      sent: event.shares.flatMap(({ effects }) => sentByCode(effects, machine)),
    };
  }
  if (event.kind === "crash") return { ...row, who: event.node.name, what: "crashes", sent: [] };
  if (event.kind === "code") {
    const { effects } = event;
    return {
      ...row,
      who: actorOf(event, steps),
      what: codeText(event, steps, machine),
      sent: effects ? sentByCode(effects, machine) : [],
    };
  }
  const [step] = steps;
  const { self, envelope, action } = step!.label;
  const message = envelope && messageText(envelope, valueFormatter(machine));
  const what =
    action.kind === "handler"
      ? `receives ${message} from ${envelope?.from}`
      : ({ pause: "is paused", resume: "resumes" }[action.kind as string] ?? "takes a step");
  const isNetwork = self === undefined && envelope !== undefined;
  return {
    ...row,
    who: self ?? (isNetwork ? "network" : "model"),
    what: isNetwork ? `${action.name}s ${message} to ${envelope.to}` : what,
    sent: sentByModel(steps, machine),
  };
}

/** Returns the process that takes a step, among those that share its node. */
function actorOf({ node, received, opening }: CodeEvent, steps: readonly Step[]): string {
  const actor = opening === "restart" ? undefined : (received?.to ?? steps[0]?.label.self);
  return node.parts.find(({ name }) => name === actor)?.name ?? node.name;
}

/** Formats the steps' actions. A run of more than three equal ones becomes one entry, such as `apply ×28`. */
export function actionTexts(steps: readonly Step[], machine: Machine): readonly string[] {
  const runs: string[][] = [];
  for (const { label } of steps) {
    const values = label.parameters.map(({ value }) => machine.show(value)).join(", ");
    const text = `${label.action.name}${values === "" ? "" : `(${values})`}`;
    if (runs.at(-1)?.[0] === text) runs.at(-1)!.push(text);
    else runs.push([text]);
  }
  return runs.flatMap((run) => (run.length > 3 ? [`${run[0]} ×${run.length}`] : run));
}

function codeText(event: CodeEvent, steps: readonly Step[], machine: Machine): string {
  const part = event.effects?.interrupted;
  const crash = part ? `, crashes after ${part.performed} of ${part.of} writes and messages` : "";
  const end = `${readingsText(event.readings)}${crash}`;
  const { received, opening, input } = event;
  const forged = steps[0]?.label.forged || (received && isInjected(received)) ? "forged " : "";
  const isHeld = typeof opening === "object" && opening.held?.at(-1)?.isFinished === false && steps.length === 0;
  if (received)
    return `${isHeld ? "takes" : "receives"} ${forged}${messageText(received, valueFormatter(machine))} from ${received.from}${end}`;
  return `${opening === "restart" ? "restarts" : inputText(input)}${end}`;
}

/** Formats the readings of a step as a suffix, such as `, reads { now: 1000 }`. Saved replays contain this text. */
export const readingsText = (readings: ReadingValues | undefined, reader = ""): string =>
  readings ? `, ${reader}reads ${canonicalText(readings, "the readings")}` : "";

export const roundReadingsText = (shares: readonly RoundPart[]): string =>
  shares.map(({ node, readings }) => readingsText(readings, `${node.name} `)).join("");

/** Formats an input, such as `input write { value: "v1" }`. */
export function inputText(input: CodeEvent["input"]): string {
  const { type, from: _sender, ...rest } = input;
  const event = serviceEventText(input, true);
  if (event !== undefined) return event;
  if (type === "start") return "starts";
  return `input ${type}${Object.keys(rest).length === 0 ? "" : ` ${canonicalText(rest, type)}`}`;
}

const sentByCode = ({ sent, answers }: StepEffects, machine: Machine): readonly string[] => [
  ...arrows(sent, machine),
  ...answers,
];

export const sentByModel = (steps: readonly Step[], machine: Machine): readonly string[] =>
  arrows(
    steps.flatMap(({ sent }) => sent.map(({ envelope }) => envelope)),
    machine,
  );

/** Formats sent messages, with one arrow for all recipients of the same message. */
export function arrows(sent: readonly Envelope[], machine: Machine): readonly string[] {
  const groups = new Map<string, Envelope[]>();
  for (const envelope of sent) {
    const key = `${envelope.from} ${messageText(envelope, valueFormatter(machine))}`;
    groups.set(key, [...(groups.get(key) ?? []), envelope]);
  }
  return [...groups.values()].map((group) =>
    arrow(
      group[0]!,
      group.map(({ to }) => to),
      valueFormatter(machine),
    ),
  );
}

/** Formats the changes to all processes between two model states. */
export function changesOfModel(machine: Machine, before: State, after: State): readonly string[] {
  return machine.model.variables.flatMap((variable) => {
    const { name, type, process, role, storage } = variable;
    if (!process || storage === "ghost" || (role !== "field" && role !== "up")) return [];
    return process.members.flatMap((member) => {
      const [old, now] = [before.get(variable, member), after.get(variable, member)];
      if (machine.show(old) === machine.show(now)) return [];
      return role === "up" ? [now ? "comes up" : "goes down"] : differences(type, old, now, name, machine.show);
    });
  });
}

export function changesOfCode(
  machine: Machine,
  node: CodeNode,
  before: NodeState,
  { after, writes }: StepEffects,
): readonly string[] {
  const written = [...writes].map(([location, value]) => `${location} := ${machine.show(value)}`);
  const changes = comparedFields(machine.model, node).flatMap(({ variable: { name, type } }, at) => {
    const [old, now] = [before.shown[at], after.shown[at]];
    if (old === undefined || now === undefined || machine.show(old) === machine.show(now)) return [];
    return differences(type, old, now, name, machine.show);
  });
  return [...changes, ...written];
}
