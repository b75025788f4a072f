/**
 * Prepares a search: derives the relations, adds the histories that are of use to the model, and samples its states.
 */
import { Unsupported } from "../../prover/encoding/index.ts";
import type { LemmaSearchRequest, ProofJob } from "../../prover/index.ts";
import type { Budget } from "../budget/index.ts";
import { Formulas, Names, type Relation, Sorts, Table } from "../clauses/index.ts";
import { lawsOf } from "../laws/index.ts";
import { Quorums } from "../learning/index.ts";
import { changesOf, type SampleRequest, type Samples, Sizes, sample } from "../samples/index.ts";
import {
  detailsOf,
  type History,
  historiesOf,
  omissionsOf,
  placesOf,
  readBy,
  relationsOf,
} from "../vocabulary/index.ts";

export interface Workspace {
  /** With the histories. */
  readonly job: ProofJob;
  readonly histories: readonly History[];
  readonly relations: readonly Relation[];
  /** What the relations do not describe. */
  readonly leftOut: readonly string[];
  readonly names: Names;
  readonly formulas: Formulas;
  readonly sizes: Sizes;
  readonly samples: Samples;
  readonly quorums: Quorums;
  readonly budget: Budget;
}

const sampleCount = 50_000;
const historySampleCount = 4000;
/** More effort gives more samples too, up to this factor. */
const maxSampleFactor = 4;
/** Details slow down a search. A model with more cells has them only for the variables that the goals read. */
const maxCellsForDetails = 600;

/**
 * Each sample is checked against the invariants in `goals`. The details are the laws, and the relations of sequences and
 * wide integers.
 */
export async function prepare(
  { job: base, seed, effort }: LemmaSearchRequest,
  goals: readonly string[],
  budget: Budget,
  hasDetails: boolean,
): Promise<Workspace> {
  const { model, unit } = base;
  const typeNames = unit.declarations.flatMap((node) => (node.kind === "type" ? node.name.text : []));
  const [anySorts, names, formulas] = [new Sorts(model, typeNames), new Names(unit), new Formulas()];
  const allSorts = [
    ...relationsOf(model, anySorts),
    ...detailsOf(placesOf(model, anySorts), model, anySorts, names),
  ].flatMap((relation) => relation.sorts);
  const sizes = new Sizes(model, allSorts);
  const start = base.instantiate(sizes.first()[0]!, true);
  if (!start) throw new Unsupported("a model that does not compile at a small size");
  const sorts = new Sorts(model, typeNames, start);
  const request = { job: base, checked: goals, seed, budget };

  const useful = await usefulAmong(historiesOf(model, sorts, names), formulas, { ...request, sizes: sizes.first() });
  const declarations = useful.map(({ text }) => text).join("\n");
  const extended = useful.length > 0 ? base.withLemmas({ declarations, uses: new Map() }).value : undefined;
  const [job, histories] = extended ? [extended, useful] : [base, []];
  const basic = [...relationsOf(model, sorts), ...histories.flatMap((history) => history.relations)];

  const places = placesOf(model, sorts);
  const isLarge = new Table(start, basic).cellCount > maxCellsForDetails;
  const detailed = !hasDetails ? [] : isLarge ? readBy(goals, model, places) : places;
  const laws = await lawsOf(places, detailed, sorts, names, { ...request, sizes: sizes.independent() });
  const relations = [...basic, ...detailsOf(detailed, model, sorts, names), ...laws];

  const count = sampleCount * Math.min(maxSampleFactor, Math.max(1, effort));
  const samples = await sample({ ...request, job, relations, sizes: sizes.sampled(), count });
  return {
    job,
    histories,
    relations,
    leftOut: omissionsOf(model, places, detailed, sorts, names),
    names,
    formulas,
    sizes,
    samples,
    quorums: new Quorums(formulas, samples),
    budget,
  };
}

async function usefulAmong(
  histories: readonly History[],
  formulas: Formulas,
  request: Omit<SampleRequest, "relations" | "count">,
): Promise<readonly History[]> {
  if (histories.length === 0) return [];
  const relations = [...new Set(histories.flatMap(({ conditions }) => conditions))];
  const samples = await sample({ ...request, relations, count: historySampleCount });
  const staysTrue = (relation: Relation) => {
    const operands = relation.sorts.map((sort, at) => formulas.variable(sort, at));
    const { rises, falls } = changesOf(formulas.atom({ kind: "holds", relation, operands }), samples);
    return rises && !falls;
  };
  return histories.filter(({ conditions }) => conditions.every(staysTrue));
}
