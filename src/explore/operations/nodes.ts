/** The nodes that run the operations, the preparation and the final read. Every derived system has all of them. */
import { heldValues } from "../runtime/index.ts";
import { FailedResponse } from "./failed-prepare.ts";
import { finalReadNode, type GivenOperations, type NodeFunction, prepareNode } from "./options.ts";
import type { OperationResult } from "./outcome.ts";
import { failureOf, impliedStatusOf, isResponse, resultOf, settle } from "./results.ts";
import { type Sequence, shiftSequences } from "./sequences.ts";

/** What the nodes do in one derived system. */
export interface Roles {
  /** The operations that follow another one in a serial run. */
  readonly followers: readonly string[];
  /** How often an operation is tried while it throws or gets a status of 500 or more. */
  readonly attempts: number;
  readonly shifted: readonly Sequence[];
}

type Performer = (run: NodeFunction, world: object, name: string) => Promise<unknown>;

export const shiftNode = "(sequences)";

/** The time before a follower starts. Without it, timers that both operations set would fire together, and could race. */
export const serialGap = 2;

/** Keeps the inspection of the user's variables out of Lockstep's own. */
function opaque<Fn extends object>(fn: Fn): Fn {
  heldValues.set(fn, () => []);
  return fn;
}

/** The inspection still finds `run` through the result. */
const nodeOf =
  (perform: Performer, run: NodeFunction): NodeFunction =>
  (world, name) =>
    perform(run, world, name);

export class OperationNodes {
  roles: Roles = { followers: [], attempts: 1, shifted: [] };
  /** How far `prepare` has got in any run. */
  preparation: "begun" | "returned" | undefined;
  /** For each operation, the name of the node that runs it beside itself. */
  readonly twins = new Map<string, string>();
  readonly #given: GivenOperations;

  /** `taken` are the names of the stores and of the user's nodes. */
  constructor(given: GivenOperations, taken: readonly string[]) {
    this.#given = given;
    const names = new Set([...taken, ...Object.keys(given.operations)]);
    for (const name of Object.keys(given.operations)) {
      let twin = `${name}2`;
      while (names.has(twin)) twin = `${twin.slice(0, -1)}_2`;
      names.add(twin);
      this.twins.set(name, twin);
    }
  }

  /** `options` are the given ones, or a node's own copy of them. */
  nodesOf({ operations, prepare, finalRead }: GivenOperations): Record<string, NodeFunction> {
    const both = [...this.twins].flatMap(([name, twin]) =>
      [name, twin].map((node) => [node, nodeOf(this.#operate, operations[name]!)] as const),
    );
    return {
      ...(prepare && { [prepareNode]: nodeOf(this.#prepare, prepare) }),
      ...Object.fromEntries(both),
      ...(finalRead && { [finalReadNode]: nodeOf(this.#read, finalRead) }),
      [shiftNode]: this.#shift,
    };
  }

  readonly #prepare: Performer = opaque(async (run, world, name) => {
    this.preparation ??= "begun";
    const returned = await run(world as never, name);
    const result = await resultOf(returned, isResponse(returned));
    // Unlike the response of a client, an id or a row may have a number that only looks like a status.
    const failure = failureOf("headers" in Object(returned) ? result : { ...result, status: undefined });
    if (failure) throw new FailedResponse(failure);
    this.preparation = "returned";
    const value = isResponse(returned) ? result.body : returned;
    return { result: () => value };
  });

  readonly #operate: Performer = opaque(async (run, world, name): Promise<OperationResult> => {
    const { followers, attempts } = this.roles;
    if (followers.includes(name)) await new Promise((resume) => setTimeout(resume, serialGap));
    if (this.#given.prepare) await addPrepared(world);
    for (let attempt = 1; ; attempt++) {
      const result = await settle(() => run(world as never, name), this.#given.bodies ?? false);
      if (impliedStatusOf(result) < 500 || attempt === attempts) return result;
    }
  });

  readonly #read: Performer = opaque(async (run, world, name): Promise<OperationResult> => {
    if (this.#given.prepare) await addPrepared(world);
    return settle(() => run(world as never, name), true);
  });

  readonly #shift: NodeFunction = opaque((world) => shiftSequences(world, this.roles.shifted));
}

async function addPrepared(world: object): Promise<void> {
  const value: unknown = await Reflect.get(world, prepareNode).result();
  Object.defineProperty(world, "prepared", { value, configurable: true });
}
