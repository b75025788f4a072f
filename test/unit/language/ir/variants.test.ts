/**
 * Tests model variants (`model B from A`), within a file and across files, and the errors for invalid edits.
 * A variant is equivalent to its base with the edits applied, so most cases compare it with that text.
 */
import { describe, expect, it } from "vitest";
import { type Diagnostic, positionAt } from "../../../../src/base/source/index.ts";
import { link, lower, type Model, type Program } from "../../../../src/language/ir/index.ts";
import { type File, parse, type Unit } from "../../../../src/language/syntax/index.ts";

/** Links the given files, with the last one as the entry point. */
function linked(files: Readonly<Record<string, string>>): { program: Program; told: readonly Diagnostic[] } {
  const parsed = new Map<string, File>();
  for (const [path, text] of Object.entries(files)) {
    const { value, diagnostics } = parse({ path, text });
    expect(diagnostics.map(({ message }) => message)).toEqual([]);
    if (value) parsed.set(path, value);
  }
  const { value, diagnostics } = link(Object.keys(files).at(-1) ?? "", {
    resolve: (use) => use,
    load: (path) => (parsed.has(path) ? { file: parsed.get(path), failed: false } : undefined),
  });
  if (!value) throw new Error("the entry file is missing");
  return { program: value, told: diagnostics };
}

const locationOf = ({ span }: Pick<Diagnostic, "span">) =>
  span ? `${span.source.path}:${positionAt(span.source, span.start).line}` : "";

/** Formats each diagnostic with its location, hint and related locations. */
const formatted = (linkDiagnostics: readonly Diagnostic[]): readonly string[] =>
  linkDiagnostics.map((item) => {
    const related = (item.related ?? []).map((other) => `${locationOf(other)} ${other.message}`);
    return [`${locationOf(item)} ${item.message}`, ...(item.hint ? [item.hint] : []), ...related].join(" | ");
  });

function lastUnit({ units }: Program): Unit {
  const unit = units.at(-1);
  if (!unit) throw new Error("there is no model");
  return unit;
}

/** The last model of the last file. */
function modelIn(files: Readonly<Record<string, string>>): Model {
  const { program, told: linkDiagnostics } = linked(files);
  const { value, diagnostics } = lower(program, lastUnit(program), []);
  expect(formatted([...linkDiagnostics, ...diagnostics])).toEqual([]);
  if (!value) throw new Error("there is no model");
  return value;
}

/** A unit's declarations without spans, doc comments and citations. */
const declarationsOf = (unit: Unit): unknown =>
  JSON.parse(JSON.stringify(unit.declarations, (key, value) => (/^(span|doc|cites)$/.test(key) ? undefined : value)));

const base = `model Door
param Most = 2
type Way = In | Out
message Knock from Guest to Porter
message Open from Porter to Guest
network unordered capacity 2 overflow block
process Porter as porter {
  volatile inside: 0..Most = 0
  define isFull = inside = Most
  on Knock from guest when ¬isFull { letIn(); reply Open }
  on Knock when isFull { }
  procedure letIn() { inside += 1 }
  action count when isFull { }
}
process Guest as g[1..2] {
  volatile way: Way = Out
  volatile polite: Bool = True
  action knock when way = Out { send Knock to porter }
  on Open { way := In }
}
fault loss { total: 1 }
fair weak Guest
invariant NotTooMany: porter.inside ≤ Most
invariant Few: porter.inside ≤ 2
terminal when True
check default { } expect holds
run somebodyKnocks { g1.knock }
`;

/** The base's text with these replacements, renamed to match the variant. */
const edited = (...edits: readonly (readonly [from: string, to: string])[]) =>
  edits
    .reduce((text, [from, to]) => {
      expect(text.split(from)).toHaveLength(2);
      return text.replace(from, () => to);
    }, base)
    .replace("model Door", "model Other")
    .replace(/^(check|run) .*\n/gm, "");

describe("a variant equals its base with the edits applied", () => {
  const cases: Readonly<Record<string, readonly [variant: string, byHand: string]>> = {
    "no edits: checks and runs are not inherited": ["", edited()],
    "replacing a parameter, a type and a field": [
      `replace param Most = 3
       process Porter { replace durable inside: 0..3 = 1 }
       replace type Way = In | Out | Away`,
      edited(
        ["param Most = 2", "param Most = 3"],
        ["volatile inside: 0..Most = 0", "durable inside: 0..3 = 1"],
        ["In | Out\n", "In | Out | Away\n"],
      ),
    ],
    "replacing a field with a definition": [
      "process Guest { replace define polite = way = Out }",
      edited(["volatile polite: Bool = True", "define polite = way = Out"]),
    ],
    "replacing all handlers of a message with one": [
      "process Porter { replace on Knock { letIn() } }",
      edited(
        ["  on Knock from guest when ¬isFull { letIn(); reply Open }\n", "  on Knock { letIn() }\n"],
        ["  on Knock when isFull { }\n", ""],
      ),
    ],
    "replacing all handlers of a message with several": [
      `process Porter {
        replace on Knock from g when inside = 0 { letIn() }
        replace on Knock from g when inside > 0 { reply Open }
      }`,
      edited(
        ["on Knock from guest when ¬isFull { letIn(); reply Open }", "on Knock from g when inside = 0 { letIn() }"],
        ["on Knock when isFull { }", "on Knock from g when inside > 0 { reply Open }"],
      ),
    ],
    "replacing a fault and a network": [
      `replace fault loss { total: 2 }
       replace network fifo capacity 1 each overflow drop`,
      edited(["total: 1", "total: 2"], ["unordered capacity 2 overflow block", "fifo capacity 1 each overflow drop"]),
    ],
    "removing declarations": [
      `remove Few because "it says nothing new"
       remove fault loss because "a door loses nobody"
       process Porter { remove count because "it does nothing" }`,
      edited(
        ["invariant Few: porter.inside ≤ 2\n", ""],
        ["fault loss { total: 1 }\n", ""],
        ["  action count when isFull { }\n", ""],
      ),
    ],
    "new declarations follow the inherited ones": [
      `fair weak Porter
       process Porter { action rest { } }
       invariant More: True
       check default { } expect holds`,
      `${edited(["isFull { }\n}\n", "isFull { }\n  action rest { }\n}\n"])}fair weak Porter
       invariant More: True
       check default { } expect holds`,
    ],
  };
  it.each(Object.entries(cases))("%s", (_, [variant, byHand]) => {
    const { program, told: linkDiagnostics } = linked({ "all.spec": `${base}model Other from Door\n${variant}` });
    expect(formatted(linkDiagnostics)).toEqual([]);
    const written = linked({ "written.spec": byHand });
    expect(declarationsOf(lastUnit(program))).toEqual(declarationsOf(lastUnit(written.program)));
    const { value, diagnostics } = lower(program, lastUnit(program), []);
    expect(formatted(diagnostics)).toEqual([]);
    expect(value?.name).toBe("Other");
  });
});

describe("tasks", () => {
  const tasks = `model Copy
state x: 0..9 = 0
process P as p {
  task copy { step read { x := 1 } step write { x := 2 } }
}
`;
  const stepsOf = (variant: string) => {
    const model = modelIn({ "all.spec": `${tasks}model Other from Copy\n${variant}` });
    return model.actions.map(({ name }) => name);
  };

  it("are reopened by name", () => {
    expect(stepsOf('process P { task copy { replace step read { x := 3 } remove write because "once" } }')).toEqual([
      "read",
    ]);
    expect(stepsOf("process P { task copy { step sync { x := 3 } } }")).toEqual(["read", "write", "sync"]);
    expect(stepsOf("process P { task other { step sync { x := 3 } } }")).toEqual(["read", "write", "sync"]);
    expect(stepsOf("process P { replace task copy { step all { x := 3 } } }")).toEqual(["all"]);
  });
});

describe("across files", () => {
  const door = { "door.spec": base };

  it("keeps the source locations of inherited declarations", () => {
    const model = modelIn({ ...door, "other.spec": 'use "door.spec"\nmodel Other from Door\ninvariant More: True' });
    expect(model.properties.map(({ name, span }) => `${name} ${locationOf({ span })}`)).toEqual([
      "NotTooMany door.spec:23",
      "Few door.spec:24",
      "More other.spec:3",
    ]);
  });

  it("supports variants of variants, and keeps the reasons for removals at every level", () => {
    const model = modelIn({
      ...door,
      "first.spec": `use "door.spec"
model First from Door
process Porter { remove count because "it does nothing" }
replace invariant Few: True`,
      "second.spec": `use "first.spec"
model Second from First
remove Few because "it says nothing"
process Porter { replace define isFull = inside = 1  action rest { } }`,
    });
    expect(model.actions.map(({ name }) => name)).toContain("rest");
    expect(model.properties.map(({ name }) => name)).toEqual(["NotTooMany"]);
    expect(model.removed.map(({ name, model: from, because }) => `${name} of ${from}: ${because}`)).toEqual([
      "Porter.count of Door: it does nothing",
      "Few of First: it says nothing",
    ]);
  });

  it("inherits `satisfies` and `refines`, and keeps the citations of properties", () => {
    const model = modelIn({
      "theory.spec": "theory Bounded\nstate level: 0..9\naxiom Low: level < 9",
      "light.spec": "model Light\nstate on: Bool = False\naction turn { on := ¬on }",
      "lamp.spec": `use "theory.spec"
use "light.spec"
model Lamp
  cites "A book", "p. 1"
state power: 0..3 = 0
action up when power = 0 { power := 3 }
action down when power = 3 { power := 0 }
satisfies Bounded with { level = power }
refines Light with { on = power > 0 }
invariant Own: power ≠ 1`,
      "dimmer.spec": `use "lamp.spec"
model Dimmer from Lamp
  cites "Another book"
replace action up when power = 0 { power := 2 }
replace action down when power = 2 { power := 0 }
invariant New: power ≠ 3`,
    });
    const rows = model.properties.map(({ name, theory, kind, cites }) => [theory ?? kind, name, cites[0]?.texts[0]]);
    expect(rows).toEqual([
      ["Bounded", "Low", undefined],
      ["refinement", "Light", undefined],
      ["invariant", "Own", "A book"],
      ["invariant", "New", "Another book"],
    ]);
  });
});

describe("an invalid edit", () => {
  const cases: Readonly<Record<string, readonly [variant: string, ...complaints: string[]]>> = {
    "a misspelt name": [
      `model Other from Door
process Porter { replace procedure letInn() { } }
remove Fw because "it is old"
process Portr { }`,
      "b.spec:4 Door has no `Fw` to remove | did you mean `Few`?",
      "b.spec:3 Door's Porter has no `letInn` to replace | did you mean `letIn`?",
      "b.spec:5 Door has no process `Portr` to reopen | did you mean `Porter`?",
    ],
    "a redeclaration without `replace`": [
      `model Other from Door
process Porter {
  procedure letIn() { }
  on Knock { }
}
process Guest as h[1..3] { }`,
      "b.spec:4 Door's Porter already declares `letIn` | write `replace` to change it | a.spec:12 declared here",
      "b.spec:5 Door's Porter already declares `on Knock` | write `replace` to change it | a.spec:10 declared here",
      "b.spec:7 Door already declares `Guest` | write `process Guest { … }` without `as` to reopen it, or use `replace` to redefine it | a.spec:15 declared here",
    ],
    "a process member edited outside its process": [
      "model Other from Door\nreplace define isFull = True",
      "b.spec:3 Door has no `isFull` to replace | it is declared in Porter; wrap the change in `process Porter { … }`",
    ],
    "a declaration changed twice": [
      'model Other from Door\nreplace param Most = 1\nremove Most because "it is enough"',
      "b.spec:4 `Most` is changed twice | b.spec:3 first changed here",
    ],
    "replacing a declaration that is not inherited or has no name": [
      "model Other from Door\nreplace check default { } expect holds\nreplace fair weak Guest",
      "b.spec:3 there is no check to replace | remove `replace`; the checks and runs of Door are not inherited",
      "b.spec:4 `fair` declarations have no name, so they cannot be replaced | remove `replace` to add it to the declarations of the base",
    ],
    "an unknown base": ["model Other from Dor", "b.spec:2 unknown model `Dor` | did you mean `Door`?"],
    "a base that is a theory": [
      "theory Calm\nmodel Other from Calm",
      "b.spec:3 `Calm` is a theory, but only a model can be the base of a variant | write `satisfies Calm` in the model instead",
    ],
    "cyclic bases": ["model Other from Third\nmodel Third from Other", "b.spec:3 `Other` is a variant of itself"],
  };
  it.each(Object.entries(cases))("%s", (_, [variant, ...expected]) => {
    const { told: linkDiagnostics } = linked({ "a.spec": base, "b.spec": `use "a.spec"\n${variant}` });
    expect(formatted(linkDiagnostics)).toEqual(expected);
  });

  it("is only a warning if it changes nothing", () => {
    const variant = `use "a.spec"
model Other from Door
process Porter {
  replace define isFull = (inside = Most)
  /// As before.
  replace procedure letIn() {
    inside += 1
  }
}`;
    const { program, told: linkDiagnostics } = linked({ "a.spec": base, "b.spec": variant });
    expect(formatted(linkDiagnostics)).toEqual([]);
    const warnings = program.variants.get("Other")?.warnings ?? [];
    expect(formatted(warnings)).toEqual([
      "b.spec:6 this replacement is identical to the declaration in Door, so it changes nothing",
    ]);
  });
});

describe("an inherited declaration that becomes invalid", () => {
  const cases: Readonly<Record<string, readonly [variant: string, complaint: string]>> = {
    "because a type has different cases": [
      "replace type Way = Inside | Out",
      "a.spec:19 `In` is not declared | b.spec:3 `Way` is replaced here",
    ],
    "because a declaration was removed": [
      'process Porter { remove letIn because "nobody gets in" }',
      "a.spec:10 unknown procedure `letIn` | declare it with `procedure` | b.spec:3 `letIn` is removed here",
    ],
    "because a new name clashes with it": [
      "process Porter { define guest = 1 }",
      "a.spec:10 `guest` is already a definition | shadowing is not allowed; choose another name | b.spec:3 `guest` is added here",
    ],
  };
  it.each(Object.entries(cases))("%s", (_, [variant, expected]) => {
    const { program, told: linkDiagnostics } = linked({
      "a.spec": base,
      "b.spec": `use "a.spec"\nmodel Other from Door\n${variant}`,
    });
    expect(formatted([...linkDiagnostics, ...lower(program, lastUnit(program), []).diagnostics])).toEqual([expected]);
  });

  it("has no related location if the error is in the variant's own text", () => {
    const variant = 'use "a.spec"\nmodel Other from Door\ninvariant New: porter.outside = 1';
    const { program } = linked({ "a.spec": base, "b.spec": variant });
    const [first] = lower(program, lastUnit(program), []).diagnostics;
    expect(first?.related).toBeUndefined();
  });
});
