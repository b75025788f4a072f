/**
 * Distributes mutants to worker threads and collects the results. A mutant's work is limited by counting, not by time.
 * The timeout only catches a thread that is stuck in uncounted code, and leaves that mutant undecided.
 */
import { Worker } from "node:worker_threads";
import type { Mutant } from "./mutants.ts";
import type { Assignment, Examination, Task } from "./worker.ts";

export interface PoolSettings extends Assignment {
  /** The path of the bundled worker script. */
  readonly script: string;
  readonly threads: number;
  readonly isKnown: (mutant: Mutant) => boolean;
  /** The timeout for one detector, in seconds. */
  readonly patience: number;
}

export async function examineAll(
  mutants: readonly Mutant[],
  settings: PoolSettings,
  onResult: (examination: Examination, mutant: Mutant) => void,
): Promise<readonly Examination[]> {
  const results = new Map<string, Examination>();
  const queue = [...mutants];
  const work = async () => {
    let thread: Worker | undefined;
    for (let mutant = queue.shift(); mutant; mutant = queue.shift()) {
      thread ??= start(settings);
      const examination = await examineOne(thread, { mutant, isKnown: settings.isKnown(mutant) }, settings.patience);
      if (examination.isLost) {
        await thread.terminate();
        thread = undefined;
      }
      results.set(mutant.name, examination.result);
      onResult(examination.result, mutant);
    }
    await thread?.terminate();
  };
  await Promise.all(Array.from({ length: settings.threads }, work));
  return mutants.flatMap(({ name }) => results.get(name) ?? []);
}

const start = ({ root, effort, by, first, script }: PoolSettings): Worker =>
  new Worker(script, { workerData: { root, effort, by, first } satisfies Assignment });

interface Examined {
  readonly result: Examination;
  /** Whether the thread has died or is stuck, and must be replaced. */
  readonly isLost: boolean;
}

function examineOne(thread: Worker, task: Task, patience: number): Promise<Examined> {
  return new Promise((resolve) => {
    let [working, before]: [string, Examination["found"]] = ["startup", {}];
    let clock: NodeJS.Timeout | undefined;
    const end = (result: Examination, isLost: boolean) => {
      clearTimeout(clock);
      thread.off("message", onMessage).off("error", fail).off("exit", onExit);
      resolve({ result, isLost });
    };
    const lost = (reason: string) =>
      end({ name: task.mutant.name, found: { ...before, [working]: reason }, seconds: {} }, true);
    const giveUp = () => end({ name: task.mutant.name, found: before, seconds: {}, isGivenUp: true }, true);
    const wait = () => {
      clearTimeout(clock);
      clock = setTimeout(giveUp, patience * 1000);
    };
    const onMessage = (message: Examination | { readonly working: string; readonly found: Examination["found"] }) => {
      if ("working" in message) {
        working = message.working;
        before = message.found;
        wait();
      } else end(message, false);
    };
    const fail = (problem: Error) => lost(`throws ${problem.message}`);
    const onExit = () => lost("terminates the thread");
    thread.on("message", onMessage).on("error", fail).on("exit", onExit);
    wait();
    thread.postMessage(task);
  });
}
