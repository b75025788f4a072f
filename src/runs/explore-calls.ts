/** Lets `check explore` take over the calls of `explore` that a script makes while the command loads it. */
import type { ExploredSystem } from "./exploration.ts";

/** Runs one exploration. `file` is the calling file. It resolves only if the system passes. */
export type ExploreHandler = (options: unknown, file: string | undefined) => Promise<ExploredSystem>;

let current: ExploreHandler | undefined;

/** The handler that `explore` must use instead of running the search itself, if there is one. */
export const exploreHandler = (): ExploreHandler | undefined => current;

export async function withExploreHandler<T>(handler: ExploreHandler, work: () => Promise<T>): Promise<T> {
  current = handler;
  try {
    return await work();
  } finally {
    current = undefined;
  }
}
