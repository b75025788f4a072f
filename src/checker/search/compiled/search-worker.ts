/** The worker side of `ParallelExpander`. Each worker has its own `Explorer`. */
import { ControlBlock } from "./control-block.ts";
import { Explorer } from "./explorer.ts";
import { type Assignment, type ExpandRequest, type Report, writeTally } from "./parallel-expander.ts";

/** Instantiates the model and returns a handler that expands this worker's part of one level per request. */
export function createSearchHandler({
  program,
  shared,
  stopAtViolation,
  tally,
}: Assignment): (request: ExpandRequest) => Report {
  const control = new ControlBlock(shared.control);
  const explorer = new Explorer(program, shared, control, stopAtViolation);
  const counts = new Float64Array(tally);
  return ({ queue, numbers }) => {
    explorer.numbers = numbers;
    const isStopped = () => control.get("stop") !== 0 || explorer.halted;
    explorer.startLevel(queue === 0 ? 1 : 0);
    while (!isStopped() && explorer.claim(queue)) {
      while (explorer.explore(true) && !isStopped()) writeTally(counts, explorer.counts);
      writeTally(counts, explorer.counts);
    }
    explorer.finishLevel();
    explorer.table.leave();
    writeTally(counts, explorer.counts);
    return {
      events: explorer.takeEvents(),
      halted: explorer.halted,
      marks: explorer.marks,
      share: explorer.takeShare(),
    };
  };
}
