/** The options of `explore` and of its stores. */
import { tagOf } from "../support/index.ts";
import { group } from "./option.ts";
import * as shared from "./shared-options.ts";
import * as types from "./value-types.ts";

const budgets: types.ValueType = {
  ...types.record("`crash=N`, `fail=N`, `late=N`, `outage=N` or `pause=N`"),
  parse(text, before: object = {}) {
    const [, fault, budget] = /^\s*(crash|fail|late|outage|pause)(?:\.total)?\s*=\s*(\d+)\s*$/.exec(text) ?? [];
    return fault && { ...before, [fault]: Number(budget) };
  },
  isRepeatable: true,
};

const isNumbers = (value: unknown, isInRange: (item: number) => boolean): value is readonly number[] =>
  types.isListOf(value, (item) => Number.isFinite(item) && isInRange(item as number));

const isCase = (names: unknown): boolean => types.texts.isValid(names) && [1, 2].includes((names as string[]).length);

const stalls = types.valueType("a list of milliseconds, such as `[1000]`", (value) => isNumbers(value, (ms) => ms > 0));
const random = types.valueType(
  "a list of numbers from 0 to below 1, such as `[0, 0.999]`",
  (value) => isNumbers(value, (item) => item >= 0 && item < 1) && value.length > 0,
);
const seed = types.integer(0);
const seeds = types.valueType(
  "a number of runs, or a list of seeds of 0 or more",
  (value) => types.count.isValid(value) || (isNumbers(value, seed.isValid) && value.length > 0),
);
const delayCount = types.integer(0);
const delays: types.ValueType = {
  ...delayCount,
  expected: `${delayCount.expected}, or "all"`,
  isValid: (value) => value === "all" || delayCount.isValid(value),
  parse: (text, before) => (text === "all" ? text : delayCount.parse!(text, before)),
};
const time = types.valueType(
  'a Date, milliseconds since 1970, or a text such as "2030-01-01T00:00Z"',
  (value) => ["Number", "String", "Date"].includes(tagOf(value)) && Number.isFinite(new Date(value as Date).getTime()),
);
const model = types.valueType("the path of a model", (value) =>
  types.path.isValid(types.isOptionsObject(value) ? value.file : value),
);
const savedFailure = types.valueType(
  "the `replay` property of an error, or the path of a saved trace",
  (value) => types.path.isValid(value) || types.isOptionsObject(value),
);

const isWarningName = (name: unknown): boolean =>
  typeof name === "string" &&
  /^(?:errors of|top-level requests to|never-exercised) .|^one sequence of (?:Math\.random|crypto\.randomInt)$/.test(
    name,
  );
const acceptances = types.valueType(
  'a list of pairs of operations, such as `[["like", "like"]]`, and of the names that warnings print',
  (value) => types.isListOf(value, (item) => isCase(item) || isWarningName(item)),
);
const operationCase: types.ValueType = {
  ...types.valueType('the names of one or two operations, such as `["order", "cancel"]`', isCase),
  expectedText: "the names of one or two operations, such as `order,cancel`",
  parse: (text) => text.split(","),
};

/** The options of `postgres` and `redis`. */
const server = {
  setup: {
    library: types.valueType("text or a function", (value) => typeof value === "string" || typeof value === "function"),
  },
  allow: { library: { ...types.texts, expected: 'a list such as `["localhost:9000"]`' } },
  bin: { library: types.text },
  exact: { library: types.boolean },
  now: { library: time },
};

export const redis = { ...server, scans: { library: types.oneOf("pages", "whole") } };

export const postgres = {
  ...server,
  overlap: { library: types.oneOf("commits", "rows", "none") },
  collation: { library: types.text },
};

export const explore = {
  stores: { library: types.record("an object such as `{ db: new Map() }`") },
  nodes: { library: types.record("an object of functions, such as `{ app: ({ db }) => run(db) }`") },
  operations: {
    library: types.record('an object of functions, such as `{ order: () => fetch("http://shop/orders") }`'),
  },
  prepare: { library: types.callback },
  finalRead: { library: types.callback },
  idempotent: { library: { ...types.texts, expected: 'a list of operations, such as `["pay"]`' } },
  bodies: { library: types.boolean },
  ignore: { library: { ...types.texts, expected: 'a list of paths, such as `["db.users.last_seen"]`' } },
  caches: { library: { ...types.texts, expected: 'a list of paths, such as `["kv.price:*"]`' } },
  accept: { library: acceptances },
  faults: { library: types.record("an object such as `{ crash: 1, fail: 1, late: 1 }`") },
  always: { library: types.callback },
  atEnd: { library: types.callback },
  atUntil: { library: types.callback },
  stalls: { library: stalls },
  refusals: { library: types.integer(0) },
  until: { library: types.number("a number of milliseconds, 0 or more", (ms) => ms >= 0) },
  faultsUntil: { library: types.number("a number of milliseconds, 0 or more", (ms) => ms >= 0) },
  maxPause: { library: types.number("a number of milliseconds above 0", (ms) => ms > 0 && Number.isFinite(ms)) },
  ordered: { library: types.boolean },
  random: { library: random },
  shows: { library: types.record("an object with a function for each node") },
  mergeIdle: { library: types.boolean },
  reduce: { library: types.boolean },
  now: { library: time },
  env: { library: types.record('an object such as `{ REGION: "eu" }`') },
  standIns: { library: types.record('an object such as `{ nodemailer: "noop" }`') },
  share: { library: { ...types.texts, expected: 'a list of package names, such as `["effect"]`' } },
  model: { library: model },
  as: { library: types.callback },
  sequences: { library: types.sequences },
  config: { library: types.text },
  set: { library: shared.settings },
  grow: shared.grow,
  ...group("What to check", {
    only: {
      flag: "--only <export>",
      type: types.names,
      help: "explore only this export (default: every export that has `nodes` or `operations`)",
      again: true,
    },
    case: {
      flag: "--case <a,b>",
      type: operationCase,
      library: operationCase,
      help: "explore only this pair of `operations`; a single name selects its retry",
      again: true,
    },
    fault: {
      flag: "-f, --fault <fault=n>",
      type: budgets,
      help: "override the budget of `crash`, `fail`, `late`, `outage` or `pause`",
      again: true,
    },
    delays: {
      flag: "--delays <n>",
      type: delays,
      library: delays,
      help: "run only the schedules with at most this many delays (default: all, or 1 with `operations`)",
      again: true,
    },
    strict: { ...shared.strict, again: true },
  }),
  maxStates: { ...shared.maxStates, again: true },
  maxDepth: { ...shared.maxDepth, help: "do not follow runs beyond this many steps", again: true },
  maxTime: { ...shared.maxTime, help: "time limit in seconds, for all exports together", again: true },
  maxMemory: shared.maxMemory,
  ...group("Search", { workers: shared.processes("the pairs of `operations`") }),
  ...group("Random runs", {
    seeds: {
      flag: "--seeds <n>",
      type: types.count,
      library: seeds,
      help: "make this many random runs instead of an exhaustive search",
      again: true,
    },
    seed: {
      flag: "--seed <n>",
      type: seed,
      help: "seed of the first random run; without --seeds, only this seed is run",
      again: true,
    },
  }),
  ...group("Counterexamples", {
    traceOut: {
      flag: "--trace-out <file>",
      writes: "failure",
      library: types.path,
      help: "save the first failure as JSON, for --replay",
    },
    replay: {
      flag: "--replay <file>",
      reads: true,
      library: savedFailure,
      help: "run only a saved failure; it fails until the code is fixed",
      again: true,
    },
  }),
  ...shared.pictures,
  html: { ...shared.pictures.html, library: types.path },
  ...shared.reports,
  verbose: shared.verbose,
  coverage: shared.coverage("branches of the code that no schedule took"),
  signal: { library: types.signal },
  name: { library: types.text },
};
