/** Selects extended tests by their names, which start with the path of their file. */
import { basename } from "node:path";
import { bucketOf } from "./sample.ts";

export interface Shard {
  /** From 1 to `count`. */
  readonly index: number;
  readonly count: number;
}

/** Parses `INDEX/COUNT`. Returns undefined if there is no such shard. */
export function parseShard(text: string): Shard | undefined {
  const [index = 0, count = 0] = /^\d+\/\d+$/.test(text) ? text.split("/").map(Number) : [];
  return index >= 1 && index <= count ? { index, count } : undefined;
}

export const isInShard = (testName: string, { index, count }: Shard): boolean =>
  bucketOf(testName, count) === index - 1;

/** Whether a test's name mentions a model or protocol, which is given as a name or as a path. */
export const isAbout = (testName: string, subject: string): boolean =>
  testName
    .toLowerCase()
    .split(/[^\w-]+/)
    .includes(basename(subject, ".spec").toLowerCase());
