/**
 * Finds changes that would make a rejected log pass. It repeats the search with one restriction relaxed at a time, and
 * reports only the relaxations that help.
 */
import { readSettings } from "../../language/syntax/index.ts";
import type { IgnoredVariables } from "./comparison.ts";
import type { Item } from "./log/items.ts";
import type { Survey } from "./log/survey.ts";
import { type FittedModel, fitterOf } from "./model/fitted-model.ts";
import { type Assumptions, eventName } from "./moves.ts";
import { repeatWith } from "./other-sizes.ts";
import { type ConformanceRequest, type LogSearch, prepareSearch } from "./prepare-search.ts";
import type { Rejection } from "./rejection.ts";
import type { SearchNode } from "./search-node.ts";

export interface Remedy {
  /** A description of the relaxation, such as "event 30 of s1 is ignored". */
  readonly words: string;
  /** Whether the whole log is accepted with this relaxation. */
  readonly accepted: boolean;
  /** The number of events matched with this relaxation. */
  readonly explained: number;
}

/** Logs with more events are not searched again from the start. */
const maxEvents = 20_000;
const maxSearchNodes = 50_000;
const maxSeconds = 10;

/** A log that was rejected, and why. */
interface Rejected {
  readonly attempt: LogSearch;
  readonly survey: Survey;
  readonly fitted: FittedModel;
  readonly rejection: Rejection;
}

class OutOfTime extends Error {}

/**
 * Appends each remedy to `found` immediately, so that it survives if the check is cancelled. Each attempt may take as long
 * as the check itself, so together they have a time limit.
 */
export function findRemedies(request: ConformanceRequest, rejected: Rejected, found: Remedy[]): void {
  const { clock = () => 0 } = request;
  const deadline = clock() + maxSeconds;
  const checkpoint = () => {
    request.checkpoint?.();
    if (clock() >= deadline) throw new OutOfTime();
  };
  try {
    tryRelaxations({ ...request, checkpoint }, rejected, found);
  } catch (problem) {
    if (!(problem instanceof OutOfTime)) throw problem;
  }
}

function tryRelaxations(request: ConformanceRequest, rejected: Rejected, found: Remedy[]): void {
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
      const ignoredVariables = new Map<string, IgnoredVariables>([[name, { variables: new Set(variables) }]]);
      enter(
        `${list(variables)} in event ${i} of ${node} ${variables.length === 1 ? "is" : "are"} not compared`,
        resumeSearch(request, rejected, stuck, { ignoredVariables }),
      );
    }
    enter(`event ${i} of ${node} is ignored`, resumeSearch(request, rejected, stuck, { ignored: new Set([name]) }));
  }
  if (survey.events <= maxEvents)
    for (const { words, settings, silent } of faultsThatMayHelp(blocked.item, attempt))
      enter(words, restartSearch(request, survey, settings, silent));
}

/** The names of differences that concern messages rather than variables. */
const messages = new Set(["sent", "received", "vc"]);

const list = (names: readonly string[]): string =>
  names.length < 2 ? names.join() : `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;

/** Resumes the search from the stuck search node under extra assumptions. */
function resumeSearch(
  request: ConformanceRequest,
  { attempt, survey, fitted }: Rejected,
  stuck: SearchNode,
  assumptions: Assumptions,
): LogSearch | undefined {
  const start: SearchNode = { ...stuck };
  start.before = undefined;
  const limited = { ...request, limits: { ...request.limits, places: maxSearchNodes } };
  const from = { moves: attempt.moves, starts: [start], values: attempt.values };
  return prepareSearch(
    limited,
    survey,
    fitted,
    attempt.moves.context.genuineErrors,
    assumptions,
    undefined,
    from,
  ).run();
}

interface FaultAllowed {
  readonly words: string;
  readonly settings: readonly string[];
  readonly silent: readonly string[];
}

function faultsThatMayHelp(item: Item, { moves }: LogSearch): readonly FaultAllowed[] {
  const { model } = moves.context.matcher.machine;
  const receives =
    item.kind === "event" && model.actions.some(({ name, receives }) => receives && name === item.event.action);
  const inOrder = model.networks.some(({ discipline }) => discipline === "fifo");
  const bag = model.networks.some(({ discipline }) => discipline === "unordered" || discipline === "fifo");
  const kept = new Set(model.networks.filter(({ discipline }) => discipline === "set").map(({ id }) => id));
  const others = model.messages.filter(({ network }) => !kept.has(network)).map(({ name }) => name);
  // Messages on a `set` network are never removed, so neither fault applies to them.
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
            words: "one unlogged restart is allowed",
            settings: ["restart.total = 1"],
            silent: ["restart"],
          },
        ]
      : []),
  ];
}

/** Searches again from the start of the log, in a model that allows one more fault. */
function restartSearch(
  request: ConformanceRequest,
  survey: Survey,
  more: readonly string[],
  silent: readonly string[],
): LogSearch | undefined {
  const settings = [...request.settings, ...readSettings("suggested faults", more)];
  const fitted = fitterOf({ ...request, settings }, survey).value?.build().value;
  const limited = { ...request, limits: { ...request.limits, places: maxSearchNodes } };
  const allowed = { silent: new Map(silent.map((kind) => [kind, 1])) };
  const searchWith = (other: FittedModel, errors: ReadonlySet<string>) =>
    prepareSearch(limited, survey, other, errors, allowed).run();
  return fitted && repeatWith({ fitted, searchWith }, fitted.bounds.fork());
}
