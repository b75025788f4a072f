/**
 * What is known at one point of a path through the code: which durable variables have changed and are not yet on the log,
 * where they changed, which local switches have which value, and how the path came here. Paths on which the same is known
 * are followed once, the first of them for all.
 */
import type { Node } from "ts-morph";

/** Something worth telling of a path: a function that is entered, a condition that holds or does not. */
export interface Waypoint {
  readonly node: Node;
  readonly text: string;
}

/** One cause: a variable that changed at one place, which something may hide that changed it again. */
interface Change {
  readonly name: string;
  readonly node: Node;
  /** So many steps of the path came before. */
  readonly at: number;
}

export interface PathState {
  /** Changes since the variable was last made durable, by name and place. */
  readonly changed: ReadonlyMap<string, Change>;
  /** Local variables that were set to `true` or `false`, by the place of their declaration. */
  readonly switches: ReadonlyMap<string, boolean>;
  readonly steps: readonly Waypoint[];
}

export const start: PathState = { changed: new Map(), switches: new Map(), steps: [] };

/** Paths that differ in what is known. */
export type PathStates = ReadonlyMap<string, PathState>;

export const noPaths: PathStates = new Map();

export function pathKey(path: PathState): string {
  const changed = [...path.changed.keys()].sort();
  const switches = [...path.switches].map(([name, value]) => `${name}=${value}`).sort();
  return `${changed.join(" ")}|${switches.join(" ")}`;
}

export const pathStatesOf = (paths: Iterable<PathState>): PathStates => {
  const found = new Map<string, PathState>();
  for (const path of paths) {
    const key = pathKey(path);
    if (!found.has(key)) found.set(key, path);
  }
  return found;
};

export const mergePaths = (...all: readonly PathStates[]): PathStates =>
  pathStatesOf(all.flatMap((paths) => [...paths.values()]));

export const each = (paths: PathStates, change: (path: PathState) => PathState): PathStates =>
  pathStatesOf([...paths.values()].map((path) => change(path)));

/** How a statement can end. */
export interface Ends {
  readonly normal: PathStates;
  readonly returned: PathStates;
  readonly broken: PathStates;
  readonly continued: PathStates;
}

export const ends = (normal: PathStates, more: Partial<Ends> = {}): Ends => ({
  normal,
  returned: more.returned ?? noPaths,
  broken: more.broken ?? noPaths,
  continued: more.continued ?? noPaths,
});

export const mergeEnds = (...all: readonly Ends[]): Ends => ({
  normal: mergePaths(...all.map((item) => item.normal)),
  returned: mergePaths(...all.map((item) => item.returned)),
  broken: mergePaths(...all.map((item) => item.broken)),
  continued: mergePaths(...all.map((item) => item.continued)),
});

/** Of one variable, so many changes are told apart; older ones are forgotten, or paths would be without number. */
const mostOfOne = 4;

export function withChange(path: PathState, name: string, node: Node): PathState {
  const cause = `${name}@${node.getSourceFile().getFilePath()}:${node.getPos()}`;
  const others = [...path.changed].filter(([other]) => other !== cause);
  const same = others.filter(([, change]) => change.name === name).map(([other]) => other);
  const forgotten = new Set(same.slice(0, Math.max(0, same.length + 1 - mostOfOne)));
  const changed = new Map(others.filter(([other]) => !forgotten.has(other)));
  return { ...path, changed: changed.set(cause, { name, node, at: path.steps.length }) };
}

export function withoutChanges(path: PathState, names: readonly string[] | "all"): PathState {
  if (path.changed.size === 0) return path;
  const changed = names === "all" ? [] : [...path.changed].filter(([, { name }]) => !names.includes(name));
  return { ...path, changed: new Map(changed) };
}

export const withStep = (path: PathState, node: Node, text: string): PathState => ({
  ...path,
  steps: [...path.steps, { node, text }],
});
