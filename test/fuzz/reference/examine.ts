/** The `twins` and `mazes` examinations of `npm run soundness`, which compare the checker with reference models. */
import { compareTwin, type Mode } from "./compare.ts";
import { mazeOf } from "./maze.ts";
import { shrinkTwin } from "./shrink.ts";
import { type TwinModel, textOf, twinOf } from "./twin-model.ts";

/** The state limit. Most runs are small; a few are larger, so that tables grow and search levels get long. */
const statesOf = ({ twin }: TwinModel, run: number): number =>
  twin.gen.world.wide ? 15_000 : run % 25 === 24 ? 3000 : 250;

/** The checker configurations for a run: always the default, and usually a second one. */
export function modesOf(run: number): readonly Mode[] {
  const second: readonly (Mode | undefined)[] = [
    "symmetry",
    "first",
    undefined,
    "interpreted",
    "symmetry",
    "exact",
    "few states",
    "few levels",
  ];
  const other = second[run % second.length];
  return other ? ["compiled", other] : ["compiled"];
}

/** Removes the numbers from a difference, so that differences with the same cause are likely to be equal. */
const causeOf = (line: string): string => line.replace(/\d+/g, "#");

export const fuzzTwin = (seed: number, run: number, print = false) => fuzzModel(twinOf(seed, run), run, print);
export const fuzzMaze = (seed: number, run: number, print = false) => fuzzModel(mazeOf(seed, run), run, print);

async function fuzzModel(model: TwinModel, run: number, print: boolean) {
  const compare = () => compareTwin(model, statesOf(model, run), modesOf(run));
  if (print) console.log(textOf(model));
  const differences = await compare();
  if (differences.length === 0) return undefined;
  const wrong = new Set(differences.map(causeOf));
  return {
    differences,
    shrunk: async (seconds: number) => {
      const keeps = async () => (await compare()).some((line) => wrong.has(causeOf(line)));
      await shrinkTwin(model, keeps, seconds, () => performance.now());
      return textOf(model);
    },
  };
}
