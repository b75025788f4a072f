/**
 * The abstract state at one point on a code path: the durable variables that have changed but are not yet persisted,
 * where they changed, the values of local boolean flags, and the path taken. Paths with equal abstract states are
 * merged, keeping the first.
 */
import type { CallExpression, Node } from "ts-morph";

/** A step of a path to show in a report, such as entering a function or taking a branch. */
export interface Waypoint {
  readonly node: Node;
  readonly text: string;
  readonly kind?: "call";
}

/**
 * A change to a variable at one source location. Each is tracked separately, so that a later change does not hide it.
 */
interface Change {
  readonly name: string;
  readonly node: Node;
  /** The number of path steps before the change. */
  readonly at: number;
  /** Whether a write of it has begun that the function does not wait for. The function may then return, but not send. */
  readonly isBeingWritten?: boolean;
  /** The variable or field that holds the promise of that write. */
  readonly promise?: string | undefined;
}

export interface PathState {
  /** The unpersisted changes, keyed by variable name and source location. */
  readonly changed: ReadonlyMap<string, Change>;
  /** Local variables that were set to `true` or `false`, keyed by the location of their declaration. */
  readonly flags: ReadonlyMap<string, boolean>;
  readonly steps: readonly Waypoint[];
  /** The latest write, if its type is unknown and nothing has waited for it yet. */
  readonly unknownWrite?: CallExpression | undefined;
}

export const initialPathState: PathState = { changed: new Map(), flags: new Map(), steps: [] };

/** A set of paths with distinct abstract states, keyed by `pathKey`. */
export type PathStates = ReadonlyMap<string, PathState>;

export const noPaths: PathStates = new Map();

const placeOf = (node: Node): string => `${node.getSourceFile().getFilePath()}:${node.getPos()}`;

export function pathKey(path: PathState): string {
  const changed = [...path.changed]
    .map(([cause, { isBeingWritten, promise = "" }]) => (isBeingWritten ? `${cause}…${promise}` : cause))
    .sort();
  const flags = [...path.flags].map(([name, value]) => `${name}=${value}`).sort();
  const write = path.unknownWrite;
  return `${changed.join(" ")}|${flags.join(" ")}|${write ? placeOf(write) : ""}`;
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

export const mapPaths = (paths: PathStates, change: (path: PathState) => PathState): PathStates =>
  pathStatesOf([...paths.values()].map((path) => change(path)));

/** The paths that leave a statement, by kind of exit. */
export interface Exits {
  readonly normal: PathStates;
  readonly returned: PathStates;
  readonly broken: PathStates;
  readonly continued: PathStates;
}

export const exits = (normal: PathStates, more: Partial<Exits> = {}): Exits => ({
  normal,
  returned: more.returned ?? noPaths,
  broken: more.broken ?? noPaths,
  continued: more.continued ?? noPaths,
});

export const mergeExits = (...all: readonly Exits[]): Exits => ({
  normal: mergePaths(...all.map((item) => item.normal)),
  returned: mergePaths(...all.map((item) => item.returned)),
  broken: mergePaths(...all.map((item) => item.broken)),
  continued: mergePaths(...all.map((item) => item.continued)),
});

/** The maximum number of changes tracked per variable. Older ones are dropped to bound the number of paths. */
const maxChangesPerVariable = 4;

export function withChange(path: PathState, name: string, node: Node): PathState {
  const cause = `${name}@${placeOf(node)}`;
  const others = [...path.changed].filter(([other]) => other !== cause);
  const same = others.filter(([, change]) => change.name === name).map(([other]) => other);
  const forgotten = new Set(same.slice(0, Math.max(0, same.length + 1 - maxChangesPerVariable)));
  const changed = new Map(others.filter(([other]) => !forgotten.has(other)));
  return { ...path, changed: changed.set(cause, { name, node, at: path.steps.length }) };
}

/** Adds the changes of `start` that `end` has written, as changes whose write is still in progress. */
export function withUnfinishedWrites(end: PathState, start: PathState, promise?: string): PathState {
  const written = [...start.changed].map(
    ([cause, change]) => [cause, { ...change, isBeingWritten: true, promise }] as const,
  );
  return { ...end, changed: new Map<string, Change>([...written, ...end.changed]) };
}

/** Removes the changes whose write is complete once the promise in `stored` has settled. */
export function withFinishedWrites(paths: PathStates, stored: Node): PathStates {
  const isFinished = ({ promise }: Change) => promise !== undefined && promise === stored.getText();
  if (![...paths.values()].some(({ changed }) => [...changed.values()].some(isFinished))) return paths;
  return mapPaths(paths, (path) => ({
    ...path,
    changed: new Map([...path.changed].filter(([, one]) => !isFinished(one))),
  }));
}

export const withUnknownWrite = (paths: PathStates, unknownWrite: CallExpression | undefined): PathStates =>
  mapPaths(paths, (path) => ({ ...path, unknownWrite }));

export function withoutChanges(
  path: PathState,
  names: readonly string[] | "all",
  stays?: (node: Node, name: string) => boolean,
): PathState {
  if (path.changed.size === 0) return path;
  const changed =
    names === "all"
      ? []
      : [...path.changed].filter(([, { name, node }]) => !names.includes(name) || stays?.(node, name));
  return { ...path, changed: new Map(changed) };
}

export const withStep = (path: PathState, node: Node, text: string, kind?: Waypoint["kind"]): PathState => ({
  ...path,
  steps: [...path.steps, { node, text, kind }],
});
