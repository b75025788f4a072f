/**
 * Watches the state that nodes share because they did not get it from `load`, such as the variables of a test file. It
 * survives crashes and schedules, so a verdict means nothing if the nodes both write and read it.
 */

import type { GlobalKey } from "../../instrumentation/interception/index.ts";
import { type Change, type OuterScope, outsideSocketAdvice, type Runtime } from "../runtime/index.ts";
import { ChangedVariables } from "./changed-variables.ts";
import { globalsNamedIn } from "./unwatched-state.ts";

export interface SharedVariables {
  /** The user's variables that have changed, and those of them that are read too. */
  readonly written: readonly string[];
  readonly read: readonly string[];
  /** Like `written`, with the variables in which no use is visible, such as an export behind `module[key]`. */
  readonly changed: readonly string[];
  /** The collections to which a function has been added that background work may call. */
  readonly callbackLists: readonly string[];
  /** The variables that lead to state in which no change can be seen. */
  readonly opaque: readonly string[];
  /** The variables that lead to a real connection. */
  readonly connected: readonly string[];
  /** The packages whose own state has changed. */
  readonly packages: readonly string[];
}

export const sharedWithCheck = (check: string, variable: string): string =>
  `\`${check}\` and a node share the variable \`${variable}\`, which has changed. The search runs the nodes many times, so it cannot show that variable to \`${check}\`. Keep it in a store, or return it from the node, and read it from the argument of the condition`;

export const sharedConnection = (variable: string): string =>
  `a node uses \`${variable}\`, which holds a real connection. ${outsideSocketAdvice}`;

interface Watched {
  /** The code whose reads count. */
  readonly roots: readonly unknown[];
  /** What these values reach is compared after every step. */
  near: readonly unknown[];
  /** The changes that have been seen, by name. */
  readonly changes: Map<string, Change[]>;
}

export class SharedState {
  /** The global variables of which nodes have their own copies. A condition cannot see those copies. */
  readonly nodeGlobals = new Set<GlobalKey>();
  readonly #runtime: Runtime;
  readonly #watched = new Map<OuterScope, Watched>();
  #moduleCount = 0;

  constructor(runtime: Runtime) {
    this.#runtime = runtime;
  }

  watch(scope: OuterScope, added: readonly unknown[]): void {
    const known = this.#watched.get(scope);
    const roots = [...(known?.roots ?? []), ...added];
    this.#watched.set(scope, { roots, near: roots, changes: known?.changes ?? new Map() });
    this.#moduleCount = 0;
  }

  /** Lets each sample cover the global variables that the user's loaded modules name. */
  noteModules(graph: { readonly size: number; readonly ownTexts: readonly string[] }): void {
    if (graph.size === this.#moduleCount || this.#watched.size === 0) return;
    this.#moduleCount = graph.size;
    const globals = globalsNamedIn(graph.ownTexts);
    for (const watched of this.#watched.values()) watched.near = [...watched.roots, ...globals];
  }

  /** Looks for changes. A sample is cheap enough to take after every step. */
  look(how: "sample" | "find" | "inherited"): void {
    for (const [scope, { near, changes }] of this.#watched) {
      const found = [...scope.changes[how](near)];
      for (const { name } of found) changes.set(name, []);
      for (const change of found) changes.get(change.name)!.push(change);
    }
  }

  /** The data that the nodes reach, and that was too large to compare after every step. */
  get sampled(): readonly string[] {
    return [...this.#watched.keys()].flatMap(({ changes }) => [...changes.sampled]);
  }

  /** Lets later searches in this process find the same changes. */
  remember(): void {
    for (const { changes } of this.#watched.keys()) changes.remember();
  }

  /** The changes that have been seen, as far as they concern the watched code, or else `reader`. */
  variables(reader?: object): SharedVariables {
    const all = [...this.#watched].map(([{ reachable }, { roots, changes }]) => {
      const found = [...changes.values()].flat();
      for (const key of reader ? this.nodeGlobals : [])
        found.push({ name: String(key), references: reachable.referencesToGlobal(key), assignments: undefined });
      const readers = reader ? [reader] : [...roots, ...reachable.realms];
      return new ChangedVariables(this.#runtime.inspector!, reachable, readers, found);
    });
    const union = (key: keyof ChangedVariables) => [...new Set(all.flatMap((one) => [...one[key]]))];
    return {
      written: union("written"),
      read: [...union("read"), ...(reader ? [] : union("unwatched"))],
      changed: union("changed"),
      callbackLists: union("callbackLists"),
      opaque: reader ? [] : union("opaque"),
      get connected() {
        return union("connected");
      },
      packages: union("packages"),
    };
  }
}
