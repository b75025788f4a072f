/**
 * Numbers the members that symmetry reduction can rename: first all processes, by process number, then the members of
 * each symmetric type. It also determines which types can mention members, and which members a constant mentions.
 */

import { unreachable } from "../../../base/support/index.ts";
import type { Sort, Type } from "../../../language/ir/index.ts";
import type { PlainCase, PlainValue } from "../layout/plain-values.ts";
import type { Shapes } from "../layout/shapes.ts";

/** A sort, whose members have the numbers `first`, `first + 1`, … */
export interface NumberedSort {
  readonly sort: Sort;
  readonly first: number;
  readonly count: number;
}

export interface Mention {
  readonly sort: Sort;
  /** The zero-based index within the sort. */
  readonly member: number;
}

export class Members {
  readonly numbered: readonly NumberedSort[];
  /** The number of processes plus the number of members of the symmetric types that are renamed. */
  readonly count: number;
  readonly #indices = new Map<Sort, ReadonlyMap<string, number>>();
  readonly #types = new Map<Type, readonly Sort[]>();

  constructor(shapes: Shapes, sorts: readonly Sort[]) {
    let next = shapes.memberCount;
    this.numbered = sorts.map((sort) => {
      this.#indices.set(sort, new Map(sort.members.map((name, member) => [name, member])));
      const count = sort.members.length;
      const first = sort.process ? shapes.firstOf(sort.process) : next;
      if (!sort.process) next += count;
      return { sort, first, count };
    });
    this.count = next;
  }

  /** The ranges of members that are actually permuted, which exclude each sort's `followed` members. */
  get renamed(): readonly NumberedSort[] {
    return this.numbered.map(({ sort, first, count }) => {
      const { followed = 0 } = sort;
      return { sort, first: first + followed, count: count - followed };
    });
  }

  /**
   * Returns the offset from a cell of this type to a member number, or undefined if the type has no renamed members.
   */
  offsetOf(type: Extract<Type, { kind: "symmetric" | "process" }>): number | undefined {
    if (type.kind === "process") return this.mentioned(type).length > 0 ? 0 : undefined;
    return this.numbered.find(({ sort }) => sort.type === type)?.first;
  }

  /** Returns the sorts whose members can occur in values of a type. */
  mentioned(type: Type): readonly Sort[] {
    let sorts = this.#types.get(type);
    if (!sorts) {
      sorts = [...new Set(this.#collect(type))];
      this.#types.set(type, sorts);
    }
    return sorts;
  }

  #collect(type: Type): readonly Sort[] {
    switch (type.kind) {
      case "bool":
      case "int":
      case "never":
        return [];
      case "process":
        return this.numbered.flatMap(({ sort }) => (sort.process && type.kinds.includes(sort.process) ? [sort] : []));
      case "symmetric":
        return this.numbered.flatMap(({ sort }) => (sort.type === type ? [sort] : []));
      case "record":
        return type.fields.flatMap((field) => this.mentioned(field.type));
      case "tuple":
        return type.items.flatMap((item) => this.mentioned(item));
      case "variant":
        return type.cases.flatMap(({ fields }) => fields.flatMap((field) => this.mentioned(field.type)));
      case "option":
      case "set":
      case "seq":
      case "bag":
        return this.mentioned(type.item);
      case "map":
        return [...this.mentioned(type.key), ...this.mentioned(type.value)];
      default:
        return unreachable(type);
    }
  }

  /**
   * Returns the members that a constant mentions, in order, and the constant as a pattern with `*` in their positions.
   * Returns undefined if they occur inside a collection, in which they have no fixed position.
   */
  within(
    type: Type,
    value: PlainValue,
  ): { readonly mentions: readonly Mention[]; readonly pattern: string } | undefined {
    if (this.mentioned(type).length === 0) return { mentions: [], pattern: JSON.stringify(value) };
    switch (type.kind) {
      case "process":
      case "symmetric": {
        for (const sort of this.mentioned(type)) {
          const member = this.#indices.get(sort)?.get(value as string);
          if (member !== undefined) return { mentions: [{ sort, member }], pattern: `*${sort.name}` };
        }
        return { mentions: [], pattern: JSON.stringify(value) };
      }
      case "record":
        return this.#withinAll(
          type.fields.map((field) => field.type),
          value as readonly PlainValue[],
        );
      case "tuple":
        return this.#withinAll(type.items, value as readonly PlainValue[]);
      case "option":
      case "variant": {
        const { case: at, arguments: given } = value as PlainCase;
        const types = type.kind === "option" ? [type.item] : (type.cases[at]?.fields.map((field) => field.type) ?? []);
        const inner = this.#withinAll(types.slice(0, given.length), given);
        return inner && { mentions: inner.mentions, pattern: `${at}${inner.pattern}` };
      }
      default:
        // Without fixed positions, the sorts are canonicalized by a search, which works for every type.
        return undefined;
    }
  }

  #withinAll(types: readonly Type[], values: readonly PlainValue[]): ReturnType<Members["within"]> {
    const parts = types.map((type, at) => this.within(type, values[at] ?? false));
    if (!parts.every((part) => part !== undefined)) return undefined;
    return {
      mentions: parts.flatMap(({ mentions }) => mentions),
      pattern: `(${parts.map(({ pattern }) => pattern).join()})`,
    };
  }
}
