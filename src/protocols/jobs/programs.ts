/** The programs that clients can submit, and their execution in a single process. */
import { needsSplit, type Program } from "./program.ts";
import { shortestPaths } from "./shortest-paths.ts";
import { sum } from "./sum.ts";
import { wordcount } from "./wordcount.ts";

export const programs: ReadonlyMap<string, Program> = new Map([
  ["wordcount", wordcount],
  ["shortest-paths", shortestPaths],
  ["sum", sum],
]);

/** Runs all tasks one after another, and returns their results. A job must end with the same ones. */
export function runSequentially({ kind, run }: Program, splits: readonly string[]): readonly string[] {
  let previous: readonly (readonly string[])[] = [];
  for (let stage = 1; ; stage++) {
    const outputs = splits.map((split, at) => {
      const blocks = previous.map((sent) => sent[at]!);
      return run({ stage, task: at + 1, tasks: splits.length, split: needsSplit(kind, stage) ? split : "", blocks });
    });
    previous = outputs.map(({ blocks }) => blocks);
    const isLast = kind === "MapReduce" ? stage === 2 : !outputs.some(({ active }) => active);
    if (isLast) return previous.map((blocks, at) => blocks[at]!);
  }
}
