/** One search through a log, with everything that it stands on. Anything it assumes beyond the log is a parameter. */
import type { Endable } from "../../checker/explore/index.ts";
import { ImmutableMap, type List, type Machine } from "../../checker/interpreter/index.ts";
import type { Program } from "../../language/ir/index.ts";
import type { Setting, Unit } from "../../language/syntax/index.ts";
import type { ByteSource } from "../input/index.ts";
import { startsWith } from "./byzantine.ts";
import { limitedMachine } from "./limited-machine.ts";
import { LogItems } from "./log/items.ts";
import type { Survey } from "./log/survey.ts";
import type { LogPosition } from "./log-position.ts";
import { Matcher } from "./matcher.ts";
import { envelopeTexts, Messages } from "./messages.ts";
import type { FittedModel } from "./model/fitted-model.ts";
import { whyNotLocal } from "./model/locality.ts";
import type { Mapping } from "./model/mapping.ts";
import { initialStatesInBounds } from "./model/out-of-bounds.ts";
import { type Assumptions, Moves } from "./moves.ts";
import { Outlook } from "./outlook.ts";
import { Search, type SearchResult } from "./search.ts";
import { missingAtTheEnd, silentSteps } from "./silence.ts";
import { ValueReader } from "./values.ts";

export interface ConformanceRequest {
  readonly program: Program;
  readonly unit: Unit;
  /** Of the command line: for parameters that the header does not have, and for faults. */
  readonly settings: readonly Setting[];
  readonly path: string;
  readonly open: ByteSource;
  readonly mapping: Mapping;
  readonly limits: Limits;
  readonly advise: boolean;
  /** Whether to try what would make a rejected log acceptable. */
  readonly seekRemedies: boolean;
  /** So many moves are remembered for a picture. */
  readonly remembered?: number;
  /** Called regularly in every phase. It throws `Ended` when the time is up. */
  readonly checkpoint?: (() => void) | undefined;
  /** Runs the whole check, and can end it at any point: on an interrupt, or where no checkpoint is reached in time. */
  readonly endable?: Endable;
}

export interface Limits {
  /** Places that a search looks at. */
  readonly places: number;
  /** Evaluations for the invariants along the whole path. Without it, they are evaluated in every state. */
  readonly work?: number | undefined;
  /** Without `work`: evaluations of one invariant in one state, after which it is given up. */
  readonly workPerState: number;
  /** Combinations of values that are tried for one action in one state. */
  readonly instances: number;
  /** Events that a gap without an end stands for. */
  readonly gap: number;
}

export const defaultLimits: Limits = { places: 1_000_000, workPerState: 200_000_000, instances: 3_000_000, gap: 8 };

/** One search, with everything that it used. */
export interface LogSearch {
  readonly moves: Moves;
  readonly machine: Machine;
  readonly values: ValueReader;
  readonly result: SearchResult;
  /** The last places that are certain. */
  readonly certain: readonly LogPosition[];
  readonly local: boolean;
}

/** A search that has not begun. */
export interface PreparedSearch {
  /** Where it begins, unless it has several initial states to choose from. */
  readonly onlyStart: LogPosition | undefined;
  run(): LogSearch;
  /** What is known after `run` was ended. */
  partial(): LogSearch;
}

/** One search through the log; `onCertain` gets the places of the path, in order. */
export function prepareSearch(
  request: Pick<ConformanceRequest, "open" | "mapping" | "limits" | "checkpoint">,
  survey: Survey,
  fitted: FittedModel,
  real: ReadonlySet<string>,
  assumptions: Assumptions,
  onCertain: (places: readonly LogPosition[], moves: Moves) => void = () => {},
  from?: { readonly moves: Moves; readonly starts: readonly LogPosition[]; readonly values: ValueReader },
): PreparedSearch {
  const { header } = survey;
  const { mapping, limits } = request;
  const machine =
    from?.moves.around.matcher.machine ?? limitedMachine(fitted.lean, request.checkpoint, limits.instances);
  const members = new Map(header.nodes.map((node) => [node, mapping.nodes?.[node] ?? node]));
  const values = from?.values ?? new ValueReader(members);
  const matcher = from?.moves.around.matcher ?? new Matcher(machine, header, mapping, values);
  const copies = envelopeTexts(matcher, survey.duplications);
  const messages = new Messages(machine, copies, envelopeTexts(matcher, survey.losses));
  const items = from ? from.moves.around.items : new LogItems(request.open, survey);
  const usual = silentSteps(fitted, survey, mapping);
  const silent = { ...usual, faults: new Map([...usual.faults, ...(assumptions.silent ?? [])]) };
  const actionsOf = (node: string, name: string | null) => matcher.actionsOf(node, name);
  const outlook = new Outlook(header, survey, machine.model.actions, actionsOf);
  const around = { header, items, matcher, messages, outlook, silent, assumptions, gapAtMost: limits.gap, real };
  const moves = new Moves(around);
  const certain: LogPosition[] = [];
  const local = whyNotLocal(fitted.lean) === undefined;
  const engine = new Search(moves, {
    mostPlaces: limits.places,
    checkpoint: request.checkpoint,
    local,
    commit: (places) => {
      onCertain(places, moves);
      certain.push(...places);
      certain.splice(0, certain.length - 8);
      const last = places.at(-1);
      if (!from && last) for (const [node, position] of last.positions.entries()) items.forget(node, position);
    },
    finish: (place) => missingAtTheEnd(matcher, survey, place),
  });
  const none = header.nodes.map(() => 0);
  const byzantine = header.byzantine?.map((node) => matcher.member(node));
  const starts =
    from?.starts ??
    startsWith(machine.model, initialStatesInBounds(machine, real), byzantine).map(
      (state): LogPosition => ({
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
  const searchWith = (result: SearchResult): LogSearch => ({ moves, machine, values, result, certain, local });
  return {
    onlyStart: starts.length === 1 ? starts[0] : undefined,
    run: () => searchWith(engine.run(starts)),
    partial: () => searchWith(engine.partialResult()),
  };
}
