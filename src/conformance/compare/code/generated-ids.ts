/**
 * Learns the ids that the code generates for a symmetric type, such as UUIDs. An unknown id makes a search diverge. The
 * id then becomes the value of the next member, as if the definition's `values` gave it, and the search starts again.
 */
import { cached } from "../../../base/support/index.ts";
import { eachStatement, type Model, type SymmetricType } from "../../../language/ir/index.ts";
import { extendedMembers } from "../../../traces/logs/index.ts";
import type { Protocol } from "../../protocol/definition/index.ts";

type Id = string | number;

export class GeneratedIds {
  /** Describes the type that has no member left for an id. */
  limit: string | undefined;
  /** Whether the code uses the members' names, so that its other values are mistakes and not ids. */
  usesNames = false;
  /** The types from which the code chooses. It only passes on the values of other types, so an unknown one is a bug. */
  readonly #types = new Map<string, SymmetricType>();
  readonly #ids = new Map<string, Id[]>();
  #unknown: (readonly [SymmetricType, Id])[] = [];

  constructor({ actions }: Model, { processes, values = {} }: Pick<Protocol, "processes" | "values">) {
    for (const [name, { also = [], inputs }] of Object.entries(processes))
      for (const { process, parameters, body } of actions) {
        if (!process || ![name, ...also].includes(process.name)) continue;
        // Without `inputs`, the search gives the code the arguments of an action.
        const choices = inputs ? [...parameters] : [];
        eachStatement(body, (one) => choices.push(...(one.kind === "pick" ? one.binders : [])));
        for (const {
          local: { type },
          domain,
        } of choices)
          if (domain.kind === "domain" && type.kind === "symmetric" && !type.ordered && !(type.name in values))
            this.#types.set(type.name, type);
      }
  }

  /** The id that stands for the member at an index. */
  at(typeName: string, index: number): Id | undefined {
    return this.#ids.get(typeName)?.[index];
  }

  /** Records data of the code that stands for no member. */
  addUnknown({ name }: SymmetricType, data: unknown): void {
    const type = this.#types.get(name);
    if (!type || !(typeof data === "string" || Number.isSafeInteger(data))) return;
    const withoutNumber = (text: string) => text.replace(/\d+$/, "");
    this.usesNames ||= type.members.some((member) => withoutNumber(member) === withoutNumber(String(data)));
    this.#unknown.push([type, data as Id]);
  }

  /** Gives members to the unknown ids of the last search, and returns whether to search again. */
  learn(): boolean {
    let hasLearned = false;
    this.limit = undefined;
    for (const [type, id] of this.usesNames ? [] : this.#unknown.splice(0)) {
      const ids = cached(this.#ids, type.name, () => []);
      if (ids.includes(id)) continue;
      if (ids.length < extendedMembers(type).length) {
        ids.push(id);
        hasLearned = true;
      } else this.limit = `the code generates more than ${ids.length} ids of ${type.name}; give that type more members`;
    }
    return hasLearned;
  }

  /** For a report, one line for each id: `o1 is "7f3a…" in the code`. */
  get legend(): readonly string[] {
    return [...this.#ids].flatMap(([name, ids]) =>
      ids.map((id, at) => `${extendedMembers(this.#types.get(name)!)[at]} is ${JSON.stringify(id)} in the code`),
    );
  }
}
