/** Models and helpers for the state space tests. */
import { readFileSync } from "node:fs";
import { selectJobs } from "../../../../src/checker/driver/index.ts";
import { createMachine } from "../../../../src/checker/interpreter/index.ts";
import { textLibrary } from "../../../../src/output/view/site.ts";
import { type Chart, type Grouping, type LiveSpace, liveSpace } from "../../../../src/output/view/space/index.ts";

/** A model with every kind of violation, several initial states, a bound and a constraint. */
export const flawed = `model Flawed
state x: 0..6 in {0, 1, 6}
state y: 0..2 = 0
action up when y < 2 bound x + y < 5 { x += 1 }
action aside when y < 2 { y += 1 }
action down when x = 2 and y = 1 { x := 0 }
action overflow when x = 1 and y = 1 { y += 2 }
constraint x < 5
terminal when x = 0
invariant NotThree: x != 3
invariant NotFive: x != 5
step invariant Grows: x >= old(x)
reachable Two: x = 2
`;

/**
 * Returns the state space of a model, given as text or as a path. The fake clock advances quickly, to keep time slices
 * short.
 */
export function spaceOf(model: string, config?: string) {
  const library = textLibrary((path) => (path === "text.spec" ? model : readFileSync(path, "utf8")));
  const path = model.endsWith(".spec") ? model : "text.spec";
  const { value, diagnostics } = selectJobs(path, library, {
    config,
    all: false,
    only: [],
    settings: [],
    continue: true,
  });
  const [job, [diagnostic]] = [value?.jobs.at(-1), [...library.diagnostics, ...diagnostics]];
  if (!job || diagnostic) throw new Error(diagnostic?.message);
  const machine = createMachine(job.model);
  let time = 0;
  return { job, machine, space: liveSpace(job, machine, () => (time += 100)) };
}

export function chartOf(space: LiveSpace, by: Grouping = "level"): Chart {
  while (!space.search().end) {}
  for (;;) {
    const answer = space.chart(by);
    if ("error" in answer) throw new Error(answer.error.message);
    if ("bands" in answer) return answer;
  }
}
