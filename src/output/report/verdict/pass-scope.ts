/** What a search without violations has covered: its properties, its size, and the bounds that cut it. */

import type { ReachedCapacity, Verdict } from "../../../checker/counterexample/index.ts";
import type { Job, JobResult } from "../../../checker/driver/index.ts";
import {
  cuttingBoundsOf,
  duplicatesWaitForRoom,
  type Fault,
  type Model,
  marksDuplicates,
  type Network,
  type Parameter,
  settingName,
  sizeParametersOf,
} from "../../../language/ir/index.ts";
import { nounsOfFault } from "../text/fault-names.ts";
import { count, plural } from "../text/numbers.ts";
import { networkName } from "./network-name.ts";

/**
 * The names of the properties that hold, with the model's own before the axioms of theories, and of the `reachable` and
 * `possible` claims that are met. A claim says only that something can happen, so it is not counted as a property.
 * Nor is an invariant that cannot be false, which the search has not tested, or a claim that holds only with a condition.
 */
export function heldProperties({ job: { model }, verdict, cannotFail = [] }: JobResult) {
  const verdicts = new Map(verdict.properties.map((one) => [one.name, one]));
  const held = [...model.properties, ...model.behaviours.properties].filter(
    ({ name }) => verdicts.get(name)?.verdict === "holds" && !verdicts.get(name)!.ifStops && !cannotFail.includes(name),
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

/** A verdict lists at least this many parameters. */
const minParameters = 6;

/**
 * The parameters to list: all that set a size or that a configuration or the user has set, and others if there is room.
 */
export function mainParameters({ model, settings }: Job): readonly Parameter[] {
  const parameters = usedParameters(model);
  if (parameters.length <= minParameters + 1) return parameters;
  const names = new Set([...sizeParametersOf(model), ...settings.map(settingName)]);
  const main = new Set(parameters.filter(({ name }) => names.has(name)));
  for (const parameter of parameters) if (main.size < minParameters) main.add(parameter);
  return parameters.filter((parameter) => main.has(parameter));
}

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

function faultText(fault: Fault, model: Model): string {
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

function capacityText(network: Network, model: Model): string | undefined {
  const { capacity, each, handshake } = network;
  if (capacity === undefined || handshake) return undefined;
  const where = `${each ? " per channel" : ""}${model.networks.length > 1 ? ` on ${networkName(network, model)}` : ""}`;
  return `at most ${plural(capacity, "message")} in flight${where}`;
}

/** The bounds that are known to have cut steps, followed by the capacities that refused a send or a duplicate. */
export const namedBoundTexts = ({ cutBy = [], fullNetworks = [] }: Verdict["statistics"]): readonly string[] => [
  ...new Set([...cutBy, ...fullNetworks].map(({ bound }) => bound)),
];

/** Like `namedBoundTexts`. If the search could not tell which bounds cut steps, one item lists the candidates. */
export function cutBoundTexts(model: Model, statistics: Verdict["statistics"]): readonly string[] {
  const named = namedBoundTexts(statistics);
  if (statistics.cut === 0 || statistics.cutBy) return named;
  const candidates = cuttingBoundsOf(model).bounds.map(({ text }) => text);
  return [candidates.join(" or "), ...named];
}

const overflowEffects = { drop: "dropped a send", block: "blocked a send", error: "refused a duplicate" };

export const fullNetworkText = ({ bound, overflow }: ReachedCapacity): string =>
  `${bound} (${overflowEffects[overflow]})`;
