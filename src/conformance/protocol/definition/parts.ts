/** Validates a protocol definition at run time, since it may be JavaScript that no compiler has checked. */

import { closest } from "../../../base/source/index.ts";
import { isRecord } from "../runtime/index.ts";
import type { Protocol } from "./protocol.ts";

const isText = (value: unknown) => typeof value === "string";
const isUrl = (value: unknown) => value instanceof URL;
const isFunction = (value: unknown) => typeof value === "function";
const isCount = (value: unknown) => Number.isSafeInteger(value) && Number(value) > 0;
const functions = (value: unknown) => isRecord(value) && Object.values(value).every(isFunction);

interface Part {
  readonly isRight: (value: unknown) => boolean;
  /** The expected value, in words for an error message. */
  readonly what: string;
}

/** The properties that a process may have in addition to `recover` and `step`. */
export const optionalParts: readonly string[] = ["also", "detector", "inputs", "shows", "uses"];

/** Every property that a definition may have. */
export const protocolParts: { readonly [name in keyof Required<Protocol>]: Part } = {
  model: {
    isRight: (value) => [isText, isUrl].some((is) => is(isRecord(value) && "file" in value ? value.file : value)),
    what: "the path of the model file",
  },
  processes: { isRight: isRecord, what: "an object with the implementation of each process type" },
  liars: {
    isRight: (value) =>
      isRecord(value) &&
      Object.values(value).every((one) => isRecord(one) && [one.recover, one.step].every(isFunction)),
    what: "an object with `recover` and `step` for each Byzantine process type",
  },
  config: { isRight: isText, what: "the name of one of the model's checks" },
  set: { isRight: isRecord, what: "an object of parameters, such as `{ Clients: 3 }`" },
  runs: { isRight: isRecord, what: "an object of parameters, such as `{ Clients: 3 }`" },
  values: { isRight: functions, what: "an object of functions, such as `{ Value: (n) => … }`" },
  messages: { isRight: functions, what: "an object with one function per message type" },
  forgery: { isRight: isFunction, what: "a function" },
  within: { isRight: isFunction, what: "a function" },
  pairs: { isRight: isCount, what: "a positive integer" },
  partial: { isRight: (value) => typeof value === "boolean", what: "true or false" },
  contract: { isRight: functions, what: "an object with one function per rule" },
  goal: {
    isRight: (value) =>
      isRecord(value) && isFunction(value.missing) && (value.maxSteps === undefined || isCount(value.maxSteps)),
    what: "an object with a function `missing` and, optionally, a positive integer `maxSteps`",
  },
  workload: { isRight: isFunction, what: "a generator function" },
  object: {
    isRight: (value) => isText(value) || isUrl(value),
    what: "the name of a bundled object, or the path of a .spec file",
  },
  linearizable: { isRight: isFunction, what: "a function of the model's parameters" },
  waits: { isRight: isRecord, what: "an object of ranges in milliseconds, such as `{ patience: [150, 300] }`" },
  longestDelay: { isRight: (value) => typeof value === "number" && value >= 100, what: "100 milliseconds or more" },
  clockDrift: { isRight: (value) => typeof value === "number" && value > 0, what: "a number above 0, such as 0.1" },
  timing: { isRight: isFunction, what: "a function" },
  properties: { isRight: isFunction, what: "a function" },
  encoding: {
    isRight: (value) => isRecord(value) && isFunction(value.encode) && isFunction(value.decode),
    what: "an object with `encode` and `decode`",
  },
};

/** Returns why `value` is not a valid definition, or `undefined` if it is. */
export function problemWithDefinition(value: unknown): string | undefined {
  if (!isRecord(value)) return "expected an object with `model` and `processes`";
  for (const [name, part] of Object.entries(value)) {
    const known = Object.hasOwn(protocolParts, name) ? protocolParts[name as keyof Protocol] : undefined;
    if (!known) {
      if (["recover", "step", ...optionalParts].includes(name))
        return `\`${name}\` belongs to a process: \`processes: { Server: { …, ${name} } }\``;
      const near = closest(name, Object.keys(protocolParts));
      return `unknown property \`${name}\`; ${near ? `did you mean \`${near}\`?` : `the properties are ${Object.keys(protocolParts).join(", ")}`}`;
    }
    if (part !== undefined && !known.isRight(part)) return `\`${name}\` must be ${known.what}`;
  }
  const missing = (["model", "processes"] as const).find((name) => value[name] === undefined);
  return missing && `\`${missing}\` is missing; it must be ${protocolParts[missing].what}`;
}
