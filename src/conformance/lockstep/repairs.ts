/**
 * Which of the two a person has to change, and where: the code, if the model is right; the variable, the message or the action of
 * the model, if the code is.
 */

import { positionAt, type Span } from "../../base/source/index.ts";
import type { Model } from "../../language/ir/index.ts";
import { dataText, isRecord } from "../protocol/runtime/index.ts";
import type { Disagreement } from "./model-side.ts";
import type { Happening } from "./pairs.ts";
import { oneWriteText, type SplitWrite } from "./split-write.ts";

export interface Repairs {
  readonly code: string;
  readonly model: string;
}

export interface Contention {
  readonly happening: Happening | undefined;
  /** The kind of process, as the model calls it. */
  readonly kind: string;
  readonly difference?: Disagreement | undefined;
  /** The last action that the model would take in its place. */
  readonly action?: { readonly name: string; readonly span: Span } | undefined;
  /** A message that the code takes without any effect, and the model not at all. */
  readonly isIgnored?: boolean;
  /** The condition of the model that is in the way. */
  readonly refusal?: { readonly action: string; readonly span: Span } | undefined;
}

/** The hints for a crash between two writes that leaves a disk which the model cannot have. */
export function splitWriteRepairs(
  split: SplitWrite,
  differences: readonly Disagreement[],
  action: Contention["action"],
  model: Model,
): Repairs {
  const kind = split.node.parts[0]!.kind.name;
  const differing = differences.flatMap(({ variable }) => variable?.name ?? []);
  return {
    code: `${oneWriteText(split, differing)}: \`step\` of ${kind} makes separate writes, and the crash falls between them`,
    model: action
      ? `${action.name} has to be split into one action for each write (${lineOf(action.span, model)})`
      : `${kind} needs one action for each write`,
  };
}

export function repairsOf(
  { happening, kind, difference, action, isIgnored, refusal }: Contention,
  model: Model,
): Repairs {
  const line = (span: Span) => lineOf(span, model);
  const input = happening?.kind === "code" ? happening.input.type : "round";
  const isStep = happening?.kind === "code" || happening?.kind === "round";
  const isInterrupted = happening?.kind === "code" && happening.deed?.interrupted !== undefined;
  const step = `\`step\` of ${kind}`;
  const forbids = refusal && `${refusal.action} has to be possible here (${line(refusal.span)})`;
  if (isIgnored && !difference)
    return {
      code: `${input} can't stay in its queue, whatever ${step} does: others come after it`,
      model: `on ${input} has to say what becomes of it here, if only \`on ${input} when … { }\``,
    };
  if (!difference)
    return { code: `${step} has to leave everything as it is with ${input} here`, model: forbids ?? missing(kind) };
  const { what, variable, isOnDisk, isParameter } = difference;
  if (isParameter)
    return { code: `${step} has to do what ${input} asks for: ${what} is ${difference.model}`, model: missing(kind) };
  if (!variable)
    return {
      code: `${step} has to send with ${input} what the model does`,
      model:
        forbids ?? (action ? `${action.name} has to send what the code does (${line(action.span)})` : missing(kind)),
    };
  if (variable.role === "timer") {
    const does = difference.model === "starts" ? `start ${variable.name}` : `let ${variable.name} run on`;
    return {
      code: `${step} has to ${does} with ${input} (\`later\`)`,
      model: `${action?.name ?? kind} has to do with ${variable.name} what the code does (${line((action ?? variable).span)})`,
    };
  }
  const declared = `\`${variable.storage} ${variable.name}\` (${line(variable.span)})`;
  const forgotten = `${variable.name} need not survive a crash: \`volatile\` in place of ${declared}`;
  const begins = `begin as ${difference.code}: ${declared}`;
  const recovered: Repairs = {
    code: `\`recover\` of ${kind} has to make ${variable.name} ${difference.model} of what is on the disk`,
    model: !happening
      ? `${variable.name} has to ${begins}`
      : variable.storage === "durable"
        ? forgotten
        : `${variable.name} has to survive a crash, or to ${begins}`,
  };
  if (!isStep || (isOnDisk ? isStored(happening, variable.name) : isRestart(happening))) return recovered;
  if (isOnDisk || (isInterrupted && variable.storage === "durable"))
    return {
      code: `${step} has to \`store\` ${variable.name} with ${input}, before anything is sent`,
      model: forgotten,
    };
  if (isInterrupted) return recovered;
  const becomes = action ? `make ${what} ${difference.model}` : `leave ${what} as it is`;
  return {
    code: `${step} has to ${becomes} with ${input}`,
    model:
      forbids ?? (action ? `${action.name} has to make it ${difference.code} (${line(action.span)})` : missing(kind)),
  };
}

/** Whether the node has come back, and does nothing with its memory then: it is as `recover` has made it. */
const isRestart = (happening: Happening | undefined): boolean =>
  happening?.kind === "code" &&
  happening.opening === "restart" &&
  happening.deed?.steps.every(({ state }) => state === undefined) === true;

/** Whether what the node knows is on its disk, so that only `recover` can have lost it. */
function isStored(happening: Happening | undefined, name: string): boolean {
  const after = happening?.kind === "code" ? happening.deed?.after : undefined;
  if (!after || !isRecord(after.memory) || !isRecord(after.disk) || !Object.hasOwn(after.disk, name)) return false;
  return dataText(after.memory[name], name) === dataText(after.disk[name], name);
}

const missing = (kind: string): string => `${kind} needs an action that does this`;

export function lineOf({ source, start }: Span, { path }: Pick<Model, "path">): string {
  const { line } = positionAt(source, start);
  return source.path === path ? `line ${line}` : `${source.path}:${line}`;
}
