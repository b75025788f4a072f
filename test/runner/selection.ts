/** Selects test files by their paths, and tests by their names, which start with the path of their file. */
import { basename, isAbsolute, relative } from "node:path";
import { withSlashes } from "../paths.ts";
import { bucketOf } from "../sample.ts";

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

export const isInShard = (name: string, { index, count }: Shard): boolean => bucketOf(name, count) === index - 1;

/** Returns the text to look for in paths. It is `operand` itself, unless that is absolute or starts with `./`. */
export const pathPartOf = (operand: string): string =>
  isAbsolute(operand) || /^\.(?:\/|$)/.test(operand) ? withSlashes(relative(".", operand)) || "/" : operand;

/** Whether a test's name mentions a model or protocol, which is given as a name or as a path. */
export const isAbout = (testName: string, model: string): boolean =>
  testName
    .toLowerCase()
    .split(/[^\w-]+/)
    .includes(basename(model, ".spec").toLowerCase());
