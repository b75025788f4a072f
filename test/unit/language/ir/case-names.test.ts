/** Tests that a case name never silently binds a variable, wherever a pattern can occur. */
import { describe, expect, it } from "vitest";
import { diagnose } from "./program.ts";

const types = "type Vote = Yes | No | maybe  type Other = Left | Right";

describe.each([
  ["declared", `model M ${types}`],
  ["imported", `theory T ${types} model M`],
])("a %s case", (how, head) => {
  const text = (body: string) => `${head} state votes: Set<(1..2, Vote)> = {} state last: Option<Vote> = None ${body}`;

  it.each([
    "invariant I: exists (_, Yes) in votes: True",
    "invariant I: exists (_, Yes) in votes: last = Some(Yes)",
    "invariant I: exists (_, maybe) in votes: True",
    "invariant I: exists (Yes, _) in votes: True",
    "invariant I: exists (_, None) in {(1, last)}: True",
    "invariant I: exists (_, Yes) in {(1, last)}: True",
    "invariant I: forall (_, (_, No)) in { (1, v) for v in votes }: False",
    "invariant I: { k for (k, Yes) in votes } = {}",
    "invariant I: count(k for (k, Yes) in votes) = 0",
    "invariant I: fold(t = 0 for (k, Yes) in votes: t + k) = 0",
    "invariant I: (choose (_, Yes) in votes) in votes",
    "invariant I: exists Yes in { v for (_, v) in votes }: True",
    "action a((k, Yes) in votes) { last := None }",
    "action a { for (_, Yes) in votes { last := None } }",
    "action a { pick (_, Yes) in votes { last := None } }",
  ])("is refused in %s", (body) => {
    expect(diagnose(text(body))).toMatchObject([
      { rule: "shadowed-name", message: expect.stringContaining("is a case") },
    ]);
  });

  it("can name a variable of another type only if it is imported", () => {
    expect(diagnose(text("invariant I: forall (Left, _) in votes: Left > 0"))).toMatchObject(
      how === "imported" ? [] : [{ rule: "shadowed-name" }],
    );
  });

  it.each([
    ["exists (_, Yess) in votes: True", "did you mean `Yes`?"],
    ["exists (_, Ballot) in votes: Ballot = Yes", "start its name with a lowercase letter"],
    ["match last { Some(Yess): True, _: False }", "did you mean `Yes`?"],
    ["match last { Some(Ballot): Ballot = Yes, None: False }", "start its name with a lowercase letter"],
    ["match last { Some(Left): True, _: False }", "start its name with a lowercase letter"],
  ])("is expected for the capitalized name in %s", (formula, hint) => {
    expect(diagnose(text(`invariant I: ${formula}`))).toMatchObject([
      { rule: "unknown-case", hint: expect.stringContaining(hint) },
    ]);
  });
});

describe("an imported value in a pattern", () => {
  const errorsIn = (formula: string) =>
    diagnose(`theory T type Level = level[0..2] ordered param Top = 2 define bottom = 0 define twice(n: Int) = 2 * n
      model M state last: Option<Level> = None state votes: Set<(0..2, Level)> = {} invariant I: ${formula}`);

  it.each([
    "match last { Some(level0): True, _: False }",
    "exists (_, level2) in votes: True",
    "exists (Top, _) in votes: True",
    "exists (bottom, _) in votes: True",
  ])("is an error in %s", (formula) => {
    expect(errorsIn(formula)).toMatchObject([{ rule: "shadowed-name" }]);
  });

  it.each(["exists (bottom, _) in votes: bottom > 0", "exists (twice, _) in votes: True"])(
    "is hidden without an error in %s",
    (formula) => {
      expect(errorsIn(formula)).toEqual([]);
    },
  );
});

describe("a value in other capitalization in a pattern", () => {
  const errorsIn = (formula: string) =>
    diagnose(`model M type Vote = Yes | No state flag: Option<Bool> = None state last: Option<Vote> = None
      state votes: Set<(Bool, Vote)> = {} invariant I: ${formula}`);

  it.each([
    ["match flag { Some(true): True, _: False }", "value = True"],
    ["match last { Some(yes): True, _: False }", "value is Yes"],
    ["exists (false, _) in votes: True", "value = False"],
    ["exists (_, no) in votes: True", "value is No"],
    ["exists (_, none) in {(1, last)}: True", "value is None"],
  ])("is an error in %s", (formula, test) => {
    expect(errorsIn(formula)).toMatchObject([{ rule: "shadowed-name", hint: expect.stringContaining(test) }]);
  });

  it.each([
    "match last { Some(yes): yes = Yes, _: False }",
    "match flag { Some(yes): True, _: False }",
    "exists (_, vote) in votes: True",
  ])("is an ordinary name in %s", (formula) => {
    expect(errorsIn(formula)).toEqual([]);
  });
});
