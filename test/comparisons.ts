/** Keeps differential tests from passing without having compared anything. */

/**
 * Thrown by a comparison that has no result, for example because a search reached a limit. It fails a test of a fixed
 * input. Tests of generated inputs use `compareGenerated`, which moves on to the next input.
 */
export class NothingCompared extends Error {
  constructor(reason: string) {
    super(`nothing was compared: ${reason}`);
  }
}

/**
 * Calls `compare` with the run numbers 0, 1, 2, … until `count` calls have returned, and returns their results. A call
 * that throws `NothingCompared` does not count. Throws if more than about nine in ten calls do so.
 */
export async function compareGenerated<Result>(
  count: number,
  compare: (run: number) => Result | Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  for (let run = 0; results.length < count; run++) {
    try {
      results.push(await compare(run));
    } catch (problem) {
      if (!(problem instanceof NothingCompared)) throw problem;
      if (run >= 100 + 10 * results.length)
        throw new Error(`only ${results.length} of ${run + 1} generated inputs were compared`, { cause: problem });
    }
  }
  return results;
}
