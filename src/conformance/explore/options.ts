/** Validates the options of `explore`, which may come from untyped code. */
import { inspect, types } from "node:util";
import { closest } from "../../base/source/index.ts";
import { isObject } from "./stores/index.ts";

/** `always`, `atEnd` or `as`. */
export type WorldFunction = (world: object) => unknown;

/** Valid options, with defaults for those that the search reads. */
export interface Settings {
  readonly stores: ReadonlyMap<string, object>;
  readonly nodes: ReadonlyMap<string, (handles: never, name: string) => unknown>;
  readonly shows: ReadonlyMap<string, (result: never) => unknown>;
  readonly faults: { readonly crash: number; readonly fail: number; readonly late: number };
  readonly always?: WorldFunction;
  readonly atEnd?: WorldFunction;
  readonly as?: WorldFunction;
  readonly stalls: readonly number[];
  readonly until: number;
  readonly ordered: boolean;
  readonly mergeIdle: boolean;
  readonly strict: boolean;
  readonly reduce?: boolean;
  /** In milliseconds since 1970. */
  readonly now?: number;
  readonly env?: Readonly<Record<string, string | undefined>>;
  readonly share?: readonly string[];
  readonly random?: readonly number[];
  readonly seeds?: number | readonly number[];
  readonly maxStates?: number;
  readonly maxDepth?: number;
  readonly maxTime?: number;
  /** The limit that messages name, if the caller has already used part of it. */
  readonly statedMaxTime?: number | undefined;
  readonly maxMemory?: number;
  readonly signal?: AbortSignal;
  readonly model?: string | URL | { readonly file: string; readonly text?: string };
  readonly config?: string;
  readonly set?: { readonly [parameter: string]: number | boolean | string };
  readonly replay?: unknown;
}

type Rule = readonly [expected: string, isValid: (value: unknown) => boolean];

const isRecord = (value: unknown): value is Record<string, unknown> =>
  Object.prototype.toString.call(value) === "[object Object]";
const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0;
const isPositiveCount = (value: unknown): boolean => isCount(value) && value !== 0;
const isLimit = (value: unknown): boolean => isPositiveCount(value) || value === Number.POSITIVE_INFINITY;
const isAtLeast = (least: number) => (value: unknown) => typeof value === "number" && value >= least;
const isListOf = (value: unknown, isItem: (item: number) => boolean): value is readonly number[] =>
  Array.isArray(value) && [...value].every((item) => Number.isFinite(item) && isItem(item));
const isFile = (value: unknown): boolean =>
  (typeof value === "string" && value !== "") || Object.prototype.toString.call(value) === "[object URL]";

const timeOf = (value: unknown): number =>
  typeof value === "number" || typeof value === "string" || types.isDate(value)
    ? new Date(value).getTime()
    : Number.NaN;

const aFunction: Rule = ["a function", (value) => typeof value === "function"];
const aBoolean: Rule = ["true or false", (value) => typeof value === "boolean"];
const aString: Rule = ["a string", (value) => typeof value === "string"];
const aFile: Rule = ["a path or a file URL", isFile];
const aLimit: Rule = ["a positive integer", isLimit];

const rules: Readonly<Record<string, Rule>> = {
  stores: ["an object such as `{ db: new Map() }`", isRecord],
  nodes: ["an object of functions, such as `{ app: ({ db }) => run(db) }`", isRecord],
  faults: ["an object such as `{ crash: 1, fail: 1, late: 1 }`", isRecord],
  always: aFunction,
  atEnd: aFunction,
  stalls: ["a list of milliseconds, such as `[1000]`", (value) => isListOf(value, (ms) => ms > 0)],
  until: ["a number of milliseconds, 0 or more", isAtLeast(0)],
  ordered: aBoolean,
  random: [
    "a list of numbers from 0 to below 1, such as `[0, 0.999]`",
    (value) => isListOf(value, (item) => item >= 0 && item < 1) && value.length > 0,
  ],
  shows: ["an object with a function for each node", isRecord],
  mergeIdle: aBoolean,
  strict: aBoolean,
  reduce: aBoolean,
  now: [
    'a Date, milliseconds since 1970, or a text such as "2030-01-01T00:00Z"',
    (value) => Number.isFinite(timeOf(value)),
  ],
  env: ['an object such as `{ REGION: "eu" }`', isRecord],
  share: [
    'a list of package names, such as `["effect"]`',
    (value) => Array.isArray(value) && value.every((name) => typeof name === "string"),
  ],
  model: ["the path of a model", (value) => isFile(value) || (isRecord(value) && isFile(value.file))],
  as: aFunction,
  config: aString,
  set: ["an object such as `{ Clients: 3 }`", isRecord],
  seeds: [
    "a number of runs, or a list of seeds",
    (value) => isPositiveCount(value) || (isListOf(value, isCount) && value.length > 0),
  ],
  replay: [
    "the `replay` property of an error, or the path of a saved trace",
    (value) => isFile(value) || isRecord(value),
  ],
  maxStates: aLimit,
  maxDepth: aLimit,
  maxTime: ["a number of seconds, 0 or more", isAtLeast(0)],
  maxMemory: ["a number of bytes, at least 2 ** 20", isAtLeast(2 ** 20)],
  signal: ["an AbortSignal", (value) => typeof Object(value).throwIfAborted === "function"],
  name: aString,
  html: aFile,
  traceOut: aFile,
};

const faultNames = ["crash", "fail", "late"];

/** Names that a user might expect, and that are too far from the real ones for `closest`. */
const synonyms = new Map([
  ["same", "mergeIdle"],
  ["states", "maxStates"],
  ["depth", "maxDepth"],
  ["timeout", "maxTime"],
  ["runs", "seeds"],
  ["invariant", "always"],
  ["fifo", "ordered"],
  ["crashes", "crash"],
  ["failures", "fail"],
]);

const shown = (value: unknown): string =>
  inspect(value, { depth: 1, breakLength: Number.POSITIVE_INFINITY }).slice(0, 80);
const mismatch = (name: string, value: unknown, expected: string): string =>
  `\`${name}\` is ${shown(value)}; expected ${expected}`;

function unknownName(kind: string, name: string, names: readonly string[]): string {
  const suggestion = names.find((known) => known === synonyms.get(name)) ?? closest(name, names);
  const hint = suggestion === undefined ? `the ${kind}s are ${names.join(", ")}` : `did you mean \`${suggestion}\`?`;
  return `unknown ${kind} \`${name}\`; ${hint}`;
}

const entriesOf = (record: unknown): [string, unknown][] => Object.entries(record ?? {});
const definedEntriesOf = (record: unknown) => entriesOf(record).filter(([, value]) => value !== undefined);

function* problemsOf(options: Record<string, unknown>): Generator<string> {
  for (const [name, value] of entriesOf(options))
    if (faultNames.includes(name)) yield `\`${name}\` is a fault; write \`faults: { ${name}: 1 }\``;
    else if (!Object.hasOwn(rules, name)) yield unknownName("option", name, Object.keys(rules));
    else if (value !== undefined && !rules[name]![1](value)) yield mismatch(name, value, rules[name]![0]);
  const { stores, nodes, faults, shows, model, as, config, set, stalls } = options;
  const nodeNames = entriesOf(nodes).map(([name]) => name);
  if (nodeNames.length === 0) yield `\`nodes\` is missing or empty; expected ${rules.nodes![0]}`;
  for (const [name, store] of entriesOf(stores)) {
    if (!isObject(store))
      yield mismatch(`stores.${name}`, store, "an object with methods, or a function that creates one");
    if (nodeNames.includes(name)) yield `\`${name}\` is both a store and a node; rename one of them`;
  }
  for (const [name, main] of entriesOf(nodes))
    if (typeof main !== "function")
      yield mismatch(`nodes.${name}`, main, "a function, which is called at each start of the node");
  for (const [name, value] of [...entriesOf(stores), ...entriesOf(nodes)])
    if (typeof value === "function" && /^class\b/.test(String(value)))
      yield `\`${name}\` is a class; give a function that creates an instance, such as \`() => new ${value.name}()\``;
  for (const [name, budget] of definedEntriesOf(faults))
    if (!faultNames.includes(name)) yield unknownName("fault", name, faultNames);
    else if (!isCount(budget))
      yield mismatch(`faults.${name}`, budget, "how often it may happen in one run: 0, 1, 2, …");
  for (const [name, show] of entriesOf(shows))
    if (!nodeNames.includes(name)) yield `in \`shows\`: ${unknownName("node", name, nodeNames)}`;
    else if (typeof show !== "function") yield mismatch(`shows.${name}`, show, "a function");
  for (const [name, value] of definedEntriesOf(options.env))
    if (typeof value !== "string") yield mismatch(`env.${name}`, value, "a string, or undefined to remove it");
  if (model !== undefined && as === undefined)
    yield "`model` needs `as`, a function from the stores and nodes to the model's variables";
  for (const [name] of definedEntriesOf({ as, config, set }))
    if (model === undefined) yield `\`${name}\` needs \`model\``;
  if (Array.isArray(stalls) && stalls.length > 0 && !Object(faults).late)
    yield "`stalls` needs `faults: { late: 1 }` or more, because each stall counts as `late`";
}

export function settingsOf(options: unknown): Settings | { readonly problem: string } {
  if (!isRecord(options))
    return { problem: `the options are ${shown(options)}; expected an object such as \`{ stores, nodes, always }\`` };
  for (const problem of problemsOf(options)) return { problem };
  return {
    stalls: [],
    until: Number.POSITIVE_INFINITY,
    ordered: false,
    mergeIdle: false,
    strict: false,
    ...Object.fromEntries(definedEntriesOf(options)),
    now: options.now === undefined ? undefined : timeOf(options.now),
    stores: new Map(entriesOf(options.stores)),
    nodes: new Map(entriesOf(options.nodes)),
    shows: new Map(entriesOf(options.shows)),
    faults: { crash: 0, fail: 0, late: 0, ...Object.fromEntries(definedEntriesOf(options.faults)) },
  } as Settings;
}
