/**
 * Timer durations and the timing rules that follow from them: the coordinator does not abort before its timeout, and a
 * manager in doubt does not ask too often. The model is untimed. The contract requires that nodes act when a timer
 * fires.
 */
import { type Call, effectsOf } from "lockstep";

export const waits = {
  /** How long the coordinator waits for all votes. */
  patience: [100, 800],
  /** How long a prepared manager waits for the decision. */
  inquiry: [40, 120],
} as const;

export const timing = (now: () => number) => {
  /** The time at which each node started waiting. */
  const since = new Map<string, number>();
  const waited = (name: string) => now() - (since.get(name) ?? Number.NEGATIVE_INFINITY);

  return {
    "the coordinator waits for the votes before it aborts": ({ me, before, input, after }: Call) => {
      if (after.decision === undefined) return undefined;
      if (input?.type === "start") since.set(me.name, now());
      const isAborting = before?.decision === "Open" && after.decision === "Aborted" && input.type !== "restart";
      return isAborting && waited(me.name) < waits.patience[0]
        ? `${me.name} aborts after ${waited(me.name)} ms`
        : undefined;
    },

    "a manager waits for the decision before it asks for it": (call: Call) => {
      const { me, input, after } = call;
      if (after.vote !== "Prepared") return undefined;
      const isAsking = effectsOf(call).sent.some(({ type }) => type === "Ready");
      const early = input?.type === "inquiry" && isAsking && waited(me.name) < waits.inquiry[0];
      const what = `${me.name} asks again after ${waited(me.name)} ms`;
      if (isAsking || input?.type === "restart") since.set(me.name, now());
      return early ? what : undefined;
    },
  };
};
