/**
 * Builds the two hints for a divergence: what to change in the code if the model is right, and which variable, message
 * or action to change in the model if the code is right.
 */

import { positionAt, type Span } from "../../base/source/index.ts";
import type { Model } from "../../language/ir/index.ts";
import { canonicalText, heldField, isRecord, serviceEventType } from "../protocol/runtime/index.ts";
import { type Blame, containerText } from "./blame.ts";
import type { Disagreement } from "./product/model-side.ts";
import type { ProductEvent } from "./product/product-state.ts";
import { oneWriteText, type SplitWrite } from "./split-write.ts";

export interface Repairs {
  readonly code: string;
  readonly model: string;
}

export interface HintContext {
  readonly event: ProductEvent | undefined;
  /** The process type's name in the model. */
  readonly kind: string;
  readonly difference?: Disagreement | undefined;
  /** The last action that the model would take instead. */
  readonly action?: { readonly name: string; readonly span: Span } | undefined;
  /** The statement of the model that is responsible for the difference. */
  readonly blame?: Blame | undefined;
  /** Every statement that writes the differing variable. */
  readonly writers?: readonly Blame[] | undefined;
  /** True if the code receives the message without any effect, and the model cannot receive it at all. */
  readonly isIgnored?: boolean;
  /** The model condition that blocks the step. */
  readonly refusal?: { readonly action: string; readonly span: Span } | undefined;
}

/** The hints for a crash between two writes that leaves a disk state which the model does not allow. */
export function splitWriteRepairs(
  split: SplitWrite,
  differences: readonly Disagreement[],
  action: HintContext["action"],
  model: Model,
): Repairs {
  const kind = split.node.parts[0]!.kind.name;
  const differing = differences.flatMap(({ variable }) => variable?.name ?? []);
  return {
    code: `${oneWriteText(split, differing)}: \`step\` of ${kind} makes separate writes, and the crash falls between them`,
    model: action
      ? `${action.name} must be split into one action per write (${lineOf(action.span, model)})`
      : `${kind} needs one action per write`,
  };
}

export function repairsOf(context: HintContext, model: Model): Repairs {
  const { event, kind, difference, action, blame, isIgnored, refusal } = context;
  const line = (span: Span) => lineOf(span, model);
  const type = event?.kind === "code" ? event.input.type : "round";
  const input = type === serviceEventType ? "this event" : type;
  const isStep = event?.kind === "code" || event?.kind === "round";
  const isInterrupted = event?.kind === "code" && event.effects?.interrupted !== undefined;
  const isService = event?.kind === "code" && heldField in Object(event.effects?.call?.before.memory);
  const step = isService ? `the service of ${kind}` : `\`step\` of ${kind}`;
  const forbids = refusal && `${refusal.action} must be enabled here (${line(refusal.span)})`;
  if (isIgnored && !difference)
    return {
      code: `no change to ${step} helps: ${input} cannot stay in its queue, because other messages are behind it`,
      model: `on ${input} must handle the message here, even if only with \`on ${input} when … { }\``,
    };
  if (!difference) return { code: `${step} must ignore ${input} here`, model: forbids ?? missing(kind) };
  const { what, variable, isOnDisk, isParameter, isMissing } = difference;
  if (isParameter)
    return { code: `${step} must do what ${input} requests: ${what} is ${difference.model}`, model: missing(kind) };
  const sender = blame ? { name: blame.within, span: blame.span } : action;
  if (!variable)
    return {
      code: `${step} must send the same messages as the model on ${input}`,
      model:
        forbids ??
        (sender ? `${sender.name} must send the same messages as the code (${line(sender.span)})` : missing(kind)),
    };
  if (variable.role === "timer") {
    const keeps = difference.code === "restarts" ? `not restart ${variable.name}` : `keep ${variable.name} running`;
    const does = difference.model === "starts" ? `start ${variable.name}` : keeps;
    return {
      code: `${step} must ${does} on ${input} (\`later\`)`,
      model: `${action?.name ?? kind} must treat ${variable.name} as the code does (${line((action ?? variable).span)})`,
    };
  }
  const declared = `\`${variable.storage} ${variable.name}\` (${line(variable.span)})`;
  if (isMissing)
    return {
      code: `the state of ${kind} must have a field ${variable.name} of the model's type, or compute it in \`shows\``,
      model: `change the type of ${declared}, or remove it if the code has no such variable`,
    };
  const forgotten = `${variable.name} need not survive a crash, so declare it \`volatile\` instead of ${declared}, if the invariants still hold then`;
  const begins = `start as ${difference.code}: ${declared}`;
  const recovered: Repairs = {
    code: `\`recover\` of ${kind} must set ${variable.name} to ${difference.model} given the disk's contents`,
    model: !event
      ? `${variable.name} must ${begins}`
      : variable.storage === "durable"
        ? forgotten
        : `${variable.name} must survive a crash, or ${begins}`,
  };
  if (!isStep || (isOnDisk ? isStored(event, variable.name) : isRestart(event))) return recovered;
  if (isOnDisk && (difference.isDiskChanged || storesField(event, variable.name)))
    return {
      code: `${step} does store ${variable.name} on ${input}, but a different value is recovered: correct what it writes, or how \`recover\` reads it`,
      model: `no change to the model helps, because the code's own disk and memory disagree about ${variable.name}`,
    };
  if (isOnDisk || (isInterrupted && variable.storage === "durable"))
    return {
      code: `${step} must \`store\` ${variable.name} on ${input}, before sending anything`,
      model: forgotten,
    };
  if (isInterrupted) return recovered;
  const becomes = action && !difference.isUnchanged ? `set ${what} to ${difference.model}` : `leave ${what} unchanged`;
  return {
    code: `${step} must ${becomes} on ${input}`,
    model: forbids ?? statementHint(context, variable.name, difference.code, model),
  };
}

const maxWriters = 3;

/** Says which statement of the model must give the variable the code's value. */
function statementHint(
  { kind, action, blame, writers = [] }: HintContext,
  name: string,
  value: string,
  model: Model,
): string {
  const place = ({ text, within, span }: Blame) => `${text} in ${containerText(within)} (${lineOf(span, model)})`;
  if (blame) {
    const { obstacle } = blame;
    const why = obstacle ? `, but is not reached because ${obstacle.text} (${lineOf(obstacle.span, model)})` : "";
    return `${place(blame)} must set it to ${value}${why}`;
  }
  const needed = action ? `${action.name} must set it to ${value} (${lineOf(action.span, model)})` : missing(kind);
  if (writers.length === 0) return needed;
  const more = writers.length > maxWriters ? ` and ${writers.length - maxWriters} more` : "";
  return `${needed}; ${name} is written by ${writers.slice(0, maxWriters).map(place).join(", ")}${more}`;
}

/** Whether the node restarted without changing its state, which is therefore exactly what `recover` returned. */
const isRestart = (event: ProductEvent | undefined): boolean =>
  event?.kind === "code" &&
  event.opening === "restart" &&
  event.effects?.steps.every(({ state }) => state === undefined) === true;

/** Whether the variable's in-memory value is on disk, so that only `recover` can have lost it. */
function isStored(event: ProductEvent | undefined, name: string): boolean {
  const after = event?.kind === "code" ? event.effects?.after : undefined;
  if (!after || !isRecord(after.memory) || !isRecord(after.disk) || !Object.hasOwn(after.disk, name)) return false;
  return canonicalText(after.memory[name], name) === canonicalText(after.disk[name], name);
}

const storesField = (event: ProductEvent | undefined, name: string): boolean =>
  event?.kind === "code" && event.effects?.steps.some(({ store }) => Object.hasOwn(store ?? {}, name)) === true;

const missing = (kind: string): string => `${kind} needs an action that does this`;

export function lineOf({ source, start }: Span, { path }: Pick<Model, "path">): string {
  const { line } = positionAt(source, start);
  return source.path === path ? `line ${line}` : `${source.path}:${line}`;
}
