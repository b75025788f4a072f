/** Tests the hints for repeated storage keywords and inline variant types. Following a hint must give a valid model. */
import { describe, expect, it } from "vitest";
import { applyEdits, type Diagnostic, spanText } from "../../../../src/base/source/index.ts";
import { link, lower } from "../../../../src/language/ir/index.ts";
import { parse } from "../../../../src/language/syntax/index.ts";

function errorsOf(text: string): readonly Diagnostic[] {
  const { value: file, diagnostics } = parse({ path: "m.spec", text });
  const program = link("m.spec", { resolve: (use) => use, load: () => ({ file, failed: false }) }).value!;
  return [...diagnostics, ...lower(program, program.units[0]!, []).diagnostics];
}

const words = ["state", "ghost", "shared", "durable", "volatile"];
const pairs = words.flatMap((one) => words.map((other) => `${one} ${other}`));
const inProcess = (field: string) => `model M\nprocess P as p { ${field} }`;

describe("several storage keywords", () => {
  const texts = [
    ...[...pairs, "durable volatile shared"].flatMap((head) => [
      inProcess(`${head} x: Bool = False`),
      `model M\n${head} x: Bool = False`,
    ]),
    ...["volatile shared timer", "durable timer volatile", "volatile timer shared"].map((head) =>
      inProcess(`${head} x: 0..2`),
    ),
  ];

  it("get one diagnostic, whose fix matches the hint and repairs the model", () => {
    for (const text of texts) {
      const errors = errorsOf(text);
      expect(
        errors.map(({ message }) => message),
        text,
      ).toEqual(["a field can have only one storage keyword"]);
      const { edits } = errors[0]!.fix!;
      expect(errors[0]!.hint, text).toContain(`write \`${edits[0]!.text} x\``);
      expect(errorsOf(applyEdits(text, edits)), text).toEqual([]);
    }
  });

  it("get a hint on how to clear a shared field after a crash", () => {
    expect(errorsOf(inProcess("volatile shared entry: Bool = False"))[0]?.hint).toBe(
      "write `shared entry`: a shared field survives a crash; to clear it, add `on restart { entry := … }`",
    );
  });

  it("get a hint on where `timer` goes", () => {
    expect(errorsOf(inProcess("timer volatile t: 0..2"))[0]?.hint).toContain("`volatile timer t: 0..3`");
  });

  it("are allowed if the last one is the field name", () => {
    expect(errorsOf(inProcess("volatile shared: Bool = False durable timer state: 0..2"))).toEqual([]);
  });
});

describe("a variant written inside another type", () => {
  it.each([
    "state x: Map<Bool, Visible | Hidden> = { b: Hidden for b in Bool }",
    "state x: Set<Visible | Hidden> = {}",
    "state x: Seq<Visible | Hidden, 2> = []",
    "state x: Option<Visible | Hidden(since: 0..1)> = None",
    "type T = { mode: Visible | Hidden }",
    "type T = (Bool, Visible | Hidden)",
    "type T = Job(mode: Visible | Hidden) | Empty",
    "type T = { mode: | Hidden }",
    "message Note { mode: Visible | Hidden } process P as p { on Note { } }",
    "define f(mode: Visible | Hidden) = True",
    "define f: Visible | Hidden = Hidden",
    "param mode: Visible | Hidden = Hidden",
    "action a { let mode: Visible | Hidden = Hidden }",
    "object O { state v: Bool = True op read(): Visible | Hidden { return Hidden } }",
  ])("gets a hint to declare a named type: %s", (declaration) => {
    const text = `model M\n${declaration}`;
    const { diagnostics } = parse({ path: "m.spec", text });
    expect(diagnostics.map(({ message }) => message)).toEqual(["an inline variant is not allowed here"]);
    const { span, hint } = diagnostics[0]!;
    const named = `type Name = ${spanText(span!)}`;
    expect(hint).toBe(`declare \`${named}\`, and write \`Name\` here`);
    expect(errorsOf(`${applyEdits(text, [{ span: span!, text: "Name" }])}\n${named}`)).toEqual([]);
  });
});
