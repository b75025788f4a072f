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

export type Holders = readonly string[];

/** Among `Holders`, it stands for the value that is on its way to an `await`, a `.then` or a caller. */
export const currentValue = "(value)";

export interface PathState {
  /** The unpersisted changes, keyed by variable name and source location. */
  readonly changed: ReadonlyMap<string, Change>;
  /** Local variables that were set to `true` or `false`, keyed by the location of their declaration. */
  readonly flags: ReadonlyMap<string, boolean>;
  readonly steps: readonly Waypoint[];
  /** The writes of unknown type or with a stored promise that nothing has waited for, each with the holders of its result. */
  readonly unknownWrites: ReadonlyMap<CallExpression, Holders>;
}

export const initialPathState: PathState = {
  changed: new Map(),
  flags: new Map(),
  steps: [],
  unknownWrites: new Map(),
};

/** A set of paths with distinct abstract states, keyed by `pathKey`. */
export type PathStates = ReadonlyMap<string, PathState>;

export const noPaths: PathStates = new Map();

const placeOf = (node: Node): string => `${node.getSourceFile().getFilePath()}:${node.getPos()}`;

export function pathKey(path: PathState): string {
  const changed = [...path.changed]
    .map(([cause, { isBeingWritten, promise = "" }]) => (isBeingWritten ? `${cause}…${promise}` : cause))
    .sort();
  const flags = [...path.flags].map(([name, value]) => `${name}=${value}`).sort();
  const writes = [...path.unknownWrites].map(([write, holders]) => `${placeOf(write)}=${holders}`).sort();
  return `${changed.join(" ")}|${flags.join(" ")}|${writes.join(" ")}`;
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

/** Adds what `end` has written or waited for since `start`, as writes that are still in progress. */
export function withUnfinishedWrites(end: PathState, start: PathState, promise?: string): PathState {
  const written = [...start.changed].map(
    ([cause, change]) => [cause, { ...change, isBeingWritten: true, promise }] as const,
  );
  const awaited = [...start.unknownWrites].map(([write, holders]) => [write, withHolder(holders, promise)] as const);
  return {
    ...end,
    changed: new Map<string, Change>([...written, ...end.changed]),
    unknownWrites: new Map([...awaited, ...end.unknownWrites]),
  };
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

export const withWrite = (path: PathState, write: CallExpression, holders: Holders): PathState => ({
  ...path,
  unknownWrites: new Map(path.unknownWrites).set(write, holders),
});

export const withHolder = (holders: Holders, holder: string | undefined): Holders =>
  holder === undefined || holders.includes(holder) ? holders : [...holders, holder].sort();

/** Gives new holders to each unknown write that `holder` holds. If `change` returns `undefined`, the write has finished. */
export function mapHeldWrites(
  paths: PathStates,
  holder: string,
  change: (holders: Holders, write: CallExpression) => Holders | undefined,
): PathStates {
  if (![...paths.values()].some(({ unknownWrites }) => unknownWrites.size > 0)) return paths;
  return mapPaths(paths, (path) => {
    const writes = [...path.unknownWrites].flatMap(([write, holders]) => {
      const next = holders.includes(holder) ? change(holders, write) : holders;
      return next ? [[write, next] as const] : [];
    });
    return { ...path, unknownWrites: new Map(writes) };
  });
}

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
