/**
 * Determines how order independence is established for loops over unordered members, and for rounds.
 * It is either proved statically, or checked at run time by comparing all n! orders of the n iterations. If there are
 * too many orders, the iterations run in name order, which becomes part of the model's meaning. Those members are then
 * not interchangeable, and every verdict says so.
 */
import { type Span, spanText } from "../../../base/source/index.ts";
import type { Action, Model, RoundHandler, Stmt } from "../model/model.ts";
import { blocksOf } from "../model/parts.ts";
import { cardinality } from "../model/type-facts.ts";
import { iterationsCommute, type Loop, roundCommutes } from "./independence.ts";

/**
 * `text`: proved statically. `all`: every order is compared at run time. `some`: not proved, and only some orders are
 * compared.
 */
export type OrderProof = "text" | "all" | "some";

/** The largest number of iterations for which all orders (120) are compared. */
export const maxComparedIterations = 5;
const maxOrders = 120;
const freeForgeries = 100;

const factorial = (count: number): number =>
  count > 10 ? Number.POSITIVE_INFINITY : count <= 1 ? 1 : count * factorial(count - 1);

interface OrderInfo {
  readonly proof: OrderProof;
  /** How many times the loop runs per execution in order to compare orders, including nested loops. */
  readonly orders: number;
}

const knownLoops = new WeakMap<Loop, OrderInfo>();
const knownRounds = new WeakMap<Action, OrderProof>();

/** Sets `hasBasicOrderProofs` in a model that has not been analyzed yet, and in the models that it refines. */
export const withBasicOrderProofs = (model: Model): Model => ({
  ...model,
  hasBasicOrderProofs: true,
  properties: model.properties.map((property) =>
    property.abstraction
      ? { ...property, abstraction: { model: withBasicOrderProofs(property.abstraction.model) } }
      : property,
  ),
});

export const proofOfLoop = (loop: Loop, model: Model): OrderProof => orderInfoOf(loop, model).proof;

function orderInfoOf(loop: Loop, model: Model): OrderInfo {
  let known = knownLoops.get(loop);
  if (!known) {
    known = prove(
      !loop.unordered || iterationsCommute(loop, model, (inner) => proofOfLoop(inner, model) === "text"),
      maxIterations(loop),
      ordersIn(loop.body, model),
    );
    knownLoops.set(loop, known);
  }
  return known;
}

/** Like `proofOfLoop`, with the processes of the round as iterations. */
export function proofOfRound(action: Action, model: Model): OrderProof {
  let known = knownRounds.get(action);
  if (!known) {
    const rounds = action.rounds ?? [];
    const members = new Set(rounds.flatMap(({ process }) => process.members));
    const inner = Math.max(1, ...rounds.map(({ body }) => ordersIn(body, model))) * forgeryCostFactor(rounds, model);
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
 * The cost factor for Byzantine senders: each order runs once for every combination of forged messages. A small number
 * of combinations is not counted; with many, comparing 120 orders would take too long.
 */
function forgeryCostFactor(rounds: readonly RoundHandler[], { byzantine }: Model): number {
  const combinations = rounds.reduce((product, { process, reads }) => {
    const forged = reads.filter((message) => byzantine?.forges.includes(message));
    const contents = forged.map(({ fields }) => 1 + fields.reduce((all, { type }) => all * cardinality(type), 1));
    return product * contents.reduce((all, each) => all * each, 1) ** process.members.length;
  }, 1);
  return Math.max(1, combinations / freeForgeries);
}

function prove(isProved: boolean, iterations: number, inner: number): OrderInfo {
  if (isProved || iterations <= 1) return { proof: "text", orders: inner };
  const orders = factorial(iterations) * inner;
  return orders <= maxOrders ? { proof: "all", orders } : { proof: "some", orders: 2 * inner };
}

function maxIterations({ binders }: Loop): number {
  return binders.reduce((product, { domain: { type }, local }) => {
    const capacity = type.kind === "seq" || type.kind === "bag" || type.kind === "set" ? type.max : undefined;
    const items = type.kind === "seq" || type.kind === "bag" ? Number.POSITIVE_INFINITY : cardinality(local.type);
    // `0 * Infinity` is NaN, which should count as 0.
    return product * Math.min(capacity ?? Number.POSITIVE_INFINITY, items) || 0;
  }, 1);
}

function ordersIn(block: readonly Stmt[], model: Model): number {
  const each = block.flatMap((statement) =>
    statement.kind === "for"
      ? [orderInfoOf(statement, model).orders]
      : blocksOf(statement).map((inner) => ordersIn(inner, model)),
  );
  return Math.max(1, ...each);
}

/** A loop or round that runs in name order, because it is not known to be order-independent. */
export interface NamedOrder {
  /** A description, such as "the loop over Server". */
  readonly what: string;
  readonly span: Span;
}

export const describeLoop = ({ binders }: Loop): string =>
  `the loop over ${binders.map(({ domain }) => spanText(domain.span)).join(", ")}`;

/** Describes the loop or round if it runs in name order, and returns undefined otherwise. */
export function namedOrderOf(part: Loop | Action, model: Model): NamedOrder | undefined {
  const { span } = part;
  if (part.kind === "for") return proofOfLoop(part, model) === "some" ? { what: describeLoop(part), span } : undefined;
  return part.rounds && proofOfRound(part, model) === "some" ? { what: "the round", span } : undefined;
}
