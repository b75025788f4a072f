/**
 * Decides whether a definition makes a check strict. A bundled protocol does so only as it is shipped, because a user who
 * adapts one has not asked for that. Its `strict` is not enumerable, so a spread copy does not have it.
 */
import { resolve } from "node:path";
import type { Protocol } from "../conformance/protocol/definition/index.ts";
import type { Files } from "../host/files.ts";
import { fileOfModel } from "../host/model-path.ts";

/** The parts of a call that can cause a warning in a correct protocol. `warnings` are those about the call's options. */
const adaptations = [
  ...[
    "config",
    "set",
    "grow",
    "fault",
    "nodes",
    "sizes",
    "values",
    "run",
    "uncompared",
    "sequence",
    "sequences",
    "processes",
  ],
  ...["maxTime", "maxMemory", "partial", "queue", "replay", "warnings"],
];

const isEmpty = (value: unknown): boolean =>
  value === undefined || (typeof value === "object" && Object.keys(value ?? {}).length === 0);

/** `path` is the model that the call uses. */
export function isStrict(protocol: Protocol, path: string, call: object, files: Pick<Files, "packageFolder">): boolean {
  if (!protocol.strict) return false;
  if (Object.getOwnPropertyDescriptor(protocol, "strict")?.enumerable !== false) return true;
  return (
    resolve(path) === resolve(files.packageFolder, String(fileOfModel(protocol.model))) &&
    Object.entries(call).every(([name, value]) => !adaptations.includes(name) || isEmpty(value))
  );
}
