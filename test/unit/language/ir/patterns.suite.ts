/** Compares random `match` patterns with a direct evaluation. */
import { expect, it } from "vitest";
import { compareGenerated, NothingCompared } from "../../../comparisons.ts";
import { type Dice, rolled } from "../../../fuzz/soundness/dice.ts";
import type { Sample } from "../../../sample.ts";
import { compare } from "../../checker/engine/differential.ts";
import { verdict } from "../../checker/interpreter/spec.ts";
import { diagnose, modelOf } from "./program.ts";

type Term = readonly [name: string, ...parts: Term[]];

const modes: Term[] = [["Read"], ["Write"], ["Scan"]];
const options = (items: readonly Term[]): Term[] => [["None"], ...items.map((item): Term => ["Some", item])];
const values = options([["Out"], ...modes.flatMap((mode) => options(modes).map((next): Term => ["In", mode, next]))]);
export const types = "model M type Mode = Read | Write | Scan type Turn = Out | In(mode: Mode, next: Option<Mode>)";

const text = ([name, ...parts]: Term): string => (parts.length > 0 ? `${name}(${parts.map(text).join(", ")})` : name);
const fits = ([name, ...parts]: Term, [found, ...inner]: Term): boolean =>
  !/^[A-Z]/.test(name) || (name === found && parts.every((part, at) => fits(part, inner[at]!)));

/**
 * Replaces some parts of a value with variables. Read as an expression, the pattern rebuilds the value that it matched.
 */
const withVariables = (dice: Dice, [name, ...parts]: Term, path: string): Term => [
  name,
  ...parts.map((part, at): Term => (dice.chance(25) ? [`${path}${at}`] : withVariables(dice, part, `${path}${at}`))),
];

const somePatterns = (dice: Dice): readonly Term[] => [
  ...Array.from({ length: dice.between(1, 4) }, (_none, at) => withVariables(dice, dice.one(values), `v${at}`)),
  ...dice.one<Term[]>([[["_"]], [["None"], ["Some", ["rest"]]], [["None"]]]),
];

export function patternTests(sample: Sample): void {
  it("the first matching pattern wins", async () => {
    await compareGenerated(sample.isExtended ? 120 : 4, async (run) => {
      const patterns = rolled(somePatterns, sample.seed(1), run);
      const firsts = values.map((value) => patterns.findIndex((pattern) => fits(pattern, value)));
      const arms = patterns.map(text).map((one, at) => [one, `(${at}, ${one === "_" ? "old(x)" : one})`]);
      const model = `${types}
      state x: Option<Turn> in {${values.map(text)}}
      define meant = ({ ${values.map((value, at) => `[${text(value)}]: ${firsts[at]}`)} }[x], x)
      action look {
        assert match x { ${arms.map((arm) => arm.join(": "))} } = meant, "expression"
        match x { ${arms.map(([one, result]) => `${one} { x := None assert ${result} = old(meant), "statement" }`).join(" ")} }
      }`;
      const unreachable = patterns.filter((_one, at) => !firsts.includes(at)).map(() => "unreachable");
      const expectedErrors = [...(firsts.includes(-1) ? ["non-exhaustive"] : []), ...unreachable];
      expect(
        diagnose(model).map(({ message }) => message.split(" ")[0]),
        model,
      ).toEqual([...expectedErrors, ...expectedErrors]);
      if (expectedErrors.length > 0) throw new NothingCompared("the patterns are rejected, as expected");
      expect(await verdict(model), model).toBe("14 states, 28 transitions, depth 1");
      expect(compare(modelOf(model)).difference, model).toBeUndefined();
    });
  });
}
