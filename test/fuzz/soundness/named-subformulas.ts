/**
 * Generates a temporal or step formula twice: written out, and with names for random subformulas. The named form must get
 * the verdict of the other. Only if a name freezes a value may it be refused instead, or differ with a warning.
 */
import { NothingCompared } from "../../comparisons.ts";
import { createSession } from "../../e2e/docs/session.ts";
import { type Dice, rolled } from "./dice.ts";
import type { Finding } from "./examinations.ts";

/** A formula or a number. Each `_` of `form` stands for the next of `parts`. The process `p` is free in it. */
interface Term {
  readonly type: "Bool" | "Int";
  readonly form: string;
  readonly parts: readonly Term[];
}

const bool = (form: string, ...parts: Term[]): Term => ({ type: "Bool", form, parts });
const int = (form: string, ...parts: Term[]): Term => ({ type: "Int", form, parts });

function textOf({ form, parts }: Term): string {
  const texts = parts.map(textOf);
  return form.replace(/_/g, () => `(${texts.shift()})`);
}

const temporalWords = /always|eventually|leadsto|until|canReach/;
const changesState = ({ form }: Term): boolean => temporalWords.test(form) || form.startsWith("old");

function formula(dice: Dice, mode: "state" | "step" | "temporal", depth: number): Term {
  const inner = () => formula(dice, mode, depth - 1);
  const plain = () => formula(dice, "state", dice.between(0, 1));
  if (depth === 0) {
    const number = int(dice.one(["x", "p.level", "len({ q for q in Node where q.lit })"]));
    if (mode === "step") return bool(`_ ${dice.one([">=", "=", "<="])} _`, number, int("old_", number));
    return dice.chance(30) ? bool("p.lit") : bool(`_ ${dice.one(["=", "<=", ">"])} ${dice.between(0, 1)}`, number);
  }
  return dice.made(
    [
      [1, () => bool("not _", inner())],
      [4, () => bool(`_ ${dice.one(["and", "or", "=>", "<=>"])} _`, inner(), inner())],
      [mode === "step" ? 4 : 0, () => bool("_ => _", bool("old_", plain()), inner())],
      [mode === "temporal" ? 6 : 0, () => bool(dice.one(["always _", "eventually _"]), inner())],
      [mode === "temporal" ? 3 : 0, () => bool(dice.one(["_ leadsto _", "_ until _"]), inner(), inner())],
      [mode === "temporal" ? 1 : 0, () => bool("canReach_", plain())],
    ],
    inner,
  );
}

/** The proper subterms of `term`, and whether each is inside `old` or a temporal operator. */
const subtermsOf = (term: Term, isInOtherState = false): readonly { part: Term; isInOtherState: boolean }[] =>
  term.parts.flatMap((part) => {
    const inside = isInOtherState || changesState(term);
    return [{ part, isInOtherState: inside }, ...subtermsOf(part, inside)];
  });

const replaced = (term: Term, part: Term, name: string): Term =>
  term === part
    ? { ...term, form: name, parts: [] }
    : { ...term, parts: term.parts.map((one) => replaced(one, part, name)) };

/** Names subformulas, and collects the defines that this needs. */
class Namer {
  readonly defines = { theory: [] as string[], model: [] as string[], process: [] as string[] };
  /** Whether some `let` or number argument may be used in another state. */
  mayFreeze = false;
  readonly #dice: Dice;
  readonly #namesValues: boolean;
  #count = 0;

  constructor(dice: Dice) {
    this.#dice = dice;
    this.#namesValues = dice.chance(35);
  }

  /** `scope` has the type of each name in scope, except `p`. */
  named(term: Term, scope: Readonly<Record<string, Term["type"]>>): string {
    const dice = this.#dice;
    const candidates = subtermsOf(term).filter(({ part }) => this.#namesValues || part.type === "Bool");
    if (candidates.length === 0 || dice.chance(45)) {
      const parts = term.parts.map((part) => bool(this.named(part, scope)));
      return textOf({ ...term, parts });
    }
    const { part } = dice.one(candidates);
    // A name that starts with `t` stands for a temporal formula, which `let` cannot bind.
    const isTemporal = temporalWords.test(textOf(part)) || /\bt\d/.test(textOf(part));
    const name = `${isTemporal ? "t" : "v"}${this.#count++}`;
    const inner = { ...scope, [name]: part.type };
    const [value, body] = [this.named(part, scope), this.named(replaced(term, part, name), inner)];
    const isLet = this.#namesValues && !isTemporal && dice.chance(60);
    if (isLet || part.type === "Int")
      this.mayFreeze ||= candidates.some((one) => one.part === part && one.isInOtherState);
    return isLet ? `let ${name} = (${value}) in ${body}` : this.#call(body, inner, name, value);
  }

  /** Declares a define for `body`, and returns a call that passes `value` for `name`. */
  #call(body: string, scope: Readonly<Record<string, Term["type"]>>, name: string, value: string): string {
    const names = Object.keys(scope).filter((one) => new RegExp(`\\b${one}\\b`).test(body));
    const parameters = names.map((one) => `${one}: ${scope[one]}`).join(", ");
    const given = names.map((one) => (one === name ? value : one)).join(", ");
    const define = `d${this.#count++}`;
    if (!/\b(?:p|x|Node)\b/.test(body)) {
      this.defines.theory.push(`define ${define}(${parameters}) = ${body}`);
      return `${define}(${given})`;
    }
    if (this.#dice.chance(40)) {
      this.defines.process.push(`define ${define}(${parameters}) = ${body.replace(/\bp\b/g, "self")}`);
      return `p.${define}(${given})`;
    }
    this.defines.model.push(`define ${define}(p: Node, ${parameters}) = ${body}`);
    return `${define}(p, ${given})`;
  }
}

function pairOf(dice: Dice): { readonly inlined: string; readonly named: string; readonly mayFreeze: boolean } {
  const isStep = dice.chance(35);
  const term = formula(dice, isStep ? "step" : "temporal", dice.between(1, 3));
  const next = (name: string) => dice.one([`(${name} + 1) mod 3`, `min(${name} + 1, 2)`]);
  const [counts, rises, lights] = [next("x"), next("level"), dice.one(["True", "not lit", "x = 1"])];
  const fairness = dice.some(["fair weak advance", "fair weak Node"], 70);
  // `initially` says that the parts outside all temporal operators are meant as they are.
  const head = `${isStep ? "step invariant P: (" : "property P: initially("}${dice.one(["forall", "exists"])} p in Node:`;
  const namer = new Namer(dice);
  const modelWith = (property: string) =>
    [
      ["theory Library", ...namer.defines.theory, "model Names", ...namer.defines.model],
      ["state x: 0..2 = 0", `action advance { x := ${counts} }`, "terminal when True"],
      ["process Node as n[1..2] {", "durable level: 0..2 = 0", "durable lit: Bool = False"],
      [`action rise { level := ${rises}; lit := ${lights} }`, ...namer.defines.process, "}"],
      [...fairness, `${head} (${property}))`],
    ]
      .flat()
      .join("\n");
  return { inlined: modelWith(textOf(term)), named: modelWith(namer.named(term, {})), mayFreeze: namer.mayFreeze };
}

export async function fuzzNames(seed: number, run: number, print = false): Promise<Finding | undefined> {
  const { inlined, named, mayFreeze } = rolled(pairOf, seed, run);
  if (print) console.log(`${inlined}\n\n${named}`);
  if (inlined === named) throw new NothingCompared("no subformula was named");
  const check = async (text: string) => {
    const session = createSession(200);
    session.files.set("names.spec", text);
    const result = await session.run(["names.spec", ...(run % 3 === 0 ? ["--engine", "interpreter"] : [])]);
    // A random formula often holds vacuously.
    return result.code === 15 ? { ...result, code: 0 } : result;
  };
  const [expected, found] = [await check(inlined), await check(named)];
  if (found.code === expected.code && [0, 12, 13].includes(found.code)) return undefined;
  if (mayFreeze && found.text.includes("[frozen-name]")) return undefined;
  // A temporal define is expanded for each value of a number that is not constant, and `Int` has too many.
  if (/error\[temporal-size\] `v\d+` has too many values\n/.test(found.text))
    throw new NothingCompared("a number was passed to a temporal define");
  return {
    differences: [`exit code ${expected.code} when written out, but ${found.code} with names: ${found.text}`],
    shrunk: async () => named,
  };
}
