/**
 * Tests the internals of Node on which the runtime depends, once for each process. If one of them has changed, a search
 * could pass without having run the code, or do real I/O.
 */
import { rmdirSync } from "node:fs";
import { NodeError } from "./errors/node-error.ts";
import { NodeInstance } from "./node-instance.ts";
import type { Runtime } from "./runtime.ts";
import { attempt } from "./step/activity.ts";
import type { NodeEffect } from "./step/steps.ts";

/** Each probe is a node's function, and a test of the effects of its start or of the error that refuses it. */
interface Probe {
  readonly feature: string;
  main(): unknown;
  passes(effects: readonly NodeEffect[], refusal: unknown): boolean;
}

const draining = "`process._tickCallback` to run promise callbacks";

const probes: readonly Probe[] = [
  {
    feature: draining,
    main: () => Promise.resolve().then(() => new Promise((resolve) => process.nextTick(resolve))),
    passes: ([effect]) => effect?.kind === "return",
  },
  {
    feature: "`async_hooks` to see timers",
    // This function reaches Node's own `setImmediate` without a hook.
    main: () => void process.getBuiltinModule("node:timers/promises").scheduler.yield(),
    passes: ([effect]) => effect?.kind === "setTimer",
  },
  {
    feature: "`process.binding` to intercept file access",
    // No folder has this name, so the call is harmless if it gets through.
    main: () => rmdirSync(""),
    // The permission model withholds the binding, and restricts file access itself.
    passes: (_, refusal) => refusal instanceof NodeError || "permission" in process,
  },
];

let hasPassed = false;

/** Rejects with a `NodeError` that names the missing feature. */
export async function testNodeInternals(runtime: Runtime): Promise<void> {
  if (typeof Reflect.get(process, "_tickCallback") !== "function") throw unsupported(draining);
  if (hasPassed) return;
  await runtime.turn(() => {
    for (const { feature, main, passes } of probes) {
      const instance = new NodeInstance(
        runtime,
        { name: "self-test", main, loadCode: () => ({ main }), targets: [] },
        0,
      );
      const result = attempt(() => instance.runSync({ kind: "start" }, 0));
      if (!(result.ok ? passes(result.value.effects, undefined) : passes([], result.error))) throw unsupported(feature);
    }
  });
  hasPassed = true;
}

const unsupported = (feature: string): NodeError =>
  new NodeError(
    "usage",
    `Lockstep needs ${feature}, which does not work in this process (Node ${process.version}). Use Node 20, 22, 24 or 26, or upgrade Lockstep.`,
  );
