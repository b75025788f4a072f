/** Knows the members of stores, and checks the members that nodes have read from their handles. */
import { cached } from "../../base/support/index.ts";
import { atSite, type CallSite, classifyMember, type Directory, type Member } from "../runtime/index.ts";
import { type StoreTable, UnexplorableError } from "../stores/index.ts";

export class MemberDirectory implements Directory {
  readonly #stores: ReadonlyMap<string, { readonly instance: object; readonly members: Map<string, Member> }>;
  /** By target and path: the line of the user's that has read it first. */
  readonly #reads = new Map<string, Map<string, CallSite | undefined>>();

  constructor(stores: readonly StoreTable[]) {
    this.#stores = new Map(stores.map((store) => [store.name, { instance: store.view(0), members: new Map() }]));
  }

  memberOf(target: string, path: string): Member | undefined {
    const store = this.#stores.get(target);
    return store && cached(store.members, path, () => classifyMember(store.instance, path, "The store"));
  }

  noteRead(target: string, path: string, site: () => CallSite | undefined): void {
    const reads = cached(this.#reads, target, () => new Map<string, CallSite | undefined>());
    if (!reads.has(path)) reads.set(path, site());
  }

  /** Throws `UnexplorableError` if a node has read something that `target` cannot serve. `result` is the value of a node. */
  verify(target: string, result?: unknown): void {
    for (const [path, site] of this.#reads.get(target) ?? []) {
      const member = this.memberOf(target, path) ?? classifyMember(result, path, "The node");
      if (site && member.kind === "invalid")
        throw new UnexplorableError(`a node reads \`${target}.${path}\`${atSite(site)}. ${member.problem}`, site);
    }
  }
}
