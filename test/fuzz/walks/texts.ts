/** Converts states and steps of the reference model and of the interpreter to a common text form for comparison. */

import type * as checker from "../../../src/checker/interpreter/index.ts";
import { storedEnvelopes } from "../../../src/checker/interpreter/index.ts";
import type { Model, Type, Variable } from "../../../src/language/ir/index.ts";
import type { Label } from "../reference/actions.ts";
import { arranged } from "../reference/networks.ts";
import { bagOf, type State, setOf, type Value } from "../reference/state.ts";

/** Omits fault budgets, which are compared indirectly through the enabled steps. */
export function stateText({ at, networks }: State): string {
  const names = Object.keys(at).filter((name) => !name.startsWith("!used"));
  const flying = networks
    .flat()
    .map(
      ({ message, from, to, fields, isCopy }) =>
        `${from}>${to}:${message}${JSON.stringify(fields)}${isCopy ? " copy" : ""}`,
    );
  return [...names.sort().map((name) => `${name}=${JSON.stringify(at[name])}`), ...flying].join(" ");
}

export const labelText = ({
  name,
  self,
  envelope,
  forged,
}: Pick<Label, "name" | "self" | "forged"> & { readonly envelope?: { readonly from: string } }): string =>
  `${self ?? ""}.${name.split(".").at(-1)}${envelope ? ` from ${envelope.from}` : ""}${forged ? " forged" : ""}`;

/** Converts an interpreter state to the representation of the reference model. */
export function plainState({ variables, networks }: Model, state: checker.State): State {
  const at: Record<string, Value> = {};
  for (const variable of variables)
    for (const owner of variable.process?.members ?? [undefined]) {
      const name = nameOf(variable, owner);
      const value = plain(variable.type, state.get(variable, owner));
      at[name] = variable.role === "known" ? withKnowledge(at[name], variable, value) : value;
    }
  return {
    at,
    networks: networks.map((network) =>
      arranged(
        network,
        storedEnvelopes(state, network.id).map(({ message, from, to, fields, isDuplicate }) => ({
          message: message.name,
          from,
          to,
          fields: fieldsOf(message.fields, (_name, position) => fields.get(position)),
          ...(isDuplicate && { isCopy: true as const }),
        })),
      ),
    ),
  };
}

/** The checker has one set of known values for each type. The reference model has one set of (type name, value) pairs. */
function withKnowledge(before: Value | undefined, { name }: Variable, values: Value): Value {
  const pairs = (values as readonly Value[]).map((value) => [name.replace("attacker.", ""), value]);
  return setOf([...((before ?? []) as readonly Value[]), ...pairs]);
}

function nameOf({ role, name }: Variable, owner = ""): string {
  if (role === "field" || role === "timer" || role === "round") return owner ? `${owner}.${name}` : name;
  return role === "budget" ? "!used" : `${owner}!${role === "control" ? name : role}`;
}

const fieldsOf = (
  fields: readonly { readonly name: string; readonly type: Type }[],
  get: (name: string, position: number) => checker.Value | undefined,
) => Object.fromEntries(fields.map(({ name, type }, position) => [name, plain(type, get(name, position)!)]));

function plain(type: Type, value: checker.Value): Value {
  const { index, tag, arguments: carried } = value as checker.Variant;
  switch (type.kind) {
    case "option":
      return index === 0 ? null : plain(type.item, carried.first()!);
    case "variant":
      return carried.size === 0 ? tag : { [tag]: fieldsOf(type.cases[index]!.fields, (_name, at) => carried.get(at)) };
    case "record":
      return fieldsOf(type.fields, (name) => (value as checker.ImmutableMap<string, checker.Value>).get(name));
    case "set":
    case "seq": {
      const items = [...(value as Iterable<checker.Value>)].map((item) => plain(type.item, item));
      return type.kind === "seq" ? items : bagOf(items);
    }
    case "bag":
      return bagOf(
        [...(value as checker.MapValue).entries].flatMap(([item, count]) =>
          Array<Value>(Number(count)).fill(plain(type.item, item)),
        ),
      );
    case "map":
      return Object.fromEntries(
        [...(value as checker.MapValue).entries].map(([key, item]) => [key, plain(type.value, item)]).sort(),
      );
    default:
      return value as Value;
  }
}
