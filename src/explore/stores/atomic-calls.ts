/**
 * Runs a store's method, or an async check, as one step at a virtual time.
 *
 * A method that sets a timer or blocks is refused, because running it to its end would hide the interleavings that it
 * was written to have.
 */
import { type Attempt, immediate, NodeInstance, type Runtime } from "../runtime/index.ts";
import { UnexplorableError } from "./unexplorable.ts";

export type Settled = Attempt<unknown>;

interface AtomicCall {
  /** Names the function in error messages. */
  readonly who: string;
  readonly now: number;
  /** Selects the random values. */
  readonly seed: string;
  /** What to do instead of waiting. */
  readonly advice: string;
}

export class AtomicCalls {
  readonly runtime: Runtime;
  #run: (() => unknown) | undefined;
  #settled: Settled | undefined;

  constructor(runtime: Runtime) {
    this.runtime = runtime;
  }

  /** `run` may be async, but must not wait for anything other than its own promises. */
  call(
    { who, now, seed, advice }: AtomicCall,
    run: () => unknown,
  ): Settled & { readonly readsClock: boolean; readonly usesRandom: boolean; readonly hasOwnDraw: boolean } {
    this.#run = run;
    this.#settled = undefined;
    const instance = new NodeInstance(this.runtime, { name: seed, who, main: this.main, targets: [] }, 0);
    const steps = [instance.runSync({ kind: "start" }, now)];
    // Tasks of the thread pool take no time.
    for (const { effects } of steps)
      for (const effect of effects)
        if (effect.kind === "setTimer" && effect.task !== undefined && effect.task !== immediate)
          steps.push(instance.runSync({ kind: "timer", timer: effect.timer }, now));
    const effects = steps.flatMap((step) => step.effects);
    const [readsClock, usesRandom] = [steps.some((step) => step.readsClock), steps.some((step) => step.usesRandom)];
    const [timer] = instance.describe().timers;
    if (timer)
      throw new UnexplorableError(`${who} sets a timer, but it must finish in one step. ${advice}`, timer.site);
    const thrown = effects.find((effect) => effect.kind === "throw");
    if (thrown) throw new UnexplorableError(`nothing catches an error in ${who}: ${thrown.message}`, thrown.site);
    const settled = this.#settled as Settled | undefined;
    if (!settled) throw new UnexplorableError(`${who} waits for something, but it must finish in one step. ${advice}`);
    return { ...settled, readsClock, usesRandom, hasOwnDraw: steps.some((step) => step.hasOwnDraw) };
  }

  /** One function serves all calls, because the runtime inspects each new one. Pass it to `Runtime.prepare`. */
  readonly main = async (): Promise<void> => {
    const run = this.#run!;
    try {
      this.#settled = { ok: true, value: await run() };
    } catch (error) {
      this.#settled = { ok: false, error };
    }
  };
}
