/**
 * Declares `fault attacker`: the hidden sets that hold its knowledge, and the candidates for the messages that it
 * forges. `expressions/deduction.ts` has the rules by which it learns and derives values. A forgery is delivered
 * directly. If an action put it into the network, every subset of pending forgeries would be a state.
 */
import type { Expression } from "../../syntax/tree.ts";
import { componentTypes, Deduction } from "../expressions/deduction.ts";
import { expression } from "../expressions/expected.ts";
import { localOf, readOf } from "../model/builders.ts";
import type { Attacker, Expr, Forgery, Message, Variable } from "../model/model.ts";
import { showType } from "../model/relations.ts";
import { cardinality } from "../model/type-facts.ts";
import type { Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import { named, nameList } from "../names/name-lists.ts";
import type { Knowledge, Names } from "../names/names.ts";
import { codeScope } from "../names/scope.ts";
import { constantSize, maxBitSetValues } from "../names/type-nodes.ts";
import { noUsage } from "../names/usage.ts";
import { evaluateConstant } from "../program/constants.ts";
import type { FaultSettings } from "../program/settings.ts";

/** The default number of values that the attacker can remember of a type that is too large for a bit set. */
const defaultMemory = 12;

type AddVariable = (name: string, type: Type, initial: Expr) => Variable;

/** Sets `names.hidden.attacker`, unless the attacker is turned off. Its settings are checked in either case. */
export function declareAttacker(context: Context, names: Names, given: FaultSettings, add: AddVariable): void {
  const { span, values } = given;
  const messages = attackedMessages(context, names, given);
  const secrets = typeList(context, names, values.get("secrets"));
  const hashes = typeList(context, names, values.get("hashes"));
  for (const type of hashes) {
    const at = values.get("hashes")?.span ?? span;
    if (secrets.includes(type))
      context.report("attacker", at, `${showType(type)} is listed in both \`secrets\` and \`hashes\``);
    else if (componentTypes(type).length === 0)
      context.report("attacker", at, `${showType(type)} has no fields, so it cannot be a hash of anything`, {
        hint: "declare a case with the inputs of the hash, as in `type Tag = Mac(key: Key, nonce: Nonce)`",
      });
  }
  const types = [...new Set([...secrets, ...hashes])];
  const initial = initialKnowledge(context, names, values.get("knows"), types);
  const memoryNode = values.get("memory");
  const memory = (memoryNode && constantSize(context, names, memoryNode, "`attacker.memory`")) ?? defaultMemory;
  if (memoryNode && memory < 1)
    context.report("parameter-range", memoryNode.span, "`attacker.memory` must be positive");
  if (!isActive(context, names, given)) return;
  if (names.hidden.byzantine)
    context.report("attacker", span, "`fault attacker` cannot be combined with `fault byzantine`", {
      hint: "to model a compromised process, give the attacker its key with `knows`",
    });
  const entries = types.map((type) => {
    const items = initial.filter((item) => item.type === type);
    const isBounded = cardinality(type) > maxBitSetValues && !context.largeSets;
    const set: Type = { kind: "set", item: type, ...(isBounded && { max: Math.max(memory, items.length) }) };
    const known = add(`attacker.${showType(type)}`, set, { kind: "set", items, type: set, span });
    const isHash = hashes.includes(type);
    const pool = isHash || items.length > 0 ? undefined : names.hidden.drawn.get(type);
    return [type, { known, isHash, pool, isGiven: items.length > 0 }] as const;
  });
  names.hidden.attacker = { messages, knowledge: new Map(entries), span };
}

function isActive(context: Context, names: Names, { values }: FaultSettings): boolean {
  const [active, total] = [values.get("active"), values.get("total")];
  if (total && evaluateConstant(total, names) !== 0)
    context.report("attacker", total.span, "the attacker has no budget: it can forge any number of messages", {
      hint: "turn it on or off with `attacker.active`",
    });
  const value = active ? evaluateConstant(active, names) : true;
  if (active && typeof value !== "boolean")
    context.report("constant-expected", active.span, "`attacker.active` must be True or False");
  return value === true && !total;
}

function attackedMessages(context: Context, names: Names, { span, values }: FaultSettings): readonly Message[] {
  const of = values.get("of");
  const listed = of && nameList(of).flatMap((name) => named(context, names.messages, name, "message"));
  if (of && listed?.some(({ isNotice }) => isNotice))
    context.report("attacker", of.span, "the attacker cannot forge `disconnect`", {
      hint: "`fault disconnect` already resets connections at any time",
    });
  const messages = [...names.messages.values()].filter((one) => !one.isNotice && (listed?.includes(one) ?? true));
  const unsupported = messages.filter(({ network }) => {
    const { discipline, handshake } = names.networks[network] ?? {};
    return discipline === "synchronous" || handshake;
  });
  if (unsupported.length > 0)
    context.report(
      "attacker",
      of?.span ?? span,
      `the attacker cannot forge ${unsupported.map(({ name }) => name).join(", ")}, because it needs a \`set\`, \`unordered\` or \`fifo\` network with a buffer`,
      { hint: "change the network, or list the other messages in `of`" },
    );
  return messages;
}

/** Resolves a list of type names. They must be nominal, because the attacker's rules are chosen by a value's type. */
function typeList(context: Context, names: Names, node: Expression | undefined): readonly Type[] {
  if (!node) return [];
  const types = new Map([...names.typeNames()].map((text) => [text, names.resolve({ text, span: node.span })]));
  for (const name of nameList(node)) {
    const imported = names.resolve(name);
    if (imported) types.set(name.text, imported);
  }
  return nameList(node).flatMap((name) =>
    named(context, types, name, "type").flatMap((type) => {
      if (type?.kind === "variant" || type?.kind === "symmetric") return [type];
      if (type?.kind !== "never")
        context.report("attacker", name.span, `${name.text} cannot be a secret or a hash`, {
          expected: "a union type such as `Mac(key: Key, nonce: Nonce)`, or named values such as `symmetric n[1..3]`",
        });
      return [];
    }),
  );
}

function initialKnowledge(
  context: Context,
  names: Names,
  node: Expression | undefined,
  types: readonly Type[],
): readonly Expr[] {
  if (!node) return [];
  return (node.kind === "set" ? node.items : [node]).flatMap((item) => {
    const usage = noUsage();
    const value = expression(context, { ...codeScope(names, undefined), old: false, usage }, item);
    if (usage.variables.size > 0)
      context.report("constant-expected", item.span, "what the attacker `knows` at the start cannot read a variable");
    else if (types.includes(value.type)) return [value];
    else if (value.type.kind !== "never")
      context.report("attacker", item.span, "`knows` can list only single values of the `secrets` and `hashes` types", {
        found: showType(value.type),
        hint: "the attacker already knows every value that contains no secret",
      });
    return [];
  });
}

/** Returns the attacker of the typed model, if there is one. */
export function attackerOf(context: Context, { hidden: { attacker } }: Names): Attacker | undefined {
  if (!attacker) return undefined;
  const { messages, knowledge, span } = attacker;
  const canInvent = inventableTypes(messages, knowledge);
  const deduction = new Deduction(context, knowledge, span);
  const forgeryOf = ({ fields }: Message): Forgery => {
    const binders = fields.map(({ name, type }) => {
      const known = canInvent(type) ? undefined : knowledge.get(type)?.known;
      const all: Expr = { kind: "domain", of: type, type: { kind: "set", item: type }, span };
      return { local: context.local(name, type), domain: known ? readOf(known, undefined, span) : all };
    });
    const values = binders.map(({ local }) => ({ name: local.name, value: localOf(local, span) }));
    const derivable = binders.map((binder): Expr => {
      const value = localOf(binder.local, span);
      const type: Type = { kind: "set", item: value.type };
      return { kind: "setOf", value, binders: [binder], where: deduction.canDerive(value), type, span };
    });
    return { binders, content: { kind: "record", fields: values, type: { kind: "record", fields }, span }, derivable };
  };
  return {
    forgeries: new Map(messages.map((message) => [message.id, forgeryOf(message)])),
    knowledge: [...knowledge.values()].flatMap(({ known, pool }) => (pool ? [known, pool] : [known])),
  };
}

/**
 * Returns a test for whether the attacker may ever derive a value of a secret or hash type without having overheard it.
 * It cannot for a MAC whose key is never sent, so only the overheard MACs need to be tried instead of the whole type.
 */
function inventableTypes(messages: readonly Message[], knowledge: Knowledge): (type: Type) => boolean {
  const exposed = new Set<Type>();
  const expose = (type: Type): void => {
    exposed.add(type);
    if (!knowledge.get(type)?.isHash) componentTypes(type).forEach(expose);
  };
  for (const { fields } of messages) for (const { type } of fields) expose(type);
  const canCompose = (type: Type): boolean =>
    type.kind === "variant"
      ? type.cases.some(({ fields }) => fields.every((field) => canObtain(field.type)))
      : (type.kind !== "record" && type.kind !== "tuple") || componentTypes(type).every(canObtain);
  const canInvent = (type: Type): boolean => {
    const entry = knowledge.get(type);
    return (!entry || entry.isHash || entry.pool !== undefined) && canCompose(type);
  };
  const canObtain = (type: Type): boolean => exposed.has(type) || knowledge.get(type)?.isGiven || canInvent(type);
  return canInvent;
}
