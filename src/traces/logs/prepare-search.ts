/** Sets up one search through a log. Any assumptions beyond the log's contents are passed in as parameters. */

import { assert, type Cancellable } from "../../base/support/index.ts";
import { ImmutableMap, type List, type Machine } from "../../checker/interpreter/index.ts";
import type { Model, Program, SymmetricType } from "../../language/ir/index.ts";
import type { Setting, Unit } from "../../language/syntax/index.ts";
import type { ByteSource } from "../input/index.ts";
import { initialStatesWithByzantine } from "./byzantine.ts";
import { limitedMachine } from "./limited-machine.ts";
import { LogItems } from "./log/items.ts";
import type { LineOrigins } from "./log/line-origins.ts";
import type { Survey } from "./log/survey.ts";
import { type Unchecked, UncheckedData } from "./log/unchecked-data.ts";
import type { LoggedRequests } from "./logged-requests.ts";
import { Matcher } from "./matcher.ts";
import { MessageFaults } from "./message-faults.ts";
import { MessageTracker } from "./message-tracker.ts";
import type { FittedModel } from "./model/fitted-model.ts";
import { whyNotLocal } from "./model/locality.ts";
import type { Mapping } from "./model/mapping.ts";
import { initialStatesInBounds } from "./model/out-of-bounds.ts";
import { type Assumptions, Moves } from "./moves.ts";
import { RestartSends } from "./restart-sends.ts";
import { type PathFilter, Search, type SearchResult } from "./search.ts";
import type { SearchNode } from "./search-node.ts";
import { SendLookahead } from "./send-lookahead.ts";
import { silentSteps } from "./silent-steps.ts";
import { unknownNames } from "./unknown-names.ts";
import { TooFewMembers, ValueReader } from "./values.ts";

export interface ConformanceRequest {
  readonly program: Program;
  readonly unit: Unit;
  /** Command-line settings, for faults and for parameters that the header does not set. */
  readonly settings: readonly Setting[];
  readonly path: string;
  readonly open: ByteSource;
  /** Needed only for a merged log. */
  readonly origins?: LineOrigins;
  readonly mapping: Mapping;
  /** The values at which growing parameters start, if similar logs have needed them. A setting takes precedence. */
  readonly startSizes?: ReadonlyMap<string, number> | undefined;
  /** See `ModelSource`. */
  readonly usesFlags?: boolean | undefined;
  /** Removes assertions or updates of ghosts from the model, at every size. */
  readonly reduce?: ((model: Model) => Model) | undefined;
  readonly limits: Limits;
  readonly advise: boolean;
  /** Set by `conform` for all searches of one check. */
  readonly requests?: LoggedRequests;
  /** Whether to search for changes that would make a rejected log pass. */
  readonly seekRemedies: boolean;
  /** Returns the time in seconds. Without it, the search for such changes has no time limit of its own. */
  readonly clock?: (() => number) | undefined;
  /** The number of recent moves to keep for a diagram. */
  readonly movesToKeep?: number;
  /** Called regularly in every phase. Throws at the time limit, or if memory runs out. */
  readonly checkpoint?: (() => void) | undefined;
  /** Runs the whole check and can cancel it at any point: on an interrupt, or if no checkpoint is reached in time. */
  readonly cancellable?: Cancellable;
}

export interface Limits {
  /** The maximum number of search nodes to visit. */
  readonly places: number;
  /**
   * The maximum number of evaluations for invariants along the whole path. If undefined, invariants are evaluated in
   * every state.
   */
  readonly work?: number | undefined;
  /** Used if `work` is undefined: the number of evaluations after which one invariant is abandoned in one state. */
  readonly workPerState: number;
  /** The maximum number of parameter combinations to try for one action in one state. */
  readonly instances: number;
  /** The maximum number of missing events in an open-ended gap. */
  readonly gap: number;
  /** The available memory in bytes, from which the limit of the cache for invariants follows. */
  readonly memory?: number;
}

export const defaultLimits: Limits = { places: 1_000_000, workPerState: 200_000_000, instances: 3_000_000, gap: 8 };

/** The result of one search, with the objects that it used. */
export interface LogSearch {
  readonly moves: Moves;
  readonly machine: Machine;
  readonly values: ValueReader;
  readonly result: SearchResult;
  /** The most recent committed search nodes. */
  readonly committed: readonly SearchNode[];
  readonly local: boolean;
  /** The parts of the log that were not compared with the model. */
  readonly unchecked: readonly Unchecked[];
}

/** A search that is ready to run. */
export interface PreparedSearch {
  readonly starts: readonly SearchNode[];
  run(): LogSearch;
  /** Returns the partial result after `run` was cancelled. */
  partial(): LogSearch;
}

/**
 * Prepares a search through the log. `onCommit` receives the search nodes of the path in order, once they can no longer
 * be backtracked.
 */
export function prepareSearch(
  request: Pick<ConformanceRequest, "open" | "mapping" | "limits" | "checkpoint" | "requests">,
  survey: Survey,
  fitted: FittedModel,
  genuineErrors: ReadonlySet<string>,
  assumptions: Assumptions & { readonly filter?: PathFilter | undefined },
  onCommit: (places: readonly SearchNode[], moves: Moves) => void = () => {},
  from?: { readonly moves: Moves; readonly starts: readonly SearchNode[]; readonly values: ValueReader },
): PreparedSearch {
  const { header } = survey;
  const { mapping, limits } = request;
  const machine =
    from?.moves.context.matcher.machine ?? limitedMachine(fitted.lean, request.checkpoint, limits.instances);
  const members = new Map(Object.entries(mapping.nodes ?? {}));
  const values = from?.values ?? new ValueReader(members, "log", fitted.lean.isRule);
  const matcher =
    from?.moves.context.matcher ??
    new Matcher(machine, header, mapping, values, assumptions.guessing, request.requests, survey);
  // These read ahead. If the log has too many ids, only a search that has begun can report that.
  const outgrown: SymmetricType[] = [];
  values.deferred = outgrown;
  const faults = new MessageFaults(matcher, survey);
  const messages = new MessageTracker(machine, faults, assumptions.guessing);
  const unread = unknownNames(survey, fitted, mapping, matcher.views);
  const unknown = outgrown.length > 0 ? [] : unread;
  values.deferred = undefined;
  const uncompared = new UncheckedData();
  const restartSends = new RestartSends(header, machine, messages);
  const items = from ? from.moves.context.items : new LogItems(request.open, survey);
  const defaultSilent = silentSteps(fitted, survey, mapping, {
    isGuessing: assumptions.guessing !== undefined,
    hasVagueLosses: faults.hasVagueLosses,
  });
  const silent = {
    ...defaultSilent,
    faults: new Map([...defaultSilent.faults, ...(assumptions.silent ?? [])]),
    perNode: new Set([...defaultSilent.perNode].filter((kind) => !assumptions.silent?.has(kind))),
  };
  const actionsOf = (node: string, name: string | null) => matcher.actionsOf(node, name);
  const outlook = new SendLookahead(header, survey, machine.model.actions, actionsOf);
  const around = {
    header,
    items,
    matcher,
    messages,
    outlook,
    silent,
    assumptions,
    maxGapEvents: limits.gap,
    genuineErrors,
    source: fitted.bounds.source,
  };
  const moves = new Moves(around);
  const committed: SearchNode[] = [];
  const local = whyNotLocal(fitted.lean) === undefined;
  const engine = new Search(moves, {
    filter: assumptions.filter,
    maxSearchNodes: limits.places,
    checkpoint: request.checkpoint,
    local: local ? moves : undefined,
    commit: (places) => {
      onCommit(places, moves);
      for (const { via } of places) if (via?.unchecked) uncompared.add(via.unchecked, via.item?.line);
      for (const place of places) restartSends.follow(place);
      committed.push(...places.slice(-8));
      committed.splice(0, committed.length - 8);
      const last = places.at(-1);
      if (!from && last) for (const [node, position] of last.positions.entries()) items.discard(node, position);
    },
    finish: (searchNode) => {
      assert(searchNode.explained === survey.events, "a path to the end of the log has consumed each of its events");
      return faults.validate(searchNode);
    },
  });
  const none = header.nodes.map(() => 0);
  const byzantine = header.byzantine?.map((node) => matcher.member(node));
  const starts =
    from?.starts ??
    initialStatesWithByzantine(machine.model, initialStatesInBounds(machine, genuineErrors), byzantine).map(
      (state): SearchNode => ({
        state,
        positions: none,
        reached: none,
        within: none,
        silent: 0,
        faults: ImmutableMap<string, number>(),
        sends: ImmutableMap<string, List<number>>(),
        depth: 0,
        explained: 0,
      }),
    );
  const searchWith = (result: SearchResult): LogSearch => ({
    moves,
    machine,
    values,
    result,
    committed,
    local,
    unchecked: [...unknown, ...survey.unchecked, ...uncompared.all, ...(result.last ? restartSends.unchecked : [])],
  });
  return {
    starts,
    run() {
      if (outgrown[0]) throw new TooFewMembers(outgrown[0]);
      return searchWith(engine.run(starts));
    },
    partial: () => searchWith(engine.partialResult()),
  };
}
