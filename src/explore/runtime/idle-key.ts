/**
 * Describes everything that an idle node holds, so that two idle states can be recognized as one. It walks two instances with
 * the same history side by side: what they have in common belongs to a shared module, and is not the node's state.
 *
 * Only idle states are merged by their data, because the local variables of a suspended function are invisible even to
 * the inspector. State can still escape this walk, so a few further histories of each merged state are tested, and
 * `mergeIdle` remains an assumption.
 */
import { createHash } from "node:crypto";
import { cached } from "../../base/support/index.ts";
import { arrowsWithHiddenThis } from "../../instrumentation/interception/index.ts";
import { type Contents, type EntryOrder, heapReader, maxHeapObjects, suspendedLabel } from "./heap-contents.ts";
import type { NodeInstance } from "./node-instance.ts";
import type { Runtime } from "./runtime.ts";
import type { NodeState } from "./step/steps.ts";

const sharedIds = new WeakMap<object, number>();
let sharedCount = 0;

/** Whether a node has returned, and has no open call or request. It may have timers. */
export const awaitsNothing = ({ status, calls, requests }: NodeState): boolean =>
  status === "returned" && calls.length + requests.length === 0;

/**
 * Returns the key of an instance that awaits nothing; `twin` is another one that has had the same inputs. Undefined if the
 * state must not be merged, because part of it cannot be read: a suspended function, an iterator or a proxy.
 */
export function idleKeyOf(instance: NodeInstance, twin: NodeInstance): string | undefined {
  const facts = instance.describe();
  const data = awaitsNothing(facts) ? dataKeyOf(instance, twin) : undefined;
  return data?.isComplete ? `${data.key} ${facts.shown}${facts.resets.map(({ args }) => args)}` : undefined;
}

/** The key of everything that `root` holds and does not share with `twin`, which was made in the same way. */
export function heapKeyOf(runtime: Runtime, root: unknown, twin: unknown, order?: EntryOrder): string | undefined {
  const found = keyOf(runtime, root, twin, order);
  return typeof found === "object" && found.isComplete ? found.key : undefined;
}

/** Whether two values are known to hold different data. */
export const holdDifferentData = (runtime: Runtime, one: unknown, other: unknown): boolean =>
  keyOf(runtime, one, other) === "different";

export interface DataKey {
  readonly key: string;
  /** False if the data includes a pending promise, its resolver or an arrow function with a hidden `this`, which may hold more. */
  readonly isComplete: boolean;
}

/**
 * The key of what an instance's result, modules and running timers refer to. Undefined if part of that cannot be read.
 * `own` receives the objects that the key covers.
 */
export function dataKeyOf(
  instance: NodeInstance,
  twin: NodeInstance,
  own?: Map<object, Contents>,
): DataKey | undefined {
  const rootsOf = ({ randomPosition, roots, runningTimers }: NodeInstance) => [
    randomPosition,
    ...roots,
    ...runningTimers,
  ];
  const found = keyOf(instance.runtime, rootsOf(instance), rootsOf(twin), undefined, own);
  return typeof found === "object" ? found : undefined;
}

function keyOf(
  runtime: Runtime,
  root: unknown,
  twin: unknown,
  order?: EntryOrder,
  own?: Map<object, Contents>,
): DataKey | "different" | "unreadable" {
  let isComplete = true;
  const contents = heapReader(runtime, order);
  const hash = createHash("sha256");
  const seen = new Map<unknown, number>();
  const pairs: (readonly [unknown, unknown])[] = [[root, twin]];
  try {
    for (const [one, other] of pairs) {
      let text: string;
      if (Object(one) !== one) {
        text = primitiveText(one);
        if (Object(other) === other || text !== primitiveText(other)) return "different";
      } else if (one === other) text = `shared ${cached(sharedIds, one as object, () => ++sharedCount)}`;
      else if (seen.has(one)) text = `object ${seen.get(one)}`;
      else {
        if (Object(other) !== other) return "different";
        const [first, second] = [contents(one as object), contents(other as object)];
        if (!first || !second || seen.set(one, seen.size).size > maxHeapObjects) return "unreadable";
        if (first[0] !== second[0] || first[1].length !== second[1].length) return "different";
        own?.set(one as object, first);
        isComplete &&= first[0] !== suspendedLabel;
        text = `${first[1].length} ${first[0]}`;
        for (const [at, part] of first[1].entries()) pairs.push([part, second[1][at]]);
      }
      hash.update(`${text.length} ${text}`);
    }
  } finally {
    runtime.inspector?.releaseObjects();
  }
  isComplete &&= arrowsWithHiddenThis([...seen.keys()]).length === 0;
  return { key: hash.digest("base64"), isComplete };
}

const primitiveText = (value: unknown): string =>
  typeof value === "string" ? JSON.stringify(value) : `${typeof value} ${Object.is(value, -0) ? "-0" : String(value)}`;
