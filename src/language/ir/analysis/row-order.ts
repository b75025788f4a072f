/**
 * How it is known that an order does not count where members have none: in loops over them, and in rounds. Either the text
 * proves it, or all orders are compared wherever the loop runs, which are n! for n rows. Where these are too many, nothing
 * is known: such rows run in the order of names, which is then part of what the model says. So these members keep their
 * names, nobody may be exchanged for another one, and each verdict says so.
 */
import { type Span, spanText } from "../../../base/source/index.ts";
import type { Action, Model, RoundHandler, Stmt } from "../model/model.ts";
import { blocksOf } from "../model/parts.ts";
import { cardinality } from "../model/type-facts.ts";
import { iterationsCommute, type Loop, roundCommutes } from "./independence.ts";

/** text: proved by it; all: every order is compared; some: not all orders are, and nothing is proved. */
export type OrderProof = "text" | "all" | "some";

/** More rows than these are never run in all orders: there are 120 of them. */
export const mostComparedRows = 5;
const mostOrders = 120;
const fewWays = 100;

const factorial = (count: number): number =>
  count > 10 ? Number.POSITIVE_INFINITY : count <= 1 ? 1 : count * factorial(count - 1);

interface Known {
  readonly proof: OrderProof;
  /** How often its rows are run for one time that they count, those of inner loops included. */
  readonly orders: number;
}

const knownLoops = new WeakMap<Loop, Known>();
const knownRounds = new WeakMap<Action, OrderProof>();

export const proofOfLoop = (loop: Loop, model: Model): OrderProof => knownOf(loop, model).proof;

function knownOf(loop: Loop, model: Model): Known {
  let known = knownLoops.get(loop);
  if (!known) {
    known = prove(
      !loop.unordered || iterationsCommute(loop, model, (inner) => proofOfLoop(inner, model) === "text"),
      mostRows(loop),
      ordersIn(loop.body, model),
    );
    knownLoops.set(loop, known);
  }
  return known;
}

/** The processes of a round are its rows. */
export function proofOfRound(action: Action, model: Model): OrderProof {
  let known = knownRounds.get(action);
  if (!known) {
    const rounds = action.rounds ?? [];
    const members = new Set(rounds.flatMap(({ process }) => process.members));
    const inner = Math.max(1, ...rounds.map(({ body }) => ordersIn(body, model))) * waysToForge(rounds, model);
    known = prove(
      roundCommutes(rounds, model, (loop) => proofOfLoop(loop, model) === "text"),
      members.size,
      inner,
    ).proof;
    knownRounds.set(action, known);
  }
  return known;
}

/**
 * Each order is run once for everything that byzantine senders can tell everybody. Some ways are expected, and cost nothing here;
 * where there are many, 120 orders of them would take for ever.
 */
function waysToForge(rounds: readonly RoundHandler[], { byzantine }: Model): number {
  const ways = rounds.reduce((product, { process, reads }) => {
    const forged = reads.filter((message) => byzantine?.forges.includes(message));
    const contents = forged.map(({ fields }) => 1 + fields.reduce((all, { type }) => all * cardinality(type), 1));
    return product * contents.reduce((all, each) => all * each, 1) ** process.members.length;
  }, 1);
  return Math.max(1, ways / fewWays);
}

function prove(byText: boolean, rows: number, inner: number): Known {
  if (byText || rows <= 1) return { proof: "text", orders: inner };
  const orders = factorial(rows) * inner;
  return orders <= mostOrders ? { proof: "all", orders } : { proof: "some", orders: 2 * inner };
}

function mostRows({ binders }: Loop): number {
  return binders.reduce((product, { domain: { type }, local }) => {
    const most = type.kind === "seq" || type.kind === "bag" || type.kind === "set" ? type.max : undefined;
    const items = type.kind === "seq" || type.kind === "bag" ? Number.POSITIVE_INFINITY : cardinality(local.type);
    // Nothing, as often as you like, is nothing.
    return product * Math.min(most ?? Number.POSITIVE_INFINITY, items) || 0;
  }, 1);
}

function ordersIn(block: readonly Stmt[], model: Model): number {
  const each = block.flatMap((statement) =>
    statement.kind === "for"
      ? [knownOf(statement, model).orders]
      : blocksOf(statement).map((inner) => ordersIn(inner, model)),
  );
  return Math.max(1, ...each);
}

/** Rows that run in the order of names, because nothing shows that another order does the same. */
export interface NamedOrder {
  /** "the loop over Server". */
  readonly what: string;
  readonly span: Span;
}

export const nameOfLoop = ({ binders }: Loop): string =>
  `the loop over ${binders.map(({ domain }) => spanText(domain.span)).join(", ")}`;

/** What a part of a model says about the order of rows, if it is a loop or a round. */
export function namedOrderOf(part: Loop | Action, model: Model): NamedOrder | undefined {
  const { span } = part;
  if (part.kind === "for") return proofOfLoop(part, model) === "some" ? { what: nameOfLoop(part), span } : undefined;
  return part.rounds && proofOfRound(part, model) === "some" ? { what: "the round", span } : undefined;
}
