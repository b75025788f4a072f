/** Derives ordinary systems from `operations`, and explores them: serial runs, pairs and retries. */

import { serverOf } from "../databases/index.ts";
import type { SavedFailure } from "../outcome/outcome.ts";
import { StartCounts } from "../runtime/index.ts";
import { faultNames, type Settings } from "../scenario/options.ts";
import type { Staging } from "../scenario/staging.ts";
import { type ExplorationInput, type Explored, exploreAsyncCode } from "../search/exploration.ts";
import type { ServerNeeds } from "../servers/index.ts";
import { OperationNodes, type Roles, serialGap, shiftNode } from "./nodes.ts";
import { finalReadNode, type GivenOperations, prepareNode } from "./options.ts";
import { impliedStatusOf } from "./results.ts";
import { OutcomeReader, type RunOutcome } from "./run-outcome.ts";
import type { Sequence } from "./sequences.ts";

/** A single serial run without faults, such as one that is repeated in order to find generated values. */
export interface Variant {
  readonly seed: number;
  readonly now: number;
  readonly shifted: readonly Sequence[];
}

/** One search. `nodes` are those of the operations. */
export interface Derivation {
  readonly kind: "serial" | "pair" | "retry";
  readonly nodes: readonly string[];
  /** Whether the search belongs to a retry, in which the user's faults and the final read have no part. */
  readonly isForRetry: boolean;
  readonly variant?: Variant;
  /** Set for a search that a case may take from an earlier one instead, and that must not affect its other searches. */
  readonly isShared?: boolean;
  /** See `Staging`. */
  readonly onLeftOut?: Staging["onLeftOut"];
  readonly renewedFaults?: Staging["renewedFaults"];
  readonly saved?: SavedFailure | undefined;
  readonly judge: Staging["judge"];
}

const noFaults = { crash: 0, fail: 0, late: 0 };
const noConditions = ["always", "atEnd", "atUntil", "as"].map((name) => [name, undefined]);

export class DerivedSystems {
  /** See `Staging`. */
  ending: Staging["ending"] = "late";
  /** The earliest time that `onLateWork` has got in the current case. */
  lateWorkTime = Number.POSITIVE_INFINITY;
  readonly #input: ExplorationInput;
  readonly #given: GivenOperations;
  readonly #operationNodes: OperationNodes;
  readonly #nodes: Settings["nodes"];
  readonly #reader: OutcomeReader;
  readonly #endlessTimers = new Set<string>();
  #starts = new StartCounts();
  /** What the servers need for the current case, and for the steps before the first operation, which all cases have. */
  #caseNeeds = new Map<string, ServerNeeds>();
  #preparationNeeds: Map<string, ServerNeeds> | undefined;

  constructor(input: ExplorationInput, given: GivenOperations) {
    const { stores, nodes } = input.settings;
    this.#given = given;
    this.#operationNodes = new OperationNodes(given, [...stores.keys(), ...nodes.keys()]);
    this.#nodes = new Map([...nodes, ...Object.entries(this.#operationNodes.nodesOf(given))]);
    this.#reader = new OutcomeReader(stores, given, this.twins);
    const { scenario } = input.source;
    const addedNodes = (copy: object) => this.#operationNodes.nodesOf(copy as GivenOperations);
    this.#input = { ...input, source: { ...input.source, scenario: scenario && { ...scenario, addedNodes } } };
  }

  /** For each operation, the name of the node that runs it beside itself. */
  get twins(): ReadonlyMap<string, string> {
    return this.#operationNodes.twins;
  }

  /** Whether some run has reached its first operation. */
  get hasPrepared(): boolean {
    return this.#preparationNeeds !== undefined;
  }

  get isPrepareUnfinished(): boolean {
    return this.#operationNodes.preparation === "begun";
  }

  /** An operation that is turned away only tries again, so in a retry, refusals matter only between several services. */
  get hasOneService(): boolean {
    return this.#input.settings.nodes.size < 2;
  }

  /** The user's faults that may have hit both operations at once, in a concurrent run with this outcome. */
  sharedFaultsOf({ order, results }: RunOutcome): Staging["renewedFaults"] {
    const { faults, nodes, stores } = this.#input.settings;
    const haveAllFailed = order.every((node) => impliedStatusOf(results.get(node) ?? {}) >= 500);
    // The requests of a service share its connection to Redis, and the client hides a failure by sending them again.
    const hasRedis = [...stores.values()].some((store) => serverOf(store)?.kind === "redis");
    const hasService = nodes.size > 0;
    const isShared = {
      crash: hasService,
      fail: hasService && (haveAllFailed || hasRedis),
      late: true,
      outage: true,
      pause: true,
    };
    return faultNames.filter((name) => faults[name] && isShared[name]);
  }

  /** Returns the counts to which the searches of the case add their starts. */
  beginCase(): StartCounts {
    this.lateWorkTime = Number.POSITIVE_INFINITY;
    this.#starts = new StartCounts(this.#input.settings.nodes.keys());
    this.#caseNeeds = structuredClone(this.#preparationNeeds ?? new Map());
    return this.#starts;
  }

  /** The outcome names only the nodes that take part. */
  async explore(derivation: Derivation): Promise<Explored> {
    const { kind, saved } = derivation;
    const staging = this.#stagingOf(derivation);
    const settings = { ...this.#input.settings, nodes: this.#nodes, staging, ...this.#overridesOf(derivation) };
    this.#operationNodes.roles = this.#rolesOf(derivation, settings);
    const machine = kind === "serial" || this.ending === "early" ? undefined : this.#input.machine;
    const { outcome, thrown } = await exploreAsyncCode({ ...this.#input, settings, saved, machine });
    return { outcome: { ...outcome, nodes: outcome.nodes.filter((name) => !staging.absent.includes(name)) }, thrown };
  }

  #stagingOf({ kind, nodes, isForRetry, variant, isShared, renewedFaults, onLeftOut, judge }: Derivation): Staging {
    const stages = [
      ...(this.#given.prepare ? [[prepareNode]] : []),
      ...(variant?.shifted.length ? [[shiftNode]] : []),
      ...(kind === "pair" ? [nodes] : nodes.map((name) => [name])),
    ];
    const last = this.#given.finalRead && !isForRetry ? finalReadNode : undefined;
    const present = [...this.#input.settings.nodes.keys(), ...stages.flat(), last];
    const absent = [...this.#nodes.keys()].filter((name) => !present.includes(name));
    return {
      stages,
      last,
      absent,
      operations: nodes,
      renewedFaults: renewedFaults ?? [],
      isRetry: kind === "retry",
      isSerial: kind === "serial",
      seed: variant?.seed ?? 0,
      ending: this.ending,
      endlessTimers: this.#endlessTimers,
      onLateWork: (time) => {
        this.lateWorkTime = Math.min(this.lateWorkTime, time);
      },
      awaitsRemovals: this.#input.settings.atEnd !== undefined,
      dataIn: (state) => this.#reader.dataIn(state),
      onLeftOut,
      starts: this.#starts,
      serverNeeds: isShared ? structuredClone(this.#caseNeeds) : this.#caseNeeds,
      replayed: this.#input.saved,
      onPrepared: () => {
        this.#preparationNeeds ??= structuredClone(this.#caseNeeds);
      },
      judge,
    };
  }

  #rolesOf({ kind, nodes, variant }: Derivation, { until, refusals }: Settings): Roles {
    return {
      followers: kind === "serial" && until >= serialGap ? nodes.slice(1) : [],
      // The fault, each refusal of the restarting server, and the attempt that reaches it.
      attempts: kind === "retry" ? refusals + 2 : 1,
      shifted: variant?.shifted ?? [],
    };
  }

  #overridesOf({ kind, isForRetry, variant, renewedFaults, saved }: Derivation): Partial<Settings> {
    const { seeds, delays, faults, faultsUntil, nodes, refusals } = this.#input.settings;
    const mode = saved ? { delays: undefined, seeds: undefined } : { replay: undefined };
    // A timer may be meant to repair what a fault has left, and `atEnd` may expect its work.
    const isEarly = this.ending === "early";
    if (kind === "pair")
      return isEarly ? { ...Object.fromEntries(noConditions), faults: noFaults, stalls: [], ...mode } : mode;
    if (kind === "retry")
      return {
        ...mode,
        faults: { crash: 1, fail: Math.min(1, nodes.size), late: 0 },
        stalls: [],
        refusals: this.hasOneService ? 0 : refusals,
      };
    return {
      ...Object.fromEntries(noConditions),
      seeds: undefined,
      delays: seeds === undefined ? delays : 1,
      faults: isForRetry || variant || isEarly ? noFaults : faults,
      ...(renewedFaults && { faultsUntil: 2 * faultsUntil + serialGap }),
      ...(variant && { now: variant.now, delays: 0 }),
      ...mode,
    };
  }
}
