/**
 * An independent explorer of the code without a model. It enumerates every state that the nodes can reach on a network
 * that never discards messages, with a crash possible between any two effects of a step. It shares no code with the
 * lock-step search, which must visit all of these states, too.
 */
import { isDeepStrictEqual } from "node:util";
import type { NodeContext, Processes } from "../../../../src/index.ts";

interface Node {
  /** Undefined while the node is down. */
  readonly memory: unknown;
  readonly disk: object;
  readonly timers: readonly object[];
}

export interface SystemState {
  readonly nodes: readonly Node[];
  /** The messages sent so far, as `TYPE FROM TO`: `Ready r1 coordinator`. */
  readonly sent: readonly string[];
  readonly crashes: number;
}

interface Actions {
  readonly [kind: string]: readonly string[];
}

const list = (some: unknown): readonly unknown[] => (some === undefined ? [] : [some].flat());
const sorted = (texts: readonly string[]) => [...new Set(texts)].sort();

/** Returns a canonical text for the data, independent of the order of object keys. */
export const textOf = (data: unknown): string =>
  JSON.stringify(data, (_key, part) =>
    typeof part === "object" && part !== null && !Array.isArray(part)
      ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1)))
      : part,
  );

/** Returns all reachable states. `actions` lists, per process type, the inputs that a node can receive at any time. */
export function reachableStates(
  processes: Processes,
  kinds: { readonly [kind: string]: readonly string[] },
  actions: Actions,
  maxCrashes: number,
): readonly SystemState[] {
  const all = Object.entries(kinds).flatMap(([kind, names]) =>
    names.map((name) => ({ kind, process: processes[kind]!, me: { name, nodes: kinds } as unknown as NodeContext })),
  );
  const known = new Map<string, SystemState>();
  const add = (state: SystemState) => {
    const text = textOf(state);
    if (!known.has(text)) known.set(text, state);
  };

  const take = (before: SystemState, at: number, node: Node, input: { readonly type: string }) => {
    const { process, me } = all[at]!;
    const changed = (after: Node) => ({ ...before, sent, nodes: before.nodes.with(at, after) });
    const crash = () => {
      if (before.crashes < maxCrashes)
        add({ ...changed({ memory: undefined, disk, timers: [] }), crashes: before.crashes + 1 });
    };
    let { memory, disk, timers } = node;
    let { sent } = before;
    for (const step of list(process.step(memory, input, me)) as readonly Record<string, unknown>[]) {
      memory = step.state ?? memory;
      if (step.store) {
        disk = { ...disk, ...step.store };
        crash();
      }
      for (const { type, to } of list(step.send) as readonly { type: string; to: unknown }[])
        for (const receiver of list(to)) {
          sent = sorted([...sent, `${type} ${me.name} ${receiver}`]);
          crash();
        }
      for (const { after, ...timer } of list(step.later) as readonly { type: string; after: unknown }[])
        if (!Object.values(actions).flat().includes(timer.type))
          timers = [...timers.filter((other) => !isDeepStrictEqual(other, timer)), ...(after === null ? [] : [timer])];
    }
    const isIdle = isDeepStrictEqual({ sent, memory, disk, timers }, { sent: before.sent, ...node });
    if (!isIdle || input.type === "restart") add(changed({ memory, disk, timers }));
  };

  add({
    nodes: all.map(({ process, me }) => ({ memory: process.recover({}, me), disk: {}, timers: [] })),
    sent: [],
    crashes: 0,
  });
  // Iterating over a Map also visits the entries that are added during the iteration.
  for (const state of known.values())
    for (const [at, node] of state.nodes.entries()) {
      const { kind, process, me } = all[at]!;
      const { disk, timers } = node;
      if (node.memory === undefined) {
        take(state, at, { memory: process.recover(disk, me), disk, timers }, { type: "restart" });
        continue;
      }
      if (state.crashes < maxCrashes)
        add({
          ...state,
          crashes: state.crashes + 1,
          nodes: state.nodes.with(at, { memory: undefined, disk, timers: [] }),
        });
      for (const message of state.sent) {
        const [type, from, to] = message.split(" ");
        if (to === me.name) take(state, at, node, { type, from } as { type: string });
      }
      for (const type of actions[kind] ?? []) take(state, at, node, { type });
      for (const timer of timers)
        take(state, at, { ...node, timers: timers.filter((other) => other !== timer) }, timer as { type: string });
    }
  return [...known.values()];
}
