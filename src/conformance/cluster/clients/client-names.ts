/**
 * Allocates client names. Nodes remember their clients, so a reused name would be mistaken for its previous owner. If
 * the model has client processes (processes without code that send requests), only their names are used, so that traces
 * can be validated.
 */
import { randomBytes } from "node:crypto";
import type { System } from "../node/system.ts";

export class ClientNames {
  readonly #sessionPrefix = `client-${randomBytes(4).toString("hex")}`;
  readonly #system: System;
  readonly #processes: readonly string[];
  readonly #taken = new Set<string>();
  #count = 0;

  constructor(system: System) {
    this.#system = system;
    this.#processes = system.outside.clientTypes().flatMap(({ members }) => members);
  }

  /** Marks a name as used. */
  take(name: string): void {
    this.#taken.add(name);
  }

  /** Returns an unused name, or undefined if the model has no more clients. */
  next(): string | undefined {
    const free = this.#processes.length === 0 ? this.anonymous() : this.#free[0];
    if (free !== undefined) this.#taken.add(free);
    return free;
  }

  /** The number of names still available. */
  get left(): number {
    return this.#processes.length === 0 ? Number.POSITIVE_INFINITY : this.#free.length;
  }

  /** A hint for when there are too few clients. */
  get shortageHint(): string {
    const { name, outside, sizes } = this.#system;
    const [size] = outside.clientTypes().flatMap((kind) => sizes.get(kind.name) ?? []);
    const has = `the number of clients in ${name} is ${this.#processes.length}`;
    return size === undefined ? `${has}, and no parameter changes it` : `${has} (raise it with \`--set ${size}=…\`)`;
  }

  /** Returns a fresh name for a client that is not a model process. */
  anonymous = (): string => `${this.#sessionPrefix}-${++this.#count}`;

  isAnonymous = (name: string): boolean => name.startsWith(this.#sessionPrefix);

  /** Returns the name to use in histories, which must be unique across runs of this program. */
  inHistory = (name: string): string => (this.isAnonymous(name) ? name : `${name}-${this.#sessionPrefix.slice(-8)}`);

  get #free(): readonly string[] {
    return this.#processes.filter((name) => !this.#taken.has(name));
  }
}
