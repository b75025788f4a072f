/** Tests the compile-time errors in object and history declarations. */
import { expect, it } from "vitest";
import { lowered } from "./free-clients.ts";

const uses =
  'use "lockstep/objects/queue" use "lockstep/objects/register" model M process C as c[1..2] { } state x: Bool = True';
const cell = (operation: string) => `object O { state v: 0..1 = 0 ${operation} } history ops: O by C`;
const register = "type Value = 0..1 history ops: Register by C";

it.each([
  ["history ops: Registr by C", "did you mean `Register`"],
  ["history ops: Register by C", "declare `type Value = …`"],
  ["history ops: Register by D", "unknown process or type `D`"],
  ["history ops: Queue by C with { Value = Bool }", "`Queue` has too many possible states"],
  [`${register} with { Capacity = 2 }`, "Register has no setting `Capacity`"],
  [`${register} history ops: Register by C`, "declared twice"],
  [`${register} action a(c in C) { invoke ops.put(1) by c }`, "no operation `put`"],
  [`${register} action a(c in C) { invoke ops.write(True) by c }`, "wrong type"],
  [
    `${register} action a(c in C) { invoke ops.read() by c; respond ops with 1 by c }`,
    "the response has the wrong type",
  ],
  [`${register} action a { respond ops }`, "name the client with `by c`"],
  [`${register} action a when linearizable(ops) { }`, "counts as a ghost"],
  [cell("op f(): Bool { if v = 0 { return True } }"), "may end without returning a value"],
  [cell("op f() { pick n in 0..1; v := n }"), "cannot `pick`"],
  [cell("op f() { for c in C { v := 1 } }"), "cannot iterate over unordered members"],
  [cell("op f() { for n in 1..20 { if v = 0 { v := 1 } } }"), "more than 256 execution paths"],
  [`define d = x ${cell("op f(): Bool { return d }")}`, "only its own fields, not the state of the model"],
])("%s", (text, words) => {
  const errors = lowered(`${uses} ${text}`).diagnostics.map(({ message, hint }) => `${message} ${hint}`);
  expect(errors).toEqual([expect.stringContaining(words)]);
});
