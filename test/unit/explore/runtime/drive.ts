/** Drives one node by hand, for the tests of the runtime. */
import { encode, NodeTable, withRuntime } from "../../../../src/explore/runtime/index.ts";

export const start = { kind: "start" } as const;
export const answer = (call, value?) => ({ kind: "answer", call, ok: true, value: encode(value) }) as const;
export const failure = (call, error) => ({ kind: "answer", call, ok: false, value: encode(error) }) as const;
export const request = (method, ...args) => ({ kind: "request", method, args: encode(args) }) as const;

/** Calls `work` with a table for `main`, and functions that take a step in it and show a state. */
export const withTable = (main, work, { turnTimeout, ...options } = {}) =>
  withRuntime(
    async (runtime) => {
      const table = new NodeTable(runtime, { name: "app", targets: ["db"], main, ...options });
      const take = (state, input, now = 0) => runtime.turn(() => table.computeSync(state, table.inputId(input), now));
      const view = (state) => runtime.turn(() => table.viewSync(state));
      return work({ runtime, table, take, view });
    },
    { turnTimeout },
  );

/** Runs a node until it awaits nothing. Calls are answered at once by `reply`, and timers fire in order. */
export const runToEnd = (main, { reply = (call) => answer(call.call), incarnation = 0, ...options } = {}) =>
  withTable(
    main,
    async ({ table, take, view }) => {
      const effects = [];
      const due = new Map();
      let [state, input, now] = [table.initial(incarnation), start, 0];
      while (input) {
        if (table.statistics.steps > 100) throw new Error("the node does not end");
        const step = await take(state, input, now);
        state = step.state;
        effects.push(...step.effects);
        for (const effect of step.effects) {
          if (effect.kind === "setTimer" || effect.kind === "clearTimer") due.delete(effect.timer);
          if (effect.kind === "setTimer") due.set(effect.timer, now + effect.delay);
        }
        const [call] = table.state(state).calls;
        const [timer] = [...due].sort((one, other) => one[1] - other[1]);
        input = call ? reply(call) : timer && { kind: "timer", timer: timer[0] };
        if (input?.kind === "timer") {
          now = timer[1];
          due.delete(timer[0]);
        }
      }
      const thrown = effects.filter(({ kind }) => kind === "throw");
      return { result: (await view(state)).value, effects, thrown, now };
    },
    options,
  );

/** The node's result. Fails if the node throws. */
export async function resultOf(main, options?) {
  const { result, thrown } = await runToEnd(main, options);
  if (thrown.length > 0) throw thrown[0].error;
  return result;
}

/** The number of the caller's line, plus `offset`. */
export const line = (offset = 0) => Number(/:(\d+):\d+\)?$/.exec(new Error().stack.split("\n")[2])[1]) + offset;
