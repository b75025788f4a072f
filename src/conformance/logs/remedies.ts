/**
 * What would make a log acceptable: the search is done again with one thing allowed that was not, and what then comes of
 * it is told. Only what helps is told.
 */
import { lower } from "../../language/ir/index.ts";
import { readSettings } from "../../language/syntax/index.ts";
import { type ConformanceRequest, type LogSearch, prepareSearch } from "./attempt.ts";
import type { Overlooked } from "./comparison.ts";
import type { Item } from "./log/items.ts";
import type { Survey } from "./log/survey.ts";
import type { LogPosition } from "./log-position.ts";
import { type FittedModel, ModelFitter } from "./model/fitted-model.ts";
import { NoStart, OutOfBounds } from "./model/out-of-bounds.ts";
import { type Assumptions, eventName } from "./moves.ts";
import type { Rejection } from "./rejection.ts";
import { TooFewMembers } from "./values.ts";

export interface Remedy {
  /** "event 30 of s1 is ignored". */
  readonly words: string;
  /** The whole log can be explained then. */
  readonly accepted: boolean;
  /** Events that can be explained then. */
  readonly explained: number;
}

/** Longer logs are not searched again from their start. */
const mostEvents = 20_000;
const mostPlaces = 50_000;

/** A log that was rejected, and why. */
interface Rejected {
  readonly attempt: LogSearch;
  readonly survey: Survey;
  readonly fitted: FittedModel;
  readonly rejection: Rejection;
}

/** Adds each remedy to `found` at once, so that it is kept if the check is ended. */
export function seekRemedies(request: ConformanceRequest, rejected: Rejected, found: Remedy[]): void {
  const { attempt, survey } = rejected;
  const [prefix] = rejected.rejection.prefixes;
  const [blocked] = prefix?.blocked ?? [];
  if (!prefix || !blocked) return;
  const { from: stuck } = prefix;
  const enter = (words: string, again: LogSearch | undefined) => {
    if (!again) return;
    const accepted = again.result.verdict === "accepted";
    const explained = accepted ? survey.events : (again.result.stuck[0]?.explained ?? 0);
    if (accepted || explained > prefix.explained) found.push({ words, accepted, explained });
  };

  if (blocked.item.kind === "event") {
    const { node, i } = blocked.item.event;
    const name = eventName(node, i);
    const [nearest] = blocked.mismatches;
    const variables = (nearest?.differences ?? []).map((difference) => difference.name);
    if (variables.length > 0 && !variables.some((name) => messages.has(name))) {
      const overlooked = new Map<string, Overlooked>([[name, { variables: new Set(variables) }]]);
      enter(
        `${list(variables)} in event ${i} of ${node} ${variables.length === 1 ? "is" : "are"} not compared`,
        goOn(request, rejected, stuck, { overlooked }),
      );
    }
    enter(`event ${i} of ${node} is ignored`, goOn(request, rejected, stuck, { ignored: new Set([name]) }));
  }
  if (survey.events <= mostEvents)
    for (const { words, settings, silent } of faultsThatMayHelp(blocked.item, attempt))
      enter(words, startAgain(request, survey, settings, silent));
}

/** Differences that are about messages, and no variables. */
const messages = new Set(["sent", "received", "vc"]);

const list = (names: readonly string[]): string =>
  names.length < 2 ? names.join() : `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;

/** From where the search got stuck. */
function goOn(
  request: ConformanceRequest,
  { attempt, survey, fitted }: Rejected,
  stuck: LogPosition,
  assumptions: Assumptions,
): LogSearch | undefined {
  const start: LogPosition = { ...stuck };
  start.before = undefined;
  const limited = { ...request, limits: { ...request.limits, places: mostPlaces } };
  const from = { moves: attempt.moves, starts: [start], values: attempt.values };
  return prepareSearch(limited, survey, fitted, attempt.moves.around.real, assumptions, undefined, from).run();
}

interface FaultAllowed {
  readonly words: string;
  readonly settings: readonly string[];
  readonly silent: readonly string[];
}

function faultsThatMayHelp(item: Item, { moves }: LogSearch): readonly FaultAllowed[] {
  const { model } = moves.around.matcher.machine;
  const receives =
    item.kind === "event" && model.actions.some(({ name, receives }) => receives && name === item.event.action);
  const inOrder = model.networks.some(({ discipline }) => discipline === "fifo");
  const bag = model.networks.some(({ discipline }) => discipline === "unordered" || discipline === "fifo");
  const kept = new Set(model.networks.filter(({ discipline }) => discipline === "set").map(({ id }) => id));
  const others = model.messages.filter(({ network }) => !kept.has(network)).map(({ name }) => name);
  // What was sent on a set stays sent: neither fault is about it.
  const once = (fault: "loss" | "duplication"): readonly string[] => [
    `${fault}.total = 1`,
    ...(kept.size === 0 ? [] : [`${fault}.of = {${others.join(", ")}}`]),
  ];
  const node = item.kind === "event" ? item.event.node : item.kind === "fault" ? item.fault.node : undefined;
  return [
    ...(receives && bag
      ? [{ words: "one duplication is allowed", settings: once("duplication"), silent: ["duplication"] }]
      : []),
    ...(receives && inOrder ? [{ words: "one loss is allowed", settings: once("loss"), silent: ["loss"] }] : []),
    ...(node !== undefined && item.kind === "event"
      ? [
          {
            words: `one restart is allowed that no line tells of`,
            settings: ["restart.total = 1"],
            silent: ["restart"],
          },
        ]
      : []),
  ];
}

/** From the start of the log, in a model with one fault more. */
function startAgain(
  request: ConformanceRequest,
  survey: Survey,
  more: readonly string[],
  silent: readonly string[],
): LogSearch | undefined {
  const settings = [...request.settings, ...readSettings("what would help", more)];
  if (!lower(request.program, request.unit, settings, { largeSets: true }).value) return undefined;
  const fitter = new ModelFitter(request.program, request.unit, settings, survey);
  fitter.startWith(request.mapping);
  const limited = { ...request, limits: { ...request.limits, places: mostPlaces } };
  for (let rounds = 0; rounds < 20; rounds++) {
    const { value: fitted } = fitter.build();
    if (!fitted) return undefined;
    const allowed = { silent: new Map(silent.map((kind) => [kind, 1])) };
    try {
      return prepareSearch(limited, survey, fitted, new Set(), allowed).run();
    } catch (problem) {
      if (
        problem instanceof TooFewMembers
          ? fitter.grow(problem.members)
          : problem instanceof OutOfBounds && fitter.grow(problem.limit)
      )
        continue;
      if (problem instanceof TooFewMembers || problem instanceof OutOfBounds || problem instanceof NoStart)
        return undefined;
      throw problem;
    }
  }
  return undefined;
}
