/** Tests constructs that are errors, each beside the nearest one that is valid. */
import { expect, it } from "vitest";
import { diagnose } from "./program.ts";

const setNetwork = "message A from P to P  network set  process P as p { on A { } }";
const scratch = "refines A with { $ }  model A  state x_scratch: Option<Bool> = None";

it.each([
  ["match-cases", "invariant I: match Some(1) { Some(v): v = 1, None: True$ }", ", _: True", ""],
  ["match-cases", "invariant I: match Some(1) { _: True$ }", ", None: False", ""],
  [
    "private-field",
    "process P as p[1..2] { $ t { step s { } }  define f = self at s  action a(o in P) when o.f { } }",
    "task",
    "shared task",
  ],
  ["fault-on-set", `${setNetwork}  fault duplication { total: $ }`, "1", "0"],
  ["missing-symbol", scratch, "", "x_scratch = None"],
  ["type-mismatch", "action a { var s = [True]; $ }", "s += [False]", "s := s + [False]"],
  ["unknown-parameter", "process P as p { }  fault restart { $: 0 }", "atOnce", "total"],
  ["unknown-parameter", "process P as p { }  fault $ { restart: False }", "pause", "crash"],
  ["unknown-parameter", "process P as p { }  fault $ { who: {p} }", "partition", "pause"],
  ["unknown-parameter", `${setNetwork}  fault $ { forges: {A} }`, "crash", "byzantine"],
])("%s: `%s` with `%s`", (rule, declarations, wrong, right) => {
  const errorsWith = (part: string) => diagnose(`model M ${declarations.replace("$", part)}`);
  expect(errorsWith(wrong)).toMatchObject([{ rule }]);
  expect(errorsWith(right)).toEqual([]);
});

it("says how to share a task that code reads through a definition", () => {
  const text =
    "model M process P as p[1..2] { task t { step s { } } define f = self at s action a(o in P) when o.f { } }";
  expect(diagnose(text)).toMatchObject([{ hint: expect.stringContaining("declare `shared task t`") }]);
});
