/**
 * Linearizability as two ghosts. `open` is each client's call. `ways` are the explanations of all answers so far: what the object
 * holds, and which open calls have taken effect, with what result. An answer lets open calls take effect in every order, and
 * keeps the ways in which it is right; the history is linearizable while one is left.
 */
import { assignFor, assignment, comparison, literalOf, negation, readFor, readOf } from "../model/builders.ts";
import type { Expr, ModelHistory, Stmt, Variable } from "../model/model.ts";
import { cardinality, sizeOf } from "../model/type-facts.ts";
import type { Type } from "../model/types.ts";
import type { Monitor } from "../names/names.ts";
import type { Signature } from "./perform.ts";
import type { Terms } from "./terms.ts";

/** Declares a ghost that starts with this value, and has its type; or one for each of the clients. */
type AddGhost = (name: string, initial: Expr, clients?: Type) => Variable;

/** A set of so few ways needs no limit. */
const fewWays = 256;
/** By the number of clients, from one. */
const usualRoom = [1, 16, 32, 64];
/** On average, how many ways may follow from one while an answer is looked at: all orders of some of three calls. */
const mostPerWay = 16;

export const wayType = ({ holds, effect }: Signature, clients: Type): Type => ({
  kind: "record",
  fields: [
    { name: "holds", type: holds },
    { name: "effects", type: { kind: "map", key: clients, value: effect } },
  ],
});

/** `room`: how many ways a state can hold, if the model says so. */
export function monitorOf(
  terms: Terms,
  history: ModelHistory,
  signature: Signature,
  clients: Type,
  room: number | undefined,
  add: AddGhost,
): Monitor {
  const { span } = terms;
  const notYet = terms.case(signature.effect, 0);
  const anybody = terms.name("c", clients);
  const everybody = { local: anybody.local, domain: terms.all(clients) };
  const effects: Type = { kind: "map", key: clients, value: signature.effect };
  const first = terms.record({
    holds: history.initial,
    effects: terms.forEach(clients, notYet),
  });
  const way = history.witness.type;
  const max = room ?? (cardinality(way) <= fewWays ? undefined : usualRoom.slice(0, cardinality(clients)).at(-1));
  const closed = terms.case({ kind: "option", item: signature.call }, 0);
  const open = add("open", closed, clients);
  const ways = add("ways", { kind: "set", items: [first], type: { kind: "set", item: way, max }, span });

  const effectIn = (one: Expr, index: Expr): Expr => ({
    kind: "index",
    collection: terms.field(one, "effects"),
    index,
    type: signature.effect,
    span,
  });
  const changed = (one: Expr, holds: Expr, index: Expr, value: Expr): Expr => {
    const changes = [{ path: [{ kind: "index" as const, index, span }], value }];
    return terms.as(
      way,
      terms.record({
        holds,
        effects: { kind: "with", base: terms.field(one, "effects"), changes, type: effects, span },
      }),
    );
  };

  /** The ways in which one more call has taken effect. */
  const next = (known: Expr): Expr => {
    const one = terms.name("w", way);
    const outcome = terms.name("outcome", history.perform.body.type);
    const nothing = terms.case(outcome.type, 0);
    const performed = (call: Expr) => terms.apply(history.perform, terms.field(one, "holds"), call);
    const tried = terms.if(
      terms.is(effectIn(one, anybody), 0),
      terms.unwrap(readFor(open, anybody, span), performed, nothing),
      nothing,
    );
    const once: Expr = { kind: "sequence", items: [tried], type: { kind: "seq", item: outcome.type, max: 1 }, span };
    return terms.setOf(
      terms.unwrap(outcome, (after) =>
        changed(one, terms.field(after, "holds"), anybody, terms.field(after, "effect")),
      ),
      [{ local: one.local, domain: known }, everybody, { local: outcome.local, domain: once }],
      terms.is(outcome, 1),
    );
  };
  // The engine sets memory aside for the worst case, which grows with the factorial of the clients.
  const atOnce: Type = { kind: "set", item: way, max: sizeOf(ways.type) * mostPerWay };
  const limited = (set: Expr) => (sizeOf(set.type) > sizeOf(atOnce) ? terms.as(atOnce, set) : set);
  // The ways, those with one more call, with two more, … up to one for each client.
  let deepest = readOf(ways, undefined, span);
  const levels = Array.from({ length: cardinality(clients) }, () => {
    const level = { name: terms.name("level", deepest.type), value: deepest };
    deepest = limited(next(level.name));
    return level;
  });
  const closure = levels.reduceRight(
    (deeper, { name, value }) => terms.bind(name, value, limited(terms.sets("union", name, deeper))),
    deepest,
  );

  return {
    ways,
    invoke: ({ client, values }, place) => values.map(({ value }) => assignFor(open, client, terms.some(value), place)),
    respond({ client, values }, place) {
      const { operations } = history.object;
      const answers = operations.map((wanted) => values.find(({ operation }) => operation === wanted)?.value);
      const isAnswerable = operations.flatMap(({ name, result }, at): Stmt[] => {
        if (!result || answers[at]) return [];
        const isOpen = terms.unwrap(readFor(open, client, span), (call) => terms.is(call, at));
        const why = `\`${name}\` is open, and this is no result of it: \`respond ${history.name} with …\``;
        return [{ kind: "assert", condition: negation(isOpen, span), why, span: place }];
      });
      const one = terms.name("w", way);
      const isRight = signature.effect.cases.map(({ fields: [field] }, caseIndex) => {
        if (!field) return { caseIndex, binds: [], body: literalOf(caseIndex > 0, span) };
        const result = terms.name("result", field.type);
        const answer = answers[signature.effects.indexOf(caseIndex)];
        return {
          caseIndex,
          binds: [result.local],
          body: answer ? comparison("=", result, answer, span) : literalOf(false, span),
        };
      });
      const kept = terms.setOf(
        changed(one, terms.field(one, "holds"), client, notYet),
        [{ local: one.local, domain: closure }],
        terms.match(effectIn(one, client), isRight),
      );
      // What follows from another way is found again at the next answer. Without it, there are fewer states.
      const least = terms.let(kept, (all) => terms.sets("minus", all, next(all)));
      return [
        ...isAnswerable,
        assignment(ways, undefined, terms.as(ways.type, least), place),
        assignFor(open, client, closed, place),
      ];
    },
  };
}
