/** What a search without violations has covered: its properties, its size, and the bounds that cut it. */

import type { ReachedCapacity, Verdict } from "../../../checker/counterexample/index.ts";
import type { Job, JobResult } from "../../../checker/driver/index.ts";
import {
  BoundNames,
  cuttingBoundsOf,
  duplicatesWaitForRoom,
  type Fault,
  type Model,
  marksDuplicates,
  type Network,
  type Parameter,
  processCountParametersOf,
  settingName,
  sizeParametersOf,
} from "../../../language/ir/index.ts";
import { factLength, type Verbosity } from "../summary/facts.ts";
import { nounsOfFault } from "../text/fault-names.ts";
import { count, plural } from "../text/numbers.ts";
import { crop } from "../text/width.ts";
import { networkName } from "./network-name.ts";

export type Untested = Pick<JobResult, "cannotFail" | "vacuous">;

/** The properties that hold although the search has not tested them. */
export const untestedProperties = ({ cannotFail = [], vacuous = [] }: Untested): readonly string[] => [
  ...new Set([...cannotFail, ...vacuous]),
];

/**
 * The names of the properties that hold, with the model's own before the axioms of theories, and of the `reachable` and
 * `possible` claims that are met. A claim says only that something can happen, so it is not counted as a property.
 * Nor is a property that the search has not tested, or a claim that holds only with a condition.
 */
export function heldProperties(result: JobResult) {
  const [{ verdict }, { model }, untested] = [result, result.job, untestedProperties(result)];
  const verdicts = new Map(verdict.properties.map((one) => [one.name, one]));
  const held = [...model.properties, ...model.behaviours.properties].filter(
    ({ name }) => verdicts.get(name)?.verdict === "holds" && !verdicts.get(name)!.ifStops && !untested.includes(name),
  );
  const isClaim = ({ kind }: (typeof held)[number]) => kind === "reachable" || kind === "possible";
  const namesOf = (items: typeof held) => [...new Set(items.map(({ name }) => name))];
  const isAxiom = (item: (typeof held)[number]) =>
    item.kind === "liveness axiom" || ("theory" in item && !!item.theory);
  const properties = held.filter((item) => !isClaim(item));
  return {
    properties: namesOf([...properties.filter((item) => !isAxiom(item)), ...properties]),
    claims: namesOf(held.filter(isClaim)),
  };
}

/** The parameters that a verdict is about. */
export const usedParameters = ({ parameters }: Model): readonly Parameter[] =>
  parameters.filter(({ isUnused }) => !isUnused);

/** A parameter with its value, or with the values that it had in several searches. */
export interface ListedParameter extends Pick<Parameter, "name" | "shown"> {
  /** Whether the user has set it, or it is a number that sets a size or has cut the search. */
  readonly isMain: boolean;
}

/** The parameters for `within`. A capacity needs `--verbose`, because it is listed with its network. */
export function listedParameters(
  model: Model,
  settings: readonly string[],
  { verbose }: Verbosity,
  cutting: readonly string[] = [],
): readonly ListedParameter[] {
  const sizes = new Set([...sizeParametersOf(model), ...cutting]);
  const names = new BoundNames(model);
  const isCapacity = ({ name, shown }: Parameter): boolean =>
    model.networks.some(
      (one) =>
        !one.handshake &&
        `${one.capacity}` === shown &&
        names.ofNetwork(one).settings.some((setting) => setting.name === name),
    ) && !processCountParametersOf(model).has(name);
  return usedParameters(model)
    .filter((one) => verbose || !isCapacity(one))
    .map(({ name, shown }) => ({
      name,
      shown,
      isMain: settings.includes(name) || (sizes.has(name) && !/^(True|False)$/.test(shown)),
    }));
}

/** The length to which the value of a parameter is cropped. */
const maxValueLength = 48;

export const parameterText = ({ name, shown }: Pick<Parameter, "name" | "shown">, { verbose }: Verbosity): string =>
  `${name}=${verbose ? shown : crop(shown, maxValueLength)}`;

/** Any parameter may decide a verdict. So all are named if they fit on a line, and otherwise the others are counted. */
export function parameterTexts(parameters: readonly ListedParameter[], verbosity: Verbosity): readonly string[] {
  const all = parameters.map((one) => parameterText(one, verbosity));
  const main = all.filter((_, at) => parameters[at]!.isMain);
  const others = all.length - main.length;
  if (verbosity.verbose || others === 0 || all.join(", ").length <= factLength) return all;
  return [...main, main.length > 0 ? `${count(others)} more` : `the defaults of ${plural(others, "parameter")}`];
}

export const mainParameters = (job: Job, cutting: readonly string[], verbosity: Verbosity): readonly string[] =>
  parameterTexts(listedParameters(job.model, job.settings.map(settingName), verbosity, cutting), verbosity);

/** The row `within`: one fact for the parameters, and one for the faults and networks. */
export const limitFacts = (model: Model, parameters: readonly string[]): readonly string[] =>
  [parameters.join(", "), environmentFacts(model).join(", ")].filter(Boolean);

export const environmentFacts = (model: Model): readonly string[] => [
  ...(model.faults.length === 0 && model.messages.length > 0 ? ["no faults"] : []),
  ...environmentTexts(model),
];

/** Describes the faults with their restrictions, and the network capacities: `at most 1 restart (only Client)`. */
export const environmentTexts = (model: Model): readonly string[] => [
  ...model.faults.map((fault) => faultText(fault, model)),
  ...model.networks.flatMap((network) => capacityText(network, model) ?? []),
];

/** The limits on duplication without a `total`. */
function duplicateLimitTexts(model: Model): readonly string[] {
  const few = Math.max(...model.networks.map(({ maxDuplicates }) => maxDuplicates));
  return [
    ...(model.networks.some(marksDuplicates) ? [`at most ${few} waiting`] : []),
    ...(duplicatesWaitForRoom(model) ? [`after the first ${few} only within capacity`] : []),
  ];
}

export function faultText(fault: Fault, model: Model): string {
  const { kind, of, total, atOnce, dropsReplies, isPermanent, who, members } = fault;
  const messages = model.messages.filter(({ isNotice }) => !isNotice);
  const isOnMessages = kind === "loss" || kind === "duplication" || kind === "attacker";
  const restriction = (words: string, names: readonly string[], all: readonly { readonly name: string }[]) =>
    all.every(({ name }) => names.includes(name)) ? [] : [`${words} ${names.join(" and ") || "none"}`];
  const forged = model.byzantine?.forges.map(({ name }) => name) ?? [];
  const isStaggered = kind !== "byzantine" && total !== undefined && atOnce !== undefined && atOnce < total;
  const remarks = [
    ...(who ? [] : restriction("only", members ?? of, isOnMessages ? messages : model.processes)),
    ...(kind === "byzantine"
      ? [
          ...restriction(forged.length > 0 ? "forging only" : "forging", forged, messages),
          ...(model.byzantine?.remarks ?? []),
        ]
      : []),
    ...(isStaggered ? [`${count(atOnce)} at once`] : []),
    ...(kind === "duplication" && total === undefined ? duplicateLimitTexts(model) : []),
    ...(isPermanent ? ["no restart"] : []),
    ...(kind === "partition" && model.behaviours.crossing ? ["no effect on `sent`"] : []),
    ...(dropsReplies ? [`drops ${dropsReplies.join(" and ")}`] : []),
  ];
  if (remarks.length === 0) return budgetText(fault);
  return `${budgetText(fault).replace(/^any /, "")} (${remarks.join(", ")})`;
}

function budgetText({ kind, total, atOnce, who, isPartial }: Fault): string {
  if (kind === "attacker") return "an attacker";
  if (kind === "loss" && total === undefined) return "any message loss";
  const nouns = nounsOfFault(kind, isPartial);
  if (kind === "byzantine") return who ? `the ${nouns[1]} ${who}` : `at most ${plural(atOnce ?? 1, ...nouns)}`;
  if (total !== undefined) return `at most ${plural(total, ...nouns)}`;
  return atOnce === undefined ? `unlimited ${nouns[1]}` : `at most ${plural(atOnce, ...nouns)} at once`;
}

export function capacityText(network: Network, model: Model): string | undefined {
  const { capacity, each, handshake } = network;
  if (capacity === undefined || handshake) return undefined;
  const where = `${each ? " per channel" : ""}${model.networks.length > 1 ? ` on ${networkName(network, model)}` : ""}`;
  return `at most ${plural(capacity, "message")} in flight${where}`;
}

/** Names a bound or a capacity by its parameters, whose values are under `within`, or else by its text and its line. */
export const boundNames = ({ bound, parameters }: Pick<ReachedCapacity, "bound" | "parameters">): readonly string[] =>
  parameters.length > 0 ? parameters : [bound.replace(/^`network .*`/, "the network's capacity")];

/**
 * The bounds that have cut steps, and the capacities that have refused a send or a duplicate. If the search could not
 * tell which bounds cut steps, one item lists the candidates.
 */
export function cutBoundNames(
  model: Model,
  { cut, cutBy, fullNetworks = [] }: Verdict["statistics"],
): readonly string[] {
  const candidates = cut > 0 && !cutBy ? cuttingBoundsOf(model).bounds.map(({ text }) => text) : [];
  return [candidates.join(" or ") || [], ...[...(cutBy ?? []), ...fullNetworks].map(boundNames)].flat();
}
