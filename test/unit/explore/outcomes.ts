/** Runs `explore` for its outcome, whether it resolves or rejects. */
import { expect } from "vitest";
import { explore } from "../../../src/index.ts";
import { withOfferedAccept } from "../../offered-accept.ts";
import { resultOf } from "../../outcome.ts";

export const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

export const outcomeOf = (options: object) =>
  explore(options as never).catch((error) => {
    if (!error.result) throw error;
    return error.result;
  });

/** The same for code that takes only some of its model's actions, or has timers that never fire. */
export const partialOutcomeOf = ({ accept: own = [], ...options }) =>
  resultOf(withOfferedAccept(({ accept = [] }) => explore({ ...options, accept: [...own, ...accept] } as never)));

export async function counterexampleOf(options: object) {
  const outcome = await outcomeOf(options);
  expect(outcome).toMatchObject({ verdict: "violated" });
  return outcome.counterexample;
}

/** Every value that `project` has at the end of a run, as sorted JSON texts. The search must pass, unless `cause` keeps it undecided. */
export async function endsOf(options: object, project: (world: never) => unknown, cause?: string): Promise<string[]> {
  const ends = new Set<string>();
  await explore({ ...options, atEnd: (world) => void ends.add(JSON.stringify(project(world))) } as never).catch(
    (error) => {
      if (!cause || error.result?.cause !== cause) throw error;
    },
  );
  return [...ends].sort();
}

export class Log {
  entries: unknown[] = [];
  add(entry: unknown) {
    return this.entries.push(entry);
  }
}
