/**
 * What clients do with an object, drawn at random, in the words of `docs/histories.md`. In the usual objects every value is
 * written once, so that a read tells which write it has seen.
 */
import type { Json } from "../../../base/log/index.ts";

/** The usual objects, whose clients know what is worth asking. */
const objectKinds = ["register", "kv", "queue", "lock", "counter"] as const;
export type ObjectKind = (typeof objectKinds)[number];

export const objectKindOf = (name: unknown): ObjectKind | undefined =>
  name === "store" ? "kv" : objectKinds.find((kind) => kind === name);

/** Of any other object, they know the operations. */
export type ClientObject = ObjectKind | readonly OperationSignature[];

interface OperationSignature {
  readonly name: string;
  readonly parameters: readonly { readonly name: string; draw(source: ArgumentSource): Json }[];
}

export interface ArgumentSource {
  readonly random: () => number;
  readonly fresh: () => number;
  /** The last integer that the client was answered: a token or a version, which it may hand back. */
  readonly answered: number | undefined;
}

/** `{ kind: "cas", key: "x", expected: 3, value: 12 }` */
export interface ObjectOperation {
  readonly kind: string;
  readonly key?: string;
  readonly value?: Json;
  readonly expected?: Json;
}

/** What a client draws, one after the other. `fresh`: a value that nobody else writes. */
export class OperationDraw {
  private readonly object: ClientObject;
  private readonly random: () => number;
  private readonly fresh: () => number;
  /** By key: what it saw last, as a guess for `cas`. */
  private readonly seen = new Map<string | undefined, Json>();
  private hasLock = false;
  private answered: number | undefined;

  constructor(object: ClientObject, random: () => number, fresh: () => number) {
    this.object = object;
    this.random = random;
    this.fresh = fresh;
  }

  /** Whether it has acquired a lock, and not released it. */
  get holds(): boolean {
    return this.hasLock;
  }

  next(): ObjectOperation {
    switch (this.object) {
      case "register":
        return this.cell("read", "write", {});
      case "kv":
        return this.cell("get", "put", { key: this.pick(["x", "y"]) });
      case "queue":
        return this.random() < 0.5 ? { kind: "enqueue", value: this.fresh() } : { kind: "dequeue" };
      case "lock":
        return { kind: this.hasLock ? "release" : "acquire" };
      case "counter":
        return this.random() < 0.5 ? { kind: "add", value: this.pick([1, 2, 3]) } : { kind: "read" };
      default: {
        const { random, fresh, answered } = this;
        const { name: kind, parameters } = this.pick(this.object);
        const given = parameters.map(({ name, draw }) => [name, draw({ random, fresh, answered })]);
        return { kind, ...Object.fromEntries(given) };
      }
    }
  }

  /** Nothing: nobody knows whether it has happened. */
  ended({ kind, key, value }: ObjectOperation, result: Json | undefined): void {
    if (typeof this.object !== "string") this.answered = Number.isInteger(result) ? Number(result) : this.answered;
    else if (kind === "acquire") this.hasLock = result !== undefined && result !== false;
    else if (kind === "release") this.hasLock = false;
    else if (kind === "read" || kind === "get") this.seen.set(key, result ?? null);
    else if (result !== undefined && result !== false) this.seen.set(key, value ?? null);
  }

  private cell(read: string, write: string, key: { readonly key?: string }): ObjectOperation {
    const kind = this.pick([read, write, "cas"]);
    if (kind === read) return { kind, ...key };
    if (kind === write) return { kind, ...key, value: this.fresh() };
    return { kind, ...key, expected: this.seen.get(key.key) ?? null, value: this.fresh() };
  }

  private pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.random() * items.length)]!;
  }
}
