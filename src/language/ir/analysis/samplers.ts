/** Plans how random walks sample the large integer ranges of a model's parameters and picks (see `model/sampling.ts`). */
import { handshakeReceiversOf } from "../model/handshakes.ts";
import { mentions } from "../model/mentions.ts";
import type { Action, Binder, Local, Model, Stmt } from "../model/model.ts";
import { blocksOf } from "../model/parts.ts";
import { randomCount, randomsPerSampler, type Sampler, type Sampling } from "../model/sampling.ts";
import { allCodeIn } from "../model/traversal.ts";
import { cardinality } from "../model/type-facts.ts";
import type { Type } from "../model/types.ts";
import { BoundaryFinder, endsOf } from "./boundaries.ts";

/** The evaluators enumerate at most this many values. */
const maxEnumeratedRange = 2 ** 20;
/** The default of `--sample-above`. A walk would take minutes to enumerate a larger range in every state. */
export const defaultSampleAbove = 1024;

const statementsIn = (block: readonly Stmt[]): readonly Stmt[] =>
  block.flatMap((statement) => [statement, ...statementsIn(blocksOf(statement).flat())]);

const exceeds = ({ local, domain }: Binder, size: number): boolean =>
  endsOf(domain) !== undefined && cardinality(local.type) > size;

/** The parameters and picks of an action. */
const bindersOf = (action: Action): readonly Binder[] => [
  ...action.parameters,
  ...allCodeIn(action).flatMap((code) => (code.kind === "pick" ? code.binders : [])),
];

/**
 * Whether `enabled`, a tick or a refinement asks if an action has a step, and that action cannot be enumerated. Neither a
 * sample nor the failed enumeration would give the right answer.
 */
function needsAllValues(model: Model): boolean {
  const { actions, properties, terminal, constraints } = model;
  const queried = allCodeIn([actions, properties.map(({ formula }) => formula), terminal, constraints]).flatMap(
    (code) =>
      code.kind === "enabled" ? code.actions() : code.kind === "urgent" ? actions.filter(({ urgent }) => urgent) : [],
  );
  const abstract = properties.flatMap(({ abstraction }) => abstraction?.model.actions ?? []);
  const received = queried.flatMap((action) => handshakeReceiversOf(model, action).flatMap(({ handlers }) => handlers));
  return [...queried, ...received, ...abstract]
    .flatMap(bindersOf)
    .some((binder) => exceeds(binder, maxEnumeratedRange));
}

/** Whether the integer ranges of each action have few enough combinations to be enumerated. */
export const canEnumerate = ({ actions }: Model): boolean =>
  actions.every((action) => {
    const ranges = bindersOf(action).filter(({ domain }) => endsOf(domain) !== undefined);
    return ranges.reduce((product, { local }) => product * cardinality(local.type), 1) <= maxEnumeratedRange;
  });

/** Returns the model with its sampling. It is unchanged if no range can have more than `above` values, or one must be enumerated. */
export function withSampling(model: Model, above: number, known: Sampling["known"] = []): Model {
  const maxEnumerated = Math.min(above, maxEnumeratedRange);
  const samplers = new Map<number, Sampler>();
  let lastLocal = 0;
  const newLocal = (type: Type): Local => ({ id: --lastLocal, name: "item", type });
  const isLarge = (binder: Binder) => exceeds(binder, maxEnumerated);
  for (const action of model.actions) {
    const statements = statementsIn([...action.body, ...(action.rounds ?? []).flatMap(({ body }) => body)]);
    const picks = statements.filter((statement) => statement.kind === "pick");
    const lists = [{ binders: action.parameters, where: action.guard, body: action.body }, ...picks];
    const isOnly = lists.flatMap(({ binders }) => binders.filter(isLarge)).length === 1;
    for (const list of lists)
      for (const [at, { local, domain }] of list.binders.entries()) {
        if (!isLarge({ local, domain })) continue;
        const later = list.binders.slice(at + 1);
        const finder = new BoundaryFinder(local, later, newLocal);
        const isSolved = !list.where || finder.condition(list.where);
        if (list === lists[0] && action.bound) finder.condition(action.bound);
        finder.statements(list.body);
        const [low, high] = endsOf(domain)!;
        // A procedure's pick is met once for each action that calls it.
        const { isDecisive = true, firstRandom = (samplers.size * randomsPerSampler) % randomCount } =
          samplers.get(local.id) ?? {};
        samplers.set(local.id, {
          local,
          low,
          high,
          firstRandom,
          boundaries: finder.boundaries,
          grid: finder.grid,
          isDecisive:
            isDecisive &&
            isOnly &&
            isSolved &&
            !later.some((binder) => mentions(binder.domain, new Set([local.id]))) &&
            !mayBlock(model, action, statements, list),
          earlier: list.binders
            .slice(0, at)
            .filter(isLarge)
            .map((binder) => binder.local),
        });
      }
  }
  return samplers.size === 0 || needsAllValues(model)
    ? model
    : { ...model, sampling: { maxEnumerated, samplers, known } };
}

/** Whether anything but one execution of `except` can discard a branch of the action. */
function mayBlock({ networks }: Model, action: Action, statements: readonly Stmt[], except: object): boolean {
  return (
    action.rounds !== undefined ||
    statements.some((statement) => {
      if (statement.kind === "for") return statementsIn(statement.body).some((inner) => inner === except);
      if (statement.kind !== "send")
        return statement.kind === "require" || (statement.kind === "pick" && statement !== except);
      const { overflow, handshake } = networks[statement.message.network]!;
      return handshake === true || overflow === "block";
    })
  );
}
