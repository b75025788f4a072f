/** Validates the `readings` of an implementation against their syntax and against the model. */

import { closest } from "../../../base/source/index.ts";
import { errorMessage, isPromise } from "../../../base/support/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import type { NodeContext, Processes } from "../../protocol/definition/index.ts";
import { canonicalText, everyInput, isRecord, resolveReadings } from "../../protocol/runtime/index.ts";
import { nodesOf } from "./membership.ts";
import { globalVariable } from "./node-readings.ts";

/** The size of the largest range that lock-step explores without `samples`. */
const maxRange = 32;
const reservedFields = ["type", "from", "to", "shared"];
/** For each kind of reading, the other property that it may have. */
const kinds = { clock: "unit", oneOf: undefined, integer: "samples", fraction: undefined, nonce: undefined } as const;

/** Returns an error message if the `readings` of some node are invalid. */
export function validateReadings(model: Model, processes: Processes): string | undefined {
  if (Object.values(processes).every(({ readings }) => readings === undefined)) return undefined;
  for (const { code, me } of nodesOf(model, processes)) {
    let problem: string | undefined;
    try {
      problem = problemOfNode(resolveReadings(processes[code]!.readings, me), me, model);
    } catch (thrown) {
      problem = errorMessage(thrown);
    }
    if (problem !== undefined) return `in the \`readings\` of ${code}: ${problem}`;
  }
  return undefined;
}

function problemOfNode(readings: unknown, me: NodeContext, model: Model): string | undefined {
  const example = "such as `{ Request: { now: { clock: [0, 1000] } } }`";
  if (!isRecord(readings) || isPromise(readings)) return `expected an object by input type, ${example}`;
  for (const [type, fields] of Object.entries(readings)) {
    if (!isRecord(fields)) return `expected an object of fields for \`${type}\`, ${example}`;
    for (const [field, reading] of Object.entries(fields)) {
      const problem = problemOfReading(reading, me, model) ?? clashOf(type, field, me, model);
      if (problem !== undefined) return `\`${field}\` of \`${type}\` ${problem}`;
    }
  }
  for (const [type, fields] of Object.entries(readings)) {
    const all = Object.values({ ...(readings[everyInput] as object), ...(fields as object) }) as object[];
    if (all.filter((reading) => "clock" in reading).length > 1) return `\`${type}\` reads the clock twice; keep one`;
  }
  return undefined;
}

const isListOf = (list: unknown, isItem: (item: number) => boolean): list is readonly number[] =>
  Array.isArray(list) && list.length > 0 && list.every((item) => typeof item === "number" && isItem(item));

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) > 0;

function problemOfReading(reading: unknown, me: NodeContext, model: Model): string | undefined {
  const names = Object.keys(kinds) as (keyof typeof kinds)[];
  const kind = isRecord(reading) ? names.find((name) => name in reading) : undefined;
  if (!isRecord(reading) || !kind)
    return `must be an object with one of ${names.map((name) => `\`${name}\``).join(", ")}, such as \`{ clock: [0, 1000] }\``;
  const extra = Object.keys(reading).find((name) => name !== kind && name !== kinds[kind]);
  if (extra !== undefined) return `has \`${extra}\`, which does not go with \`${kind}\``;
  const value = reading[kind];
  switch (kind) {
    case "clock":
      if (typeof value === "string") return problemOfModelClock(value, reading.unit, me, model);
      if ("unit" in reading) return "has `unit`, which goes only with the name of a variable of the model";
      return isListOf(value, (instant) => Number.isSafeInteger(instant) && instant >= 0)
        ? undefined
        : "needs a list of instants in whole milliseconds from 0, or the name of a global variable of the model";
    case "oneOf":
      if (!Array.isArray(value) || value.length === 0) return "needs a list of at least one value";
      canonicalText(value, "`oneOf`");
      return undefined;
    case "integer":
      return problemOfRange(value, reading.samples);
    case "fraction":
      return isListOf(value, (one) => one >= 0 && one < 1)
        ? undefined
        : "needs a list of numbers from 0 up to but excluding 1, such as `[0, 0.5, 0.99]`";
    case "nonce":
      return isCount(value) ? undefined : "needs the number of nonces that a node may use in a search, such as 2";
  }
}

function problemOfRange(range: unknown, samples: unknown): string | undefined {
  const [low = 1, high = 0] = isListOf(range, Number.isSafeInteger) && range.length === 2 ? range : [];
  if (low > high) return "needs a range of integers, such as `[0, 100]`";
  if (high - low >= 2 ** 32) return "has more than 2³² values; use a `nonce`, or several readings";
  if (samples === undefined)
    return high - low < maxRange
      ? undefined
      : `has more than ${maxRange} values; list those that lock-step should try, as in \`samples: [${low}, ${high}]\``;
  return isListOf(samples, (one) => Number.isInteger(one) && one >= low && one <= high)
    ? undefined
    : `needs \`samples\` that are integers from ${low} to ${high}`;
}

function problemOfModelClock(name: string, unit: unknown, me: NodeContext, model: Model): string | undefined {
  if (unit !== undefined && !isCount(unit)) return "needs a `unit` in whole milliseconds, such as 1000";
  const { type } = globalVariable(model, name) ?? {};
  if (!type) {
    const globals = model.variables.map((variable) => variable.name).filter((one) => globalVariable(model, one));
    const near = closest(name, globals);
    return `reads ${name}, which is not a global variable of ${model.name}; ${near ? `did you mean ${near}?` : "declare it, or list instants, as in `clock: [0, 1000]`"}`;
  }
  const isPerNode =
    type.kind === "map" &&
    type.value.kind === "int" &&
    type.key.kind === "process" &&
    type.key.kinds.some(({ members }) => members.includes(me.name));
  return type.kind === "int" || isPerNode
    ? undefined
    : `reads ${name}, which must be an integer, or a map that gives ${me.name} an integer`;
}

/** A reading must not hide a field that the input already has. */
function clashOf(type: string, field: string, me: NodeContext, model: Model): string | undefined {
  if (reservedFields.includes(field)) return "has a reserved name; choose another";
  const isMeant = (name: string) => type === everyInput || type === name;
  const clashing =
    model.messages.find(
      ({ name, to, fields }) =>
        isMeant(name) && to.kinds.some((kind) => kind.name in me.names) && fields.some((one) => one.name === field),
    ) ??
    model.actions.find(
      ({ name, kind, process, parameters }) =>
        isMeant(name) &&
        kind === "action" &&
        process &&
        process.name in me.names &&
        parameters.some(({ local }) => local.name === field),
    );
  return clashing && `would hide a field of the model's ${clashing.name}; choose another name`;
}
