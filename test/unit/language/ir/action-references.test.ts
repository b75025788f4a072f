/** Tests the warning for a process that qualifies an action which belongs to no process. */
import { expect, it } from "vitest";
import { modelOf } from "./program.ts";

const warningsOf = (formula: string): readonly string[] =>
  modelOf(`model M
    process Node as n[1..2] { shared x: 0..1 = 0 action flip { x := 1 - x } define serves = enabled(serve) }
    action serve(q in Node) { q.x := 0 }
    action flip { }
    property P: forall p in Node: always eventually ${formula}`).warnings.map(({ rule }) => rule);

it.each(["taken(p.serve)", "enabled(p.serve)", "taken(Node.serve)"])("`%s` gets a warning", (formula) => {
  expect(warningsOf(formula)).toEqual(["no-effect"]);
});

it.each(["taken(serve)", "taken(p.flip)", "enabled(Node.flip)", "p.serves"])("`%s` gets none", (formula) => {
  expect(warningsOf(formula)).toEqual([]);
});
