/** The settings of `explore`. The option table validates each option; this file validates their parts and combinations. */

import {
  isOptionsObject,
  mismatch,
  type OptionName,
  type OptionSyntax,
  optionNamer,
  optionTable,
  unknownName,
  validateOptions,
  valueText,
} from "../../base/options/index.ts";
import { factsOf } from "../../instrumentation/javascript/index.ts";
import type { ExploreBounds, Remark } from "../outcome/outcome.ts";
import { asNote, asWarning } from "../outcome/remarks.ts";
import { isObject } from "../stores/index.ts";
import type { Staging } from "./staging.ts";

/** The faults. Each has a column of a row that counts it. */
export const faultNames = ["crash", "fail", "late", "outage", "pause"] as const;

export const conditionNames = ["always", "atEnd", "atUntil"] as const;
export type ConditionName = (typeof conditionNames)[number];

/** A condition, or `as`. */
export type WorldFunction = (world: object) => unknown;

/** Valid options, with defaults for those that the search reads. */
export interface Settings {
  readonly stores: ReadonlyMap<string, object>;
  readonly nodes: ReadonlyMap<string, (handles: never, name: string) => unknown>;
  readonly shows: ReadonlyMap<string, (result: never) => unknown>;
  readonly standIns: ReadonlyMap<string, string | object>;
  readonly faults: ExploreBounds["faults"];
  /** Whether `faults` has `late`, even if that is 0. */
  readonly declaresLate: boolean;
  readonly refusals: number;
  readonly always?: WorldFunction;
  readonly atEnd?: WorldFunction;
  readonly atUntil?: WorldFunction;
  readonly as?: WorldFunction;
  readonly sequences?: readonly (readonly string[])[];
  readonly stalls: readonly number[];
  readonly until: number;
  /** The length of the longest pause, in milliseconds. */
  readonly maxPause: number;
  readonly faultsUntil: number;
  readonly ordered: boolean;
  readonly mergeIdle: boolean;
  /** The pairs of `operations` that are not compared, and the names of the warnings that are accepted. */
  readonly accept: readonly (readonly string[] | string)[];
  readonly reduce?: boolean;
  /** In milliseconds since 1970. */
  readonly now?: number;
  readonly env?: Readonly<Record<string, string | undefined>>;
  readonly share?: readonly string[];
  readonly random?: readonly number[];
  /** The bound of a delay-bounded search. Undefined for every other kind. */
  readonly delays?: number;
  readonly seeds?: number | readonly number[];
  readonly maxStates?: number;
  readonly maxDepth?: number;
  readonly maxTime?: number;
  readonly maxMemory?: number;
  readonly signal?: AbortSignal;
  readonly model?: string | URL | { readonly file: string; readonly text?: string };
  readonly config?: string;
  readonly grow?: readonly string[];
  readonly set?: { readonly [parameter: string]: number | boolean | string };
  readonly replay?: unknown;
  /** The folder `operations` reads the options that go with it. */
  readonly operations?: object;
  /** Set for a system that was derived from `operations`. */
  readonly staging?: Staging;
  /** Names an option for advice, as the user would write it. */
  readonly option: (name: OptionName<"explore">) => string;
}

/** A warning that an entry of `accept` with this `name` turns into a note. */
export const acceptable = (name: string, message: string, { accept }: Settings): Remark =>
  accept.includes(name) ? asNote(message) : asWarning(message, "accept", [...accept, name]);

const operationOptions = ["prepare", "finalRead", "idempotent", "bodies", "ignore", "caches", "case"];

const entriesOf = (record: unknown): [string, unknown][] => Object.entries(record ?? {});
const definedEntriesOf = (record: unknown) => entriesOf(record).filter(([, value]) => value !== undefined);

function* problemsOf(options: Record<string, unknown>): Generator<string> {
  const { stores, nodes, faults, shows, model, as, config, set, stalls } = options;
  const nodeNames = entriesOf(nodes).map(([name]) => name);
  for (const name of operationOptions)
    if (options[name] !== undefined && !options.operations) yield `\`${name}\` needs \`operations\``;
  if (!options.operations && (options.accept as unknown[] | undefined)?.some(Array.isArray))
    yield "`accept` needs `operations`, unless it lists only warnings";
  if (nodeNames.length === 0 && !options.operations)
    yield `\`nodes\` is missing or empty; expected ${optionTable.explore.nodes.library.expected}`;
  for (const [name, store] of entriesOf(stores)) {
    if (!isObject(store))
      yield mismatch(`stores.${name}`, store, "an object with methods, or a function that creates one");
    if (nodeNames.includes(name)) yield `\`${name}\` is both a store and a node; rename one of them`;
  }
  for (const [name, main] of entriesOf(nodes))
    if (typeof main !== "function")
      yield mismatch(`nodes.${name}`, main, "a function, which is called at each start of the node");
  for (const [name, value] of [...entriesOf(stores), ...entriesOf(nodes)])
    if (typeof value === "function" && factsOf(value).isClass)
      yield `\`${name}\` is a class; give a function that creates an instance, such as \`() => new ${value.name}()\``;
  for (const [name, budget] of definedEntriesOf(faults))
    if (!faultNames.some((fault) => fault === name)) yield unknownName("fault", name, faultNames);
    else if (!Number.isSafeInteger(budget) || Number(budget) < 0)
      yield mismatch(`faults.${name}`, budget, "how often it may happen in one run: 0, 1, 2, …");
  for (const [name, show] of entriesOf(shows))
    if (!nodeNames.includes(name)) yield `in \`shows\`: ${unknownName("node", name, nodeNames)}`;
    else if (typeof show !== "function") yield mismatch(`shows.${name}`, show, "a function");
  for (const [name, value] of definedEntriesOf(options.env))
    if (typeof value !== "string") yield mismatch(`env.${name}`, value, "a string, or undefined to remove it");
  for (const [name, standIn] of definedEntriesOf(options.standIns))
    if (!isObject(standIn) && (typeof standIn !== "string" || standIn === ""))
      yield mismatch(
        `standIns.${name}`,
        standIn,
        '"noop", the path of a module, or a function that returns the exports',
      );
  if (model !== undefined && as === undefined)
    yield "`model` needs `as`, a function from the stores and nodes to the model's variables";
  for (const [name] of definedEntriesOf({ as, config, set, grow: options.grow, sequences: options.sequences }))
    if (model === undefined) yield `\`${name}\` needs \`model\``;
  if (typeof options.delays === "number" && options.seeds !== undefined)
    yield "`delays` and `seeds` select different searches; give only one of them";
  if (options.atUntil !== undefined && !Number.isFinite(options.until))
    yield "`atUntil` needs `until`, the virtual time in milliseconds by which it must be true";
  if (Array.isArray(stalls) && stalls.length > 0 && !Object(faults).late)
    yield "`stalls` needs `faults: { late: 1 }` or more, because each stall counts as `late`";
}

/** A pause that lasted up to `until` would leave the code no time to make `atUntil` true. */
function defaultMaxPause({ until, atUntil }: Record<string, unknown>): number {
  if (!Number.isFinite(until)) return 3_600_000;
  return atUntil ? Number(until) / 2 : Number(until);
}

export function settingsOf(given: unknown, syntax: OptionSyntax): Settings | { readonly problem: string } {
  if (!isOptionsObject(given))
    return { problem: `the options are ${valueText(given)}; expected an object such as \`{ stores, nodes, always }\`` };
  const fault = faultNames.find((name) => Object.hasOwn(given, name));
  if (fault) return { problem: `\`${fault}\` is a fault; write \`faults: { ${fault}: 1 }\`` };
  const validated = validateOptions("explore", given);
  if ("problem" in validated) return validated;
  const { options } = validated;
  for (const problem of problemsOf(options)) return { problem };
  const { delays = options.operations && options.seeds === undefined ? 1 : undefined } = options;
  return {
    stalls: [],
    refusals: 3,
    until: Number.POSITIVE_INFINITY,
    maxPause: defaultMaxPause(options),
    faultsUntil: Number.POSITIVE_INFINITY,
    ordered: false,
    mergeIdle: false,
    accept: [],
    ...Object.fromEntries(definedEntriesOf(options)),
    now: options.now === undefined ? undefined : new Date(options.now as Date).getTime(),
    delays: delays === "all" || options.replay !== undefined ? undefined : delays,
    option: optionNamer("explore", syntax),
    stores: new Map(entriesOf(options.stores)),
    nodes: new Map(entriesOf(options.nodes)),
    standIns: new Map(definedEntriesOf(options.standIns)),
    shows: new Map(entriesOf(options.shows)),
    declaresLate: Object(options.faults).late !== undefined,
    faults: { crash: 0, fail: 0, late: 0, ...Object.fromEntries(definedEntriesOf(options.faults)) },
  } as Settings;
}
