/** Decides from its CPU time which command first runs a test. */
import { tierOfFile } from "../tiers.ts";

/** The CPU seconds that a test may take in `npm test`, in `.ci/run`, and in `npm run test:full`. */
export const limits = { quick: 0.1, gate: 1, full: Number.POSITIVE_INFINITY } as const;

export type Tier = keyof typeof limits;

export interface Measurement {
  readonly name: string;
  readonly seconds: number;
  readonly isEssential: boolean;
}

/** The tests of stored formats, fuzzers, protocols, commands and the package stay in the gate. */
const essentialFiles = /^test\/(?:compat|fuzz|smoke|e2e\/installed|integration\/protocols)\//;

export const defaultTier = (file: string): Tier => (tierOfFile(file) === "unit" ? "quick" : "gate");

/**
 * Returns the tier of each test of a file, by name, if the limits were `factor` times as high. A file's quickest test
 * stays in the gate, which therefore has a real run with each server and the browser.
 */
export function tiersOf(file: string, tests: readonly Measurement[], factor = 1): ReadonlyMap<string, Tier> {
  const least = Math.min(...tests.map(({ seconds }) => seconds));
  const tierOf = ({ seconds, isEssential }: Measurement): Tier => {
    if (defaultTier(file) === "quick" && seconds <= factor * limits.quick) return "quick";
    const stays = seconds <= factor * limits.gate || seconds === least || isEssential || essentialFiles.test(file);
    return stays ? "gate" : "full";
  };
  // Of several tests with one name, the slowest decides.
  return new Map(tests.toSorted((one, other) => one.seconds - other.seconds).map((one) => [one.name, tierOf(one)]));
}
