/**
 * Names for clients. Nodes remember their clients: one that was used before would be taken for whoever had it. Where the model has
 * processes without code that ask nodes, clients are these and nobody else, so that a trace can be explained.
 */
import { randomBytes } from "node:crypto";
import type { System } from "../node/system.ts";

export class ClientNames {
  private readonly life = `client-${randomBytes(4).toString("hex")}`;
  private readonly system: System;
  private readonly processes: readonly string[];
  private readonly taken = new Set<string>();
  private count = 0;

  constructor(system: System) {
    this.system = system;
    this.processes = system.outside.askers().flatMap(({ members }) => members);
  }

  /** Somebody has chosen it. */
  take(name: string): void {
    this.taken.add(name);
  }

  /** Nothing when the model has no more clients. */
  next(): string | undefined {
    const free = this.processes.length === 0 ? this.nameless() : this.free[0];
    if (free !== undefined) this.taken.add(free);
    return free;
  }

  /** How many more there can be. */
  get left(): number {
    return this.processes.length === 0 ? Number.POSITIVE_INFINITY : this.free.length;
  }

  /** What helps where there are too few. */
  get remedy(): string {
    const { name, outside, sizes } = this.system;
    const [size] = outside.askers().flatMap((kind) => sizes.get(kind.name) ?? []);
    const has = `${name} has ${this.processes.length}`;
    return size === undefined ? `${has}, whatever is set` : `${has}, and more with \`--set ${size}=…\``;
  }

  /** For somebody who plays no process of the model. */
  nameless = (): string => `${this.life}-${++this.count}`;

  isNameless = (name: string): boolean => name.startsWith(this.life);

  /** In histories, which may go on for several lives of this program. */
  inHistory = (name: string): string => (this.isNameless(name) ? name : `${name}-${this.life.slice(-8)}`);

  private get free(): readonly string[] {
    return this.processes.filter((name) => !this.taken.has(name));
  }
}
