/** Wraps the actions and changes of a run of code, which are too long to fit in a line and too important to cut off. */
import { displayWidth, wrap } from "../../../../output/report/index.ts";
import type { RunData } from "../../../../output/view/run/index.ts";
import { sum } from "./lists.ts";

export interface Column {
  readonly name: string;
  /** The lines of each step. */
  readonly cells: readonly (readonly string[])[];
  readonly characters: number;
}

/** The parts of the width that the actions may get. */
const actionShares = [0.7, 0.6, 0.5, 0.4];

/** `texts` has the paragraphs of each step. */
export function wrappedColumn(name: string, texts: readonly (readonly string[])[], maxCharacters: number): Column {
  const cells = texts.map((paragraphs) => paragraphs.flatMap((text) => wrap(text, maxCharacters, "  ")));
  return {
    name,
    cells,
    characters: cells.flat().reduce((most, line) => Math.max(most, displayWidth(line)), name.length),
  };
}

/** Divides `characters` between the two columns, so that the steps take the fewest lines. */
export function proseColumns({ steps }: RunData, characters: number): readonly Column[] {
  const [actions, changes] = [steps.map(({ action }) => [action]), steps.map(({ changes }) => changes)];
  const candidates = actionShares.map((share) => {
    const narrowAction = wrappedColumn("action", actions, Math.floor(characters * share));
    const changed = wrappedColumn("what changed", changes, characters - narrowAction.characters);
    const action = wrappedColumn("action", actions, characters - changed.characters);
    const lines = sum(action.cells.map(({ length }, step) => Math.max(length, changed.cells[step]!.length)));
    return { columns: [action, changed], lines };
  });
  return candidates.reduce((best, other) => (other.lines < best.lines ? other : best)).columns;
}
