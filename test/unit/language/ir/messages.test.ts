/** Tests the error messages for patterns, maps, sequences, fields of cases, handler bounds and private tasks. */
import { expect, it } from "vitest";
import { verdict } from "../../checker/interpreter/spec.ts";
import { diagnose } from "./program.ts";

const frame = `model M
  type Mode = Read | Write
  type Turn = Out | Inside(mode: Mode, n: 0..1) | Over(n: Bool)
  state turn: Turn = Out  state x: Option<Turn> = None  state q: Seq<0..3, 2> = [1, 2]  state m: Mode = Read\n`;
const task = "process P as p[1..2] { task t { step s { } }";

it.each([
  [
    "define d = match x { Some(Inside(Write, _)): 1, Some(Out): 2, Some(Over): 3, None: 4 }",
    "missing `Some(Inside(Read, _))`",
  ],
  ["define d = match x { Some(_): 1, Some(Out): 2, None: 3 }", "unreachable `match` arm"],
  ["define d = match x { Some(Inside(Wrte, n)): n, _: 0 }", "Mode has no case `Wrte`; did you mean `Write`?"],
  ["define d = match x { Some(Inside(_, N)): N, _: 0 }", "start its name with a lowercase letter"],
  ["define d = turn.mod_", "did you mean `mode`?"],
  ["define d = turn.n", "`n` has different types in the cases of Turn"],
  ["action a { turn.mode := Read }", "cannot assign to `mode`, because it is a field of a case"],
  ["action a { q := q + 3 }", "write `[3]` for a sequence of one element"],
  ["define d = { [Read]: 1 }", "the map has no value for Write"],
  ["define d = { [Read]: 1, [Read]: 1 }", "duplicate key Read"],
  ["define d = { [m]: 1 }", "the map has too few keys"],
  ["state v: Map<1..2, Bool> = { [1]: True, [3]: True }", "`3` is not a key of this map"],
  ["process P as p { on restart bound True { } } fault crash", "`on restart` cannot have a bound"],
  [`${task} action a(o in P) when o at s { } }`, "`shared task t`"],
  ["action a when enabled(a) { }", "whether this action is enabled depends on itself"],
])("%s", (text, expected) => {
  expect(diagnose(frame + text).map(({ message, hint }) => `${message}; ${hint}`)).toEqual([
    expect.stringContaining(expected),
  ]);
});

it.each([
  ["m := turn.mode", /^missing .*turn is Out, which has no field mode$/],
  ["require indexOf(q, 3) = 1", /^missing .*check `3 ∈ q` first$/],
  ["q := q + [3]", /^capacity /],
  ["require bitOr(1 - len(q), 1) = 1", /^range .*bitOr requires non-negative integers$/],
  ["require { [m]: 1, [Read]: 1 }[m] = 1", /^partial-map .*no value for Write$/],
])("%s fails at run time", async (text, expected) => {
  expect(await verdict(`${frame} action a { ${text} }`)).toMatch(expected);
});
