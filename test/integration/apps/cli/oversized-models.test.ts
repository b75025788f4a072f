/** Tests models that are very deep, very wide or exponentially large: each gets a verdict or a located refusal. */
import { describe, expect, it } from "vitest";
import { check, load } from "../../../../src/library.ts";
import { createSession } from "../../../e2e/docs/session.ts";

const lines = (length: number, line: (at: number) => string): string =>
  Array.from({ length }, (_, at) => `${line(at)}\n`).join("");
const head = "model M\nstate x: 0..3 = 0\naction step { x := (x + 1) mod 4 }\n";

/** Each link uses the one before it: `$0` stands for that one's number, and `$1` for its own. */
const chain = (length: number, first: string, link: string): string =>
  `${head}${first}\n${lines(length, (at) => link.replaceAll("$0", `${at}`).replaceAll("$1", `${at + 1}`))}`;

function run(text: string, ...args: readonly string[]) {
  const session = createSession(200);
  session.files.set("m.spec", text);
  return session.run([...args, "m.spec"]);
}

const defines = chain(3000, "define d0 = x", `define d$1 = d$0${" + 1".repeat(8)}`);
/** Lowering takes this chain in short pieces, so only the later passes overflow. */
const inPieces = `${defines}invariant I: (x < 4 or ${Array.from({ length: 151 }, (_, at) => `d${20 * at}`).join(" + ")} >= 0) and d3000 >= 0`;

describe("a chain that overflows the stack", { tags: "slow" }, () => {
  it.each([
    ["d3000", `${defines}invariant I: d3000 >= 0`],
    ["d3000", inPieces],
    ["p3000", `${chain(3000, "procedure p0() { x := 0 }", "procedure p$1() { p$0() }")}action a { p3000() }`],
    ["T9000", `${chain(9000, "type T0 = Bool", "type T$1 = { a: T$0 }")}state y: Option<T9000> = None`],
  ])("is refused at %s", async (name, model) => {
    const { code, text } = await run(model);
    expect(text).toMatch(new RegExp(`^m.spec:\\d+:\\d+ error\\[too-deep\\] \`${name}\`.* limit of the call stack`));
    expect(code).toBe(150);
  });

  it.each(["prove", "--engine=interpreter", "--json"])("is refused by `%s`", async (argument) => {
    expect(await run(inPieces, argument)).toMatchObject({
      code: 150,
      text: expect.stringContaining("limit of the call stack"),
    });
  });

  it("is refused by the library", async () => {
    const refusal = { diagnostics: [{ rule: "too-deep", message: expect.stringContaining("`d3000`") }] };
    await expect(check({ file: "m.spec", text: inPieces })).rejects.toMatchObject(refusal);
    const text = inPieces.replace("invariant I:", "action a when").concat(" { }");
    const walk = async () => {
      const model = await load({ file: "m.spec", text });
      return model.steps(model.start()[0]!);
    };
    await expect(walk()).rejects.toMatchObject(refusal);
  });

  it("of files is refused at the model", async () => {
    const session = createSession(200);
    for (let at = 0; at < 12_000; at++) session.files.set(`t${at + 1}.spec`, `use "t${at}"\ntheory T${at + 1}\n`);
    session.files.set("t0.spec", "theory T0\n").set("m.spec", `use "t12000"\n${head}`);
    expect((await session.run(["m.spec"])).text).toMatch(/^m.spec:2:7 error\[too-deep\] `M`/);
  });
});

describe("declarations that each use the one before twice", () => {
  const ofDefines = (length: number) => chain(length, "define d0 = x", "define d$1 = (d$0 + d$0) mod 4");
  const ofTypes = (length: number) => chain(length, "type T0 = Bool", "type T$1 = (T$0, T$0)");

  it.each([
    ["`d40`", `${ofDefines(40)}invariant I: d40 >= 0`],
    ["`T40`", `${ofTypes(40)}state y: Option<T40> = None`],
    ["`p40`", `${chain(40, "procedure p0() { x := 0 }", "procedure p$1() { p$0(); p$0() }")}action a { p40() }`],
    ["the type of this value", `${chain(40, "action a {\nlet a0 = x", "let a$1 = (a$0, a$0)")}}`],
  ])("are refused where %s is used", async (subject, model) => {
    const { code, text } = await run(model);
    expect(text).toContain(`error[expanded-size] ${subject} expands to more than the limit of 250,000,000 parts`);
    expect(code).toBe(150);
  });

  it.each([
    ["unused definitions", ofDefines(40)],
    ["unused types", ofTypes(40)],
    ["a size", `${chain(40, "define d0 = 1", "define d$1 = (d$0 + d$0) mod 3")}state y: 0..d40 = 0`],
  ])("are checked as %s", async (_, model) => {
    expect((await run(`${model}\ninvariant I: x < 3`)).code).toBe(12);
  });

  it("are abridged in a message", async () => {
    const { text } = await run(`${ofTypes(26)}state y: T26 = 0`);
    expect(text).toContain("(…, …)");
  });
});

describe("a wide model", { tags: "slow" }, () => {
  const cases = `${head}type E = ${lines(10_000, (at) => `${at > 0 ? "| " : ""}C${at}`).replaceAll("\n", " ")}\nstate y: E = C9999\n`;

  it("selects the last of 10,000 arms", async () => {
    const model = `${cases}invariant I: 9999 = match y {\n${lines(10_000, (at) => `C${at}: ${at},`)}}`;
    expect((await run(model)).code).toBe(0);
  });

  it("computes the same in both engines with more intermediate values than a function has locals", async () => {
    const steps = lines(1500, (at) => `if n mod 7 = ${at % 7} { n := (n + ${7 * at}) mod 35 }`);
    const text = `model M\nstate n: 0..34 = 0\naction mix(k in 0..2) {\nn := (n + k) mod 35\n${steps}}`;
    const [compiled, interpreted] = await Promise.all(
      ["compiled", "interpreter"].map(
        async (engine) => JSON.parse((await run(text, "--json", "--engine", engine)).output).results[0],
      ),
    );
    expect(compiled.states).toBeGreaterThan(2);
    expect(compiled).toMatchObject({ states: interpreted.states, transitions: interpreted.transitions });
  });
});
