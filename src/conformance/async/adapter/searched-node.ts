/**
 * Identifies the states of an async service for lock-step. A state is its data when the service was last idle, together
 * with the inputs since then that have changed anything.
 */
import { createHash } from "node:crypto";
import { promiseHooks } from "node:v8";
import type { Step } from "../../protocol/definition/index.ts";
import type { TypedData } from "../../protocol/runtime/index.ts";
import { type DataKey, dataKeyOf, type NodeInstance } from "../runtime/index.ts";
import { type InstanceStep, type NodeSetup, ServiceNode } from "./service-node.ts";

/** What is known about one input history. Lockstep replays histories often, and they are examined only once. */
export interface History {
  readonly id: string;
  /** The number of inputs that `id` depends on, besides the service's data. */
  readonly length: number;
  /** The number of those that have moved its clock or its random stream, which no merge undoes. */
  readonly readings: number;
  readonly steps: readonly InstanceStep[];
  /** Whether the last input has changed nothing. */
  readonly isUnchanged: boolean;
  readonly next: Map<string, History>;
  dataKey?: DataKey | null;
}

export const hashOf = (data: unknown): string => createHash("sha256").update(JSON.stringify(data)).digest("hex");

export class SearchedNode {
  readonly node: ServiceNode;
  history: History;
  readonly #mergesIdle: boolean;
  /** Reading an instance's data needs a second one with the same history. It catches up only then. */
  #twin: NodeInstance | undefined;
  #twinSteps: InstanceStep[] = [];

  /** `boots` has the histories so far, by their node and disk. */
  constructor(setup: NodeSetup, boots: Map<string, History>, mergesIdle: boolean) {
    const key = JSON.stringify([setup.me, setup.disk]);
    const known = boots.get(key);
    this.node = new ServiceNode(setup, known?.steps);
    this.#mergesIdle = mergesIdle;
    this.#twinSteps.push(...this.node.steps);
    this.history = known ?? this.#extended({ id: "", length: -1, readings: 0 }, key, 0);
    boots.set(key, this.history);
  }

  step(input: TypedData, now: number | undefined): readonly Step[] {
    const { node, history: before } = this;
    const key = JSON.stringify(input);
    const known = before.next.get(key);
    if (known) {
      node.take(input, now, known.steps);
      this.#twinSteps.push(...node.steps);
      if (known.isUnchanged) node.ignoreLast();
      this.history = known;
      return node.effects();
    }
    if (this.#mergesIdle && before.dataKey === undefined) before.dataKey = this.#dataKey();
    const surroundings = hashOf([node.surroundings, node.held]);
    const resumes = touchesOlderPromises(() => node.take(input, now));
    this.#twinSteps.push(...node.steps);
    const isPassive = !resumes && node.steps.every(isPassiveStep);
    const dataKey = this.#mergesIdle && (isPassive || node.isIdle) ? this.#dataKey() : undefined;
    const isUnchanged = node.steps.length === 0 || (isPassive && !!dataKey && dataKey.key === before.dataKey?.key);
    if (isUnchanged) node.ignoreLast();
    const effects = node.effects();
    const [first] = node.steps;
    const takesReading = node.steps.some(({ usesRandom, now }) => usesRandom || now > (before.steps.at(-1)?.now ?? 0));
    this.history =
      isUnchanged && surroundings === hashOf([node.surroundings, node.held])
        ? { ...before, steps: first ? node.steps : before.steps, isUnchanged, next: new Map() }
        : { ...this.#extended(before, key, Number(takesReading), dataKey), isUnchanged };
    before.next.set(key, this.history);
    return effects;
  }

  #extended(
    before: Pick<History, "id" | "length" | "readings">,
    event: string,
    newReadings: number,
    known?: DataKey | null,
  ): History {
    const { node } = this;
    const { steps } = node;
    const readings = before.readings + newReadings;
    const dataKey = this.#mergesIdle && node.isIdle && known === undefined ? this.#dataKey() : known;
    const common = { readings, steps, isUnchanged: false, next: new Map(), dataKey };
    if (node.isIdle && dataKey?.isComplete)
      return { ...common, id: hashOf([dataKey.key, node.surroundings, readings]), length: readings };
    // The completion of a disk call only continues what an earlier input has begun, unless no input is open.
    const isFree = steps.length === 0 || (steps[0]!.input.kind === "answer" && (node.isIdle || node.held.length > 0));
    return { ...common, id: hashOf([before.id, event]), length: before.length + (isFree ? 0 : 1) };
  }

  #dataKey(): DataKey | null {
    this.#twin ??= this.node.newInstance();
    for (const { input, now, effects } of this.#twinSteps.splice(0)) this.#twin.runSync(input, now, effects);
    return dataKeyOf(this.node.instance, this.#twin) ?? null;
  }
}

/** Whether a step is part of a handler that at most sends messages. */
const isPassiveStep = ({ input, effects }: InstanceStep, at: number, all: readonly InstanceStep[]): boolean =>
  (at > 0 || (input.kind === "request" && all.some((step) => step.effects.some(({ kind }) => kind === "reply")))) &&
  effects.every((one) => one.kind === "accept" || one.kind === "reply" || (one.kind === "call" && one.target !== "disk"));

/** Whether `run` settles or awaits a promise that existed before. If not, it has resumed no suspended function. */
function touchesOlderPromises(run: () => void): boolean {
  const created = new Set<unknown>();
  let isTouched = false;
  const stop = promiseHooks.createHook({
    init(promise, parent) {
      created.add(promise);
      isTouched ||= parent !== undefined && !created.has(parent);
    },
    settled(promise) {
      isTouched ||= !created.has(promise);
    },
  });
  try {
    run();
  } finally {
    stop();
  }
  return isTouched;
}
