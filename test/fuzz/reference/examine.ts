/** Twins as one of the ways in which `npm run soundness` looks for mistakes. */
import { compareTwin, type Way } from "./compare.ts";
import { mazeOf } from "./maze.ts";
import { shrinkTwin } from "./shrink.ts";
import { type TwinModel, textOf, twinOf } from "./twin-model.ts";

/** Small twins are many; some have more states, so that tables grow and levels are long. */
const statesOf = ({ twin }: TwinModel, run: number): number =>
  twin.hand.world.wide ? 15_000 : run % 25 === 24 ? 3000 : 250;

/** Nearly all are asked in the usual way, and many in a second one. */
export function waysOf(run: number): readonly Way[] {
  const second: readonly (Way | undefined)[] = [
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

/** What is the same of two differences that have the same cause, as far as one can see. */
const causeOf = (line: string): string => line.replace(/\d+/g, "#");

export const lookAtTwin = (seed: number, run: number, print = false) => lookAt(twinOf(seed, run), run, print);
export const lookAtMaze = (seed: number, run: number, print = false) => lookAt(mazeOf(seed, run), run, print);

async function lookAt(model: TwinModel, run: number, print: boolean) {
  const compare = () => compareTwin(model, statesOf(model, run), waysOf(run));
  if (print) console.log(textOf(model));
  const { differences } = await compare();
  if (differences.length === 0) return undefined;
  const wrong = new Set(differences.map(causeOf));
  return {
    differences,
    shrunk: async (seconds: number) => {
      const keeps = async () => (await compare()).differences.some((line) => wrong.has(causeOf(line)));
      await shrinkTwin(model, keeps, seconds, () => performance.now());
      return textOf(model);
    },
  };
}
