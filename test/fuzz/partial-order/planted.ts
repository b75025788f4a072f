/** Bugs in partial-order reduction that the comparison of generated models must catch. */
import type { PlantedBug } from "../../plant-bug.ts";

const bug = (what: string, file: string, replace: string, by = ""): PlantedBug => ({ what, file, replace, by });

/**
 * The first two are planted in every run, and the others in the extended tier. Rules that generated models rarely need
 * have models of their own in `test/unit/checker/partial-order.test.ts`.
 */
export const plantedBugs: readonly PlantedBug[] = [
  bug("there is no cycle proviso", "reduced-search.ts", "steps.some(advances) && "),
  bug("there is no visibility rule", "stubborn-sets.ts", "if (isOpen(goal))", "if (false)"),
  bug("no pool is watched", "stubborn-sets.ts", "pool.name === watched", "false"),
  bug("no path sends too much", "overflow-risks.ts", "counts.get(pool)! >", "0 >"),
  bug("a set may leave the constraints", "reduced-search.ts", " && steps.every(isInside)"),
  bug("readers do not conflict", "stubborn-sets.ts", "lists.push(groups);"),
  bug("writers do not conflict", "stubborn-sets.ts", "[dependencies.rivalsOf(group)]", "[]"),
  bug("a full network is never emptied", "stubborn-sets.ts", "if (isFull) lists", "if (false) lists"),
  bug("senders do not compete for room", "stubborn-sets.ts", "lists.push(pool.senders, ", "lists.push("),
  bug("a drop does not depend on the room", "footprints.ts", '.overflow === "drop"', '.overflow === ""'),
  bug("step properties read nothing", "dependencies.ts", "of stepTestsOf(analysis)", "of []"),
  bug("a negation keeps the trend", "trends.ts", "negative: opposite", "negative: (trend) => trend"),
  bug("no write disables a guard", "dependencies.ts", "this.turnersOf(test, false)", "[]"),
];
