/**
 * Tests the interpreter and the search on minimal models built directly as IR, whose states can be counted manually.
 */
import { expect, test } from "vitest";
import { asSearchable, createMachine } from "../../../../src/checker/interpreter/index.ts";
import { search } from "../../../../src/checker/search/index.ts";
import { integer } from "../../../../src/language/ir/index.ts";
import type { Model } from "../../../../src/language/ir/model/model.ts";
import { supervised } from "../../../supervised.ts";
import {
  action,
  assign,
  compare,
  domain,
  kind,
  message,
  model,
  name,
  network,
  number,
  plus,
  property,
  read,
  self,
  span,
  truth,
  variable,
} from "./build.ts";

const explore = (subject: Model) => search(asSearchable(createMachine(subject)), { watch: supervised() });

test("a constrained counter has the same statistics as in TLC", async () => {
  const x = variable("x", integer(0, 10), number(0));
  const counter = model({
    variables: [x],
    actions: [action("count", [assign(x, plus(read(x), number(1)))])],
    constraints: [compare(read(x), "<", number(5))],
  });
  const outcome = await explore(counter);
  expect(outcome).toMatchObject({ kind: "holds", statistics: { states: 5, transitions: 6, depth: 5, constrained: 1 } });
});

test("an out-of-range value is an error with a trace", async () => {
  const x = variable("x", integer(0, 2), number(0));
  const outcome = await explore(
    model({ variables: [x], actions: [action("count", [assign(x, plus(read(x), number(1)))])] }),
  );
  expect(outcome).toMatchObject({
    kind: "violated",
    violations: [{ kind: "error", depth: 4, failure: { rule: "range" }, label: { action: { name: "count" } } }],
  });
});

test("every initial state counts as a transition, and choices multiply", async () => {
  const x = variable("x", integer(0, 1), domain(integer(0, 1)), {
    initial: { mode: "choice", value: domain(integer(0, 1)) },
  });
  const y = variable("y", integer(0, 2), domain(integer(0, 2)), {
    initial: { mode: "choice", value: domain(integer(0, 2)) },
  });
  const outcome = await explore(
    model({ variables: [x, y], terminal: [truth(true)], initially: [compare(read(x), "<=", read(y))] }),
  );
  expect(outcome).toMatchObject({ kind: "holds", statistics: { states: 5, transitions: 5, depth: 1 } });
});

const sending = (discipline: "unordered" | "fifo" | "set") => {
  const sender = kind("Sender", ["a"]);
  const receiver = kind("Receiver", ["b"]);
  const item = message("Item", sender, receiver, [{ name: "number", type: integer(0, 1) }]);
  const sent = variable("sent", integer(0, 2), number(0), { process: sender });
  const last = variable("last", integer(0, 1), number(0), { process: receiver });
  const from = name("from", item.from);
  const content = name("msg", { kind: "record", fields: item.fields });
  return model({
    processes: [sender, receiver],
    messages: [item],
    networks: [network(discipline)],
    variables: [sent, last],
    terminal: [truth(true)],
    actions: [
      action(
        "send",
        [
          {
            kind: "send",
            message: item,
            fields: [read(sent, self)],
            from: self,
            to: { kind: "member", name: "b", type: item.to, span },
            span,
          },
          assign(sent, plus(read(sent, self), number(1)), self),
        ],
        { process: sender, guard: compare(read(sent, self), "<", number(2)) },
      ),
      action(
        "on Item",
        [
          assign(
            last,
            {
              kind: "field",
              record: { kind: "local", local: content, type: content.type, span },
              name: "number",
              type: integer(0, 1),
              span,
            },
            self,
          ),
        ],
        {
          kind: "handler",
          process: receiver,
          receives: { message: item, sender: from, content },
        },
      ),
    ],
    properties: [property("Zero", "invariant", compare(number(0), "=", number(0)))],
  });
};

test("an unordered network delivers in any order, a fifo in sending order, and a set repeatedly", async () => {
  // sent 0: 1 · sent 1: in flight or received · sent 2: {0,1}, {0} last 1, {1} last 0, {} last 0 or 1
  expect(await explore(sending("unordered"))).toMatchObject({ statistics: { states: 8 - 0, depth: 5 } });
  expect(await explore(sending("fifo"))).toMatchObject({ statistics: { states: 6, depth: 5 } });
  expect(await explore(sending("set"))).toMatchObject({ statistics: { states: 4, depth: 4 } });
});
