/**
 * Data that is fixed for a model and computed once: the slot of each variable, the order and numbers of members, and
 * the values of types. The rest of the interpreter gets these from the model's `Universe`.
 */
import { Set as ImmutableSet } from "immutable";
import type { Span } from "../../../base/source/index.ts";
import { assert, InternalError } from "../../../base/support/index.ts";
import {
  cardinality,
  type Model,
  type ProcessType,
  type SymmetricType,
  symmetricTypesIn,
  type Type,
  type Variable,
} from "../../../language/ir/index.ts";
import { enumerate, maxEnumeratedValues } from "../values/domains.ts";
import { Order } from "../values/order.ts";
import type { Value } from "../values/values.ts";
import { fail } from "./failure.ts";

/** All values of a type, in order and as a set. */
export interface Domain {
  readonly items: readonly Value[];
  readonly set: ImmutableSet<Value>;
}

export class Universe {
  readonly model: Model;
  readonly order: Order;
  /** The number of values in a state, excluding its networks. */
  readonly slotCount: number;
  /** Indexed by variable id. */
  readonly #slots: (number | ReadonlyMap<string, number>)[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #domains = new WeakMap<Type, Domain>();

  constructor(model: Model) {
    this.model = model;
    const ranks = new Map<string, number>();
    const enter = (members: readonly string[], firstIndex: number) => {
      for (const [at, member] of members.entries()) {
        if (!ranks.has(member)) ranks.set(member, ranks.size);
        this.#numbers.set(member, firstIndex + at);
      }
    };
    for (const kind of model.processes) enter(kind.members, kind.firstIndex);
    for (const type of symmetricTypesIn(model)) {
      const { members } = (model.widening?.storedType(type) ?? type) as SymmetricType;
      enter(members, type.firstIndex);
    }
    this.order = new Order(ranks);

    let next = 0;
    for (const variable of model.variables) {
      if (!variable.process) this.#slots[variable.id] = next++;
      else this.#slots[variable.id] = new Map(variable.process.members.map((member) => [member, next++]));
    }
    this.slotCount = next;
  }

  /** Returns the slot of `variable`. For a process variable, `owner` selects the member. */
  slot(variable: Variable, owner: string | undefined): number {
    const slots = this.#slots[variable.id];
    const slot = typeof slots === "object" && owner !== undefined ? slots.get(owner) : slots;
    if (typeof slot !== "number") throw new InternalError(`no slot for ${variable.name} of ${owner ?? "the model"}`);
    return slot;
  }

  /** Returns all values of a type. If there are too many, it is a model error at `span`. */
  domain(type: Type, span: Span): Domain {
    let domain = this.#domains.get(type);
    if (!domain) {
      const size = cardinality(type);
      if (size > maxEnumeratedValues)
        fail("capacity", `this type has ${size} values, which is too many to enumerate`, span);
      const items = enumerate(type, this.order);
      let set: ImmutableSet<Value> | undefined;
      domain = {
        items,
        get set() {
          set ??= ImmutableSet(items);
          return set;
        },
      };
      this.#domains.set(type, domain);
    }
    return domain;
  }

  /** Returns the number in an ordered member's name, which is the result of `index`. */
  number(member: string): number {
    const number = this.#numbers.get(member);
    assert(number !== undefined, `${member} is not a member`);
    return number;
  }
}

/** Returns the members of a process type, in order. */
export const membersOf = (type: ProcessType): readonly string[] => type.kinds.flatMap((kind) => kind.members);
