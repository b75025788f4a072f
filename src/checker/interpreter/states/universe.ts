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
import { failToEnumerate } from "./failure.ts";

/** All values of a type, in order and as a set. */
export interface Domain {
  readonly items: readonly Value[];
  readonly set: ImmutableSet<Value>;
}

/** Building one set, map or record takes about as long as evaluating this many expressions. */
const workPerCompoundValue = 50;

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
    const lists = [...model.processes, ...symmetricTypesIn(model)];
    // Only ordered members have an observable index, so they take precedence over others with the same names.
    for (const { members, firstIndex, ordered } of lists)
      for (const [at, member] of members.entries())
        if (ordered || !this.#numbers.has(member)) this.#numbers.set(member, firstIndex + at);
    this.order = new Order(ranksOf(lists));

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

  /** Returns all values of a type. If there are too many, it is a model error at `span`. `working` is that of an `Observer`. */
  domain(type: Type, span: Span, working?: (amount: number) => void): Domain {
    let domain = this.#domains.get(type);
    if (!domain) {
      const size = cardinality(type);
      if (size > maxEnumeratedValues)
        failToEnumerate(`this type has ${size} values, which is too many to enumerate`, span);
      working?.(type.kind === "int" ? size : size * workPerCompoundValue);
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
export const membersOf = ({ kinds }: ProcessType): readonly string[] =>
  kinds.length === 1 ? kinds[0]!.members : kinds.flatMap((kind) => kind.members);

type MemberList = Pick<SymmetricType, "members" | "ordered" | "firstIndex">;

/**
 * Ranks members in declaration order. A theory or a refined model may declare `v[0..2]` beside the model's `v[1..2]`,
 * so a member's predecessors in any ordered type are ranked before it.
 */
function ranksOf(lists: readonly MemberList[]): ReadonlyMap<string, number> {
  const predecessors = new Map<string, string>();
  for (const { members, ordered } of lists)
    if (ordered) for (let at = 1; at < members.length; at++) predecessors.set(members[at]!, members[at - 1]!);
  const ranks = new Map<string, number>();
  for (const member of lists.flatMap(({ members }) => members)) {
    const unranked: string[] = [];
    for (let one: string | undefined = member; one !== undefined && !ranks.has(one); one = predecessors.get(one))
      unranked.push(one);
    for (const one of unranked.reverse()) ranks.set(one, ranks.size);
  }
  return ranks;
}
