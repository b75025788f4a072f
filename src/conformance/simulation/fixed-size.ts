/**
 * Recognizes code that was written for one cluster size. Such code is not wrong if it fails at a size that Lockstep
 * derived from the model and that its author never asked for.
 *
 * The evidence is that it throws or misses its goal even without faults, or never reads anything that depends on the
 * size. Any other failure counts, because code that takes its peers from `me` and miscounts a quorum is exactly the bug
 * to find.
 */

import type { Pausable } from "../../base/row-search/index.ts";
import type { NodeContext, Processes, Protocol } from "../protocol/definition/index.ts";
import type { RuleViolation } from "./invariant-checker.ts";
import type { Simulator } from "./simulator.ts";

export interface FailureAtSize {
  readonly seed: number;
  readonly violation: RuleViolation;
  /** The names of the parameters that this size changes. */
  readonly parameters: readonly string[];
  readonly simulator: Simulator;
  /** Creates a simulator at the same size for a modified definition. */
  simulatorWith(change: (protocol: Protocol) => Protocol): Simulator | string;
}

/** Returns the evidence that the code does not support the size at all, or undefined if the failure is a bug. */
export function* evidenceOfFixedSize(failure: FailureAtSize): Pausable<string | undefined> {
  const { seed, violation, parameters, simulator, simulatorWith } = failure;
  if (violation.kind === "code" || violation.kind === "goal") {
    const faultFree = yield* simulator.startWithoutFaults(seed);
    if (faultFree.violation?.kind === violation.kind)
      return `even without faults, ${violation.kind === "goal" ? "the code does not reach its goal" : violation.rule}`;
  }
  let readsSize = false;
  const observed = simulatorWith((protocol) => ({
    ...protocol,
    processes: observingSize(protocol.processes, parameters, () => {
      readsSize = true;
    }),
  }));
  if (typeof observed === "string") return undefined;
  if (!readsSize) yield* observed.start(seed);
  return readsSize ? undefined : `seed ${seed} fails, but the code never reads \`me.nodes\`, \`me.peers\` or the size`;
}

/** Wraps the code so that `onRead` is called whenever it reads something that depends on the cluster's size. */
function observingSize(processes: Processes, parameters: readonly string[], onRead: () => void): Processes {
  const watched = <Data extends object>(data: Data, names: readonly string[]): Data =>
    new Proxy(
      { ...data },
      {
        get(target, name) {
          if (typeof name === "string" && names.includes(name)) onRead();
          return Reflect.get(target, name);
        },
      },
    );
  const context = (me: NodeContext) =>
    watched({ ...me, parameters: watched(me.parameters, parameters) }, ["nodes", "peers"]);
  return Object.fromEntries(
    Object.entries(processes).map(([kind, process]) => {
      const observing: Pick<typeof process, "recover" | "step"> = {
        recover: (disk, me) => process.recover(disk, context(me)),
        step: (state, input, me) => process.step(state, input, context(me)),
      };
      return [kind, Object.assign(Object.create(Object.getPrototypeOf(process)), process, observing)];
    }),
  );
}
