/** Compiles `sent(…)` on a `set` network to a walk down the trie of its message. */
import type { Expr } from "../../../language/ir/index.ts";
import { mayBeForged, networkOf } from "../states/network.ts";
import type { Code, Context } from "./context.ts";
import type { TrackedState } from "./tracked-state.ts";

export function compileSent(context: Context, expr: Extract<Expr, { kind: "sent" }>): Code {
  const { universe, graph, meter, exactKey } = context;
  const { message } = expr;
  const interpreted = context.interpret(expr);
  const given = [...message.fields.map((_, at) => expr.fields[at]), expr.from, expr.to].flatMap((part, column) =>
    part ? [{ part, column, code: context.compile(part) }] : [],
  );
  if (expr.inFlight || given.length === 0 || networkOf(universe.model, message).discipline !== "set")
    return interpreted;

  // Operands other than locals may fail, so they are always evaluated. Locals are read only when the walk reaches them,
  // outermost first, because a loop whose variable is never read can end at once.
  const computed = given.filter(({ part }) => part.kind !== "local");
  const idOf = ({ part }: (typeof given)[number]) => (part.kind === "local" ? part.local.id : 0);
  const locals = given.filter(({ part }) => part.kind === "local").sort((a, b) => idOf(a) - idOf(b));
  const columns = [...computed, ...locals].map(({ column }) => column);

  const { byzantine } = universe.model;
  const forgersSlot = byzantine?.forges.includes(message) ? universe.slot(byzantine.variable, undefined) : undefined;
  const sender = expr.from && (context.compile(expr.from) as Code<string>);

  return (scope) => {
    meter.charge(1);
    const view = scope.view as TrackedState;
    const values = computed.map(({ code }) => code(scope));
    if (forgersSlot !== undefined) {
      graph.read(view.cells[forgersSlot]!);
      if (mayBeForged(universe, view.state, { message, fields: [], from: sender?.(scope) })) return interpreted(scope);
    }
    const index = view.sent(message);
    graph.read(index.removals);
    let node = index.trie(columns);
    for (let level = 0; level < columns.length; level++) {
      const child =
        node.children.size > 0 &&
        node.children.get(exactKey(values[level] ?? locals[level - values.length]!.code(scope)));
      if (!child) {
        graph.read(node);
        return false;
      }
      node = child;
    }
    return true;
  };
}
