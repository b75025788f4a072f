/** Tests that a name with two meanings is an error, and that it is accepted if it has only one. */
import { expect, it } from "vitest";
import { diagnose } from "./program.ts";

it("a name that shadows another is reported at its declaration", () => {
  const text = `model M
type Phase = Idle | Busy
type Colour = symmetric { red, green }
param red = 1 // here
state phase: Phase = Idle
state Busy: Bool = False // here
state None: 0..1 = 0 // here
state Colour: 0..1 = 0 // here
procedure go() { phase := Idle }
process Node as n[1..2] {
  durable mood: Good | Bad = Good
  volatile self: 0..1 = 0 // here
  define Bad = 3 // here
  procedure go() { mood := Good } // here
}
process Calm as calm { } // here
type Weather = Calm | Storm`;
  const marked = text.split("\n").flatMap((line, at) => (line.endsWith("// here") ? at + 1 : []));
  expect(diagnose(text).sort((a, b) => a.line - b.line)).toMatchObject(
    marked.map((line) => ({ rule: "shadowed-name", line })),
  );
});

it.each([
  ["action a($ in 0..1) when $ = 1 { }", "Busy", "shadowed-name", "is already a case of Phase"],
  ["action a { let $ = 1 }", "Some", "shadowed-name", "is already a case of Option"],
  ["invariant I: forall $ in 0..1: $ < 2", "Phase", "shadowed-name", "is already a type"],
  ["invariant I: forall $ in Phase: $ = Idle", "Busy", "shadowed-name", "would bind a name"],
  ["invariant $: True", "deadlock", "duplicate-name", "the name of the deadlock check"],
  ["process P as p { volatile timer t: 0..1  action $ { } }", "tick", "duplicate-name", "an environment step"],
  ["process Work as w { action $ { } }  fair weak Work", "Work", "duplicate-name", "both a process and an action"],
  ["action $ { }  fair weak model", "model", "duplicate-name", "both the whole model and an action"],
  ["process $ as p { action a { } }  fair weak model", "model", "duplicate-name", "both the whole model and a process"],
])("`%s` is an error with the name `%s`", (declarations, name, rule, message) => {
  const text = `model M  type Phase = Idle | Busy\n${declarations}`;
  expect(diagnose(text.replaceAll("$", name))).toMatchObject([
    { rule, line: 2, message: expect.stringContaining(message) },
  ]);
  expect(diagnose(text.replaceAll("$", "other"))).toEqual([]);
});

it.each([
  "action tick { }  fair weak tick",
  "process Work as w { action Work { } }  fair weak Work.Work",
  "process restart as r { action a { } }  fault crash  fair weak restart",
  "message Work from Work to Work  network set  process Work as w { on Work { } }  fair weak Work",
])("`%s` is not ambiguous", (declarations) => {
  expect(diagnose(`model M ${declarations}`)).toEqual([]);
});
