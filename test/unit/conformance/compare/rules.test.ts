/** Tests `rules`, which builds a step function from one handler per input and preserves the order of their effects. */
import { lockstep, type Process, rules, type Turn } from "lockstep";
import { expect, it } from "vitest";
import { coordinator, manager } from "./two-phase-commit.ts";

const me = { name: "a", peers: ["b"], nodes: { Node: ["a", "b"] }, names: {}, parameters: {} };
const stepOf = (rule: (turn: Turn) => void) => rules({ ask: rule })({ count: 1 }, { type: "ask", from: "b" }, me);

it("keeps writes and messages in the order of the code, and starts timers after them", () => {
  const [ping, pong] = [
    { type: "Ping", to: "b" },
    { type: "Pong", to: "b" },
  ] as const;
  const found = stepOf(({ update, send, store, append, later, action }) => {
    update({ count: 2 });
    store({ count: 2 });
    append({ log: ["x"] });
    append({ log: ["y"] });
    send(ping);
    send(pong);
    later({ type: "again", after: 10 });
    update({ role: "asked" });
    store({ role: "asked" });
    send(ping);
    action("ask");
  });
  expect(found).toEqual([
    {
      state: { count: 2, role: "asked" },
      store: { count: 2 },
      append: { log: ["x", "y"] },
      send: [ping, pong],
      action: ["ask"],
    },
    { store: { role: "asked" }, send: [ping], later: [{ type: "again", after: 10 }] },
  ]);
});

it("merges writes that have no message between them, even if a timer is started in between", () => {
  const again = { type: "again", after: 10 } as const;
  const found = stepOf(({ store, append, later }) => {
    store({ count: 2 });
    later(again);
    append({ log: ["x"] });
  });
  expect(found).toEqual({ store: { count: 2 }, append: { log: ["x"] }, later: [again] });
});

it("keeps an append before a later store of the same list", () => {
  const found = stepOf(({ append, store }) => {
    append({ log: ["x"] });
    store({ log: [] });
  });
  expect(found).toEqual([{ append: { log: ["x"] } }, { store: { log: [] } }]);
});

it("gives a rule the input and its own updates", () => {
  const step = rules({
    ask(turn, { from }) {
      turn.update({ count: turn.state.count + 1 });
      turn.send({ type: "Count", to: from, count: turn.state.count });
    },
  });
  expect(step({ count: 1 }, { type: "ask", from: "b" }, me)).toEqual({
    state: { count: 2 },
    send: [{ type: "Count", to: "b", count: 2 }],
  });
});

it("ignores an input without a rule, even one named like a method of Object", () => {
  expect(stepOf(() => {})).toBeUndefined();
  expect(rules({})({}, { type: "toString", from: "b" }, me)).toBeUndefined();
});

it("is checked against a model like any other step function", async () => {
  const decide = (decision: "Abort" | "Commit") => (turn: Turn) => {
    if (turn.state.decision !== "Open") return;
    if (decision === "Commit") turn.store({ committed: true });
    turn.update({ decision: `${decision}${decision === "Abort" ? "ed" : "ted"}`, committed: decision === "Commit" });
    turn.send({ type: decision, to: turn.me.nodes.ResourceManager });
  };
  const inRules: Process = {
    ...coordinator,
    step: rules({
      start: ({ later }) => later({ type: "abort", after: "patience" }),
      abort: decide("Abort"),
      restart: decide("Abort"),
      Ready(turn, { from }) {
        const { state, me, send } = turn;
        if (state.decision !== "Open") return send({ type: state.committed ? "Commit" : "Abort", to: from });
        turn.update({ prepared: [...new Set([...state.prepared, from])].sort() });
        if (turn.state.prepared.length === me.nodes.ResourceManager.length) decide("Commit")(turn);
      },
    }),
  };
  const options = { config: "recovers", set: { Managers: 2 } };
  const report = await lockstep(
    "models/two-phase-commit.spec",
    { Coordinator: inRules, ResourceManager: manager },
    options,
  );
  expect(report).toMatchObject({ pairs: 632, steps: 2305 });
});
