/**
 * Says which messages a loop sends, if the loop is not encoded exactly. Each iteration is run from a state in which all
 * that the loop changes is unknown, and each condition on an unknown value is then dropped. For example, after
 *
 *     for w in queue { if budget > 0 { send Answer { id: w.id } to w.client }; budget -= 1 }
 *
 * each new answer has the `id` and the `client` of one item, and no item is answered twice. Which are answered is open.
 */
import type { Message } from "../../language/ir/index.ts";
import { and, any, atMost, below, False, Int, literal, not, or, type Term, whenever } from "../logic/index.ts";
import { type Networks, positionOf } from "./networks.ts";
import { equal, everyValue, fits, some, someOf, someValue, type Test } from "./quantifiers.ts";
import { expect, fieldOf, product, type SetValue, type Value } from "./values.ts";

/** What a `send`, or a loop, adds of one message type. The tests ignore an envelope's position. */
export interface Sending {
  readonly message: Message;
  /** True of each envelope that it adds. */
  readonly may: Test;
  /** True only of envelopes that it adds. */
  readonly must: Test;
  /** Whether it may add several messages to one channel. */
  readonly repeats: boolean;
}

/** The iterations of a loop. */
export interface Iterations {
  readonly steps: SetValue;
  /** They must not depend on a value that differs between iterations, apart from `step`. */
  sendingsAt(step: Value): readonly Sending[];
}

const ofType = ({ sendingsAt }: Iterations, message: Message, step: Value): readonly Sending[] =>
  sendingsAt(step).filter((one) => one.message.id === message.id);

/** What all iterations send together, if control reaches the loop under `path`. */
export function sendingByAll(iterations: Iterations, message: Message, path: Term): Sending {
  const inSome = (test: "may" | "must") => (envelope: Value) =>
    and(
      path,
      some(iterations.steps, (step) => someOf(ofType(iterations, message, step), (one) => one[test](envelope))),
    );
  return { message, may: inSome("may"), must: inSome("must"), repeats: true };
}

/** Whether the loop may send `first`, and later `second`. Only a loop over integers or positions has a known order. */
function maySendBoth(iterations: Iterations, message: Message, first: Value, second: Value): Term {
  const { steps } = iterations;
  const { item } = steps;
  const isOrdered = item.kind === "scalar" && item.sort === Int && !item.isMember;
  const precedes = (a: Value, b: Value) => (isOrdered ? below(expect("term", a), expect("term", b)) : not(equal(a, b)));
  const maySend = (step: Value, envelope: Value) =>
    someOf(ofType(iterations, message, step), ({ may }) => may(envelope));
  const inOne = (step: Value) => {
    const own = ofType(iterations, message, step);
    return any(own.flatMap((a) => own.map((b) => (a !== b || a.repeats ? and(a.may(first), b.may(second)) : False))));
  };
  return or(
    some(steps, (a) => some(steps, (b) => and(precedes(a, b), maySend(a, first), maySend(b, second)))),
    some(steps, inOne),
  );
}

/** What is true of `added`, the number of copies of each envelope that a whole run of the loop has added. */
export function factsOfSending(
  iterations: Iterations,
  { message, may, must }: Sending,
  added: (envelope: Value) => Term,
  networks: Networks,
): readonly Term[] {
  const shape = networks.shapeOf(message);
  const discipline = networks.disciplineOf(message);
  const forAdded = (copies: number, test: Test) =>
    everyValue(shape, (envelope) => whenever(atMost(literal(copies), added(envelope)), () => test(envelope)));
  const isAdded = (envelope: Value) => atMost(literal(1), added(envelope));
  const forRequired = (test: Test) =>
    everyValue(networks.contentShapeOf(message), (one) =>
      whenever(and(fits(one, networks.contentShapeOf(message)), must(one)), () => test(one)),
    );
  if (discipline === "set") return [forAdded(1, may), forRequired(isAdded)];
  if (discipline === "unordered")
    return [forAdded(1, may), forRequired(isAdded), forAdded(2, (one) => maySendBoth(iterations, message, one, one))];

  const isAddedSomewhere = (one: Value) =>
    someValue(shape.fields.get("position")!, (position) =>
      isAdded(product([...expect("product", one).fields, ["position", position]])),
    );
  const isAhead = (a: Value, b: Value) =>
    and(...["from", "to"].map((end) => equal(fieldOf(a, end), fieldOf(b, end))), below(positionOf(a), positionOf(b)));
  return [
    forAdded(1, may),
    forRequired(isAddedSomewhere),
    forAdded(1, (a) => forAdded(1, (b) => whenever(isAhead(a, b), () => maySendBoth(iterations, message, a, b)))),
  ];
}
