/**
 * Recognizes histories of a service that differ only in the order of steps of independent requests.
 *
 * Requests can communicate only through the common data: what the service's object and modules can reach. A step that
 * leaves this data as it was affects only its own request. So a state is identified by the last step that changed the
 * common data, and by the steps of each open request, whatever their interleaving. Each request has a lane (`Numbered`).
 *
 *     base   the last step that changed the common data
 *     lanes  lane → the number of its sequence of steps; lanes that may share other data have the same number
 *
 * A request's local variables follow from its own inputs, which include clock readings and positions in the random
 * stream. Two requests can come to share an object outside the common data only by passing it through that data. So
 * when an object leaves it, all open requests are treated as one. The same applies if the data has a part that cannot
 * be read, such as a pending promise. State in a native object is invisible, so only a large search merges, and its
 * verdict names the assumption.
 */
import { cached } from "../../base/support/index.ts";
import { arrowsWithHiddenThis, arrowsWithThis } from "../../instrumentation/interception/index.ts";
import { isNative, sourceOf } from "../../instrumentation/javascript/index.ts";
import { heapReader, maxHeapObjects, suspendedLabel } from "./heap-contents.ts";
import { type NodeInstance, openLanesOf } from "./node-instance.ts";
import { laneOf } from "./step/numbered.ts";
import type { NodeEffect, StepResult } from "./step/steps.ts";
import { userRealm } from "./values/realm.ts";

export interface RequestOrder {
  readonly base: number;
  readonly lanes: ReadonlyMap<number, number>;
  /** Equal for histories that lead to the same state. */
  readonly key: string;
}

interface CommonData {
  readonly objects: ReadonlySet<unknown>;
  readonly parts: readonly unknown[];
}

/** Reading the common data is slow. It stops when this many objects have been read in vain; each merge allows more. */
const readBudget = { initial: 20_000, perMerge: 2000 };

export class RequestOrders {
  /** The first instance that reached each object. What two instances reach is not the node's state. */
  readonly #owners = new WeakMap<object, object>();
  readonly #sequences = new Map<string, number>();
  #count = 0;
  #budget = readBudget.initial;

  noteMerge(): void {
    this.#budget += readBudget.perMerge;
  }

  /** Takes a step with `run`. `input` identifies its input, and `before` is undefined at the start. */
  step(
    instance: NodeInstance,
    before: RequestOrder | undefined,
    input: string,
    now: number,
    run: () => StepResult,
  ): { readonly result: StepResult; readonly order: RequestOrder } {
    const { randomPosition } = instance;
    const old = this.#budget > 0 && instance.describe().hasMethods ? this.#read(instance) : undefined;
    const { inspector } = instance.runtime;
    const { result, receivers } = inspector?.withReceivers(arrowsWithThis(old?.objects ?? []), userRealm(), run) ?? {
      result: run(),
    };
    // An arrow function whose `this` turns out to be outside the common data has used data that was not compared.
    const staysInData = receivers && [...receivers].every((one) => old?.objects.has(one));
    const { lane } = instance;
    const staysInLane = result.effects.every((effect) => (laneOfEffect(effect) ?? lane) === lane);
    const data = old && staysInLane && staysInData ? this.#read(instance) : undefined;
    const facts = instance.describe();
    // Two requests may hold an object that has left the common data, and its later changes would go unnoticed.
    const isSeparate = before && old && data && [...old.objects].every((object) => data.objects.has(object));
    const isUnchanged =
      isSeparate &&
      old.parts.length === data.parts.length &&
      old.parts.every((part, at) => Object.is(part, data.parts[at]));
    const previous = before?.lanes.get(lane);
    const readings = `${result.readsClock ? now : ""} ${result.usesRandom ? randomPosition : ""}`;
    const base = isUnchanged ? before.base : ++this.#count;
    // A step that changes the data has seen the old data, so no later step is like it.
    const next = isUnchanged
      ? cached(this.#sequences, `${base} ${previous} ${lane} ${readings} ${input}`, () => ++this.#count)
      : base;
    const lanes = new Map<number, number>();
    for (const open of [...openLanesOf(facts)].sort((one, other) => one - other)) {
      const sequence = before?.lanes.get(open);
      lanes.set(open, isSeparate && sequence !== previous ? sequence! : next);
    }
    const key = `${base} ${instance.randomPosition} ${[...lanes].join(" ")} ${facts.shown}`;
    return { result, order: { base, lanes, key } };
  }

  /** Undefined if part of the data cannot be read, or if a suspended function can be resumed through it. */
  #read(instance: NodeInstance): CommonData | undefined {
    const { runtime } = instance;
    const { sharedScopes } = runtime;
    const contentsOf = heapReader(runtime);
    const objects = new Set<unknown>();
    const parts = [...instance.roots];
    let isReadable = true;
    for (const part of parts) {
      if (Object(part) !== part || objects.has(part) || isPlatformObject(part as object)) continue;
      if (cached(this.#owners, part as object, () => instance.process) !== instance.process) continue;
      if (sharedScopes.some((scope) => scope.reaches(part))) continue;
      const contents = objects.add(part).size > maxHeapObjects ? undefined : contentsOf(part as object);
      isReadable &&= contents !== undefined && contents[0] !== suspendedLabel;
      if (contents) for (const inner of [contents[0], contents[1].length, ...contents[1]]) parts.push(inner);
    }
    runtime.inspector?.releaseObjects();
    this.#budget -= objects.size;
    return isReadable && arrowsWithHiddenThis([...objects]).length === 0 ? { objects, parts } : undefined;
  }
}

/** Built-in functions and their prototypes. The resolvers of a promise are native too, but have no name. */
function isPlatformObject(object: object): boolean {
  const made = Reflect.getOwnPropertyDescriptor(object, "constructor")?.value ?? object;
  if (typeof made !== "function" || (made !== object && made.prototype !== object)) return false;
  return isNative(made) && !sourceOf(made).startsWith("function ()");
}

function laneOfEffect(effect: NodeEffect): number | undefined {
  if (effect.kind === "cancel") return laneOf(effect.call);
  if ("request" in effect) return laneOf(effect.request);
  return "timer" in effect ? laneOf(effect.timer) : undefined;
}
