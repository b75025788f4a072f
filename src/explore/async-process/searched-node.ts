/**
 * Identifies the states of an async service for lock-step. A state is its data when the service was last idle, together
 * with the inputs since then that have changed anything.
 */
import { createHash } from "node:crypto";
import v8 from "node:v8";
import { cached } from "../../base/support/index.ts";
import type { Step } from "../../conformance/protocol/definition/index.ts";
import {
  type FieldValue,
  fieldValuesOf,
  type Members,
  type TypedData,
} from "../../conformance/protocol/runtime/index.ts";
import { type Contents, type DataKey, dataKeyOf, type NodeInstance } from "../runtime/index.ts";
import { type InstanceStep, type NodeSetup, ServiceNode, type Started } from "./service-node.ts";

export interface Identity {
  readonly id: string;
  /** The number of inputs that `id` depends on, besides the service's data. */
  readonly length: number;
  /** The number of those that have moved its clock or its random stream, which no merge undoes. */
  readonly readings: number;
  /** The data behind the `id` of an idle state. */
  readonly fields?: readonly FieldValue[];
}

interface Transition {
  readonly target: Identity;
  readonly steps: readonly InstanceStep[];
  /** Whether the input has left the service's data as it was. */
  readonly isIgnored: boolean;
}

/** What the nodes of one service have in common. Reading their data is slow, and Lockstep replays inputs often. */
export class Identities {
  readonly mergesIdle: boolean;
  /** By the id of their source, and their input. */
  readonly transitions = new Map<string, Transition>();
  readonly dataKeys = new Map<string, DataKey | undefined>();
  readonly fields = new Map<string, readonly FieldValue[]>();

  constructor(mergesIdle: boolean) {
    this.mergesIdle = mergesIdle;
  }
}

export const hashOf = (data: unknown): string => createHash("sha256").update(JSON.stringify(data)).digest("hex");

export class SearchedNode {
  readonly node: ServiceNode;
  identity: Identity;
  readonly #known: Identities;
  /** All steps of the instance so far. */
  readonly #history: InstanceStep[] = [];

  constructor(setup: NodeSetup, known: Identities) {
    const key = JSON.stringify([setup.me, setup.disk]);
    const node = new ServiceNode(setup, known.transitions.get(key)?.steps);
    this.node = node;
    this.#known = known;
    this.#history.push(...node.steps);
    this.identity = cached(known.transitions, key, () => ({
      target: this.#merged(0) ?? { id: hashOf(key), length: 0, readings: 0 },
      steps: node.steps,
      isIgnored: false,
    })).target;
  }

  step(input: TypedData, now: number | undefined): readonly Step[] {
    const { node } = this;
    const key = JSON.stringify([this.identity.id, input, now]);
    const known = this.#known.transitions.get(key);
    if (!known) return this.#learn(key, input, now);
    node.take(input, now, known.steps);
    this.#history.push(...node.steps);
    if (known.isIgnored) node.ignoreLast();
    this.identity = known.target;
    return node.effects();
  }

  #learn(key: string, input: TypedData, now: number | undefined): readonly Step[] {
    const { node, identity: before } = this;
    const { elapsed } = node;
    const surroundings = hashOf([node.surroundings, node.held]);
    const resumes = touchesOlderPromises(() => node.take(input, now));
    const { steps } = node;
    this.#history.push(...steps);
    const isIgnored =
      this.#known.mergesIdle &&
      (steps.length === 0 || (!resumes && isPassive(steps) && this.#hasSameData(steps.length)));
    if (isIgnored) node.ignoreLast();
    const effects = node.effects();
    if (!isIgnored || surroundings !== hashOf([node.surroundings, node.held])) {
      const readings = before.readings + Number(node.elapsed > elapsed || steps.some(({ usesRandom }) => usesRandom));
      // The completion of a disk call only continues what an earlier input has begun, unless no input is open.
      const isFree = steps.length === 0 || (steps[0]!.input.kind === "answer" && (node.isIdle || node.held.length > 0));
      this.identity = this.#merged(readings) ?? { id: hashOf(key), length: before.length + Number(!isFree), readings };
    }
    this.#known.transitions.set(key, { target: this.identity, steps, isIgnored });
    return effects;
  }

  /** Returns the identity of an idle state, if all of its data can be read. */
  #merged(readings: number): Identity | undefined {
    const { node } = this;
    const own = new Map<object, Contents>();
    const data = this.#known.mergesIdle && node.isIdle ? this.#dataKey(own) : undefined;
    if (!data?.isComplete) return undefined;
    const id = hashOf([node.name, data.key, node.surroundings, readings]);
    this.#known.dataKeys.set(id, data);
    const fields = cached(this.#known.fields, id, () => fieldsOf(node.instance, own));
    return { id, length: readings, readings, fields };
  }

  /** Whether the instance has the same data as before its last `count` steps. */
  #hasSameData(count: number): boolean {
    const { dataKeys } = this.#known;
    const earlier = this.#history.slice(0, -count);
    const before = cached(dataKeys, this.identity.id, () => dataKeyOf(this.#replay(earlier), this.#replay(earlier)));
    return before !== undefined && before.key === this.#dataKey()?.key;
  }

  #dataKey(own?: Map<object, Contents>): DataKey | undefined {
    return dataKeyOf(this.node.instance, this.#replay(this.#history), own);
  }

  #replay(steps: readonly InstanceStep[]): NodeInstance {
    const instance = this.node.newInstance();
    for (const { input, now, effects } of steps) instance.runSync(input, now, effects);
    return instance;
  }
}

/** Lists the fields of what `start` has returned, and the variables of its closures and timers. */
function fieldsOf({ roots, runningTimers }: NodeInstance, own: ReadonlyMap<object, Contents>): readonly FieldValue[] {
  const unnamed = (values: readonly unknown[]): Members =>
    values.filter((value) => own.has(value as object)).map((value) => [undefined, value]);
  return fieldValuesOf(unnamed([(roots[0] as Started).started, ...runningTimers]), (object) => {
    const [, parts, named = []] = own.get(object) ?? [];
    return parts && [...named, ...unnamed(parts)];
  });
}

/** Whether the steps are a whole handler, or one round of a repeating timer, that at most sends messages. */
function isPassive(steps: readonly InstanceStep[]): boolean {
  const { input } = steps[0]!;
  const kinds = steps
    .flatMap(({ effects }) => effects)
    .filter((effect) => effect.kind !== "call" || effect.target === "disk")
    .map(({ kind }) => kind);
  return `${input.kind}: ${kinds}` === "request: accept,reply" || `${input.kind}: ${kinds}` === "timer: setTimer";
}

/** Whether `run` settles or awaits a promise that existed before. If not, it has resumed no suspended function. */
function touchesOlderPromises(run: () => void): boolean {
  const created = new Set<unknown>();
  let isTouched = false;
  const stop = v8.promiseHooks.createHook({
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
