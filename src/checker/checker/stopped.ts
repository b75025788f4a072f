/** What is said where time, memory or somebody's patience ended before there was any verdict. */

import { type Diagnostic, isLackOfMemory } from "../../base/source/index.ts";
import { Ended } from "../explore/index.ts";

const texts = {
  time: "the limit on time was reached before there was a verdict",
  memory: "the system has no more memory to give: there is no verdict",
  interrupted: "interrupted before there was a verdict",
} as const;

type Limit = keyof typeof texts;

/** Undefined for an error of ours. */
export function limitOf(error: unknown): Limit | undefined {
  if (error instanceof Ended) return error.limit;
  return isLackOfMemory(error) ? "memory" : undefined;
}

export const stopped = (limit: Limit): Diagnostic => ({ rule: "no-verdict", message: texts[limit] });
