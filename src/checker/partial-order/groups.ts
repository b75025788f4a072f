/**
 * Divides the steps of a model into groups. A group is an action with one process, one value for each parameter whose
 * domain is constant, and one route if it delivers or loses a message. In a ring, `on Token` has one group per node.
 *
 * The first conjuncts of a handler's guard are evaluated even if it has no message, and may fail. So a handler also has
 * a group without a route, which has no steps and stands for those errors.
 */
import { assert, cached } from "../../base/support/index.ts";
import { type Action, allCodeIn, canFail, type Expr, type Model } from "../../language/ir/index.ts";
import { equal, type Label, requirementsOf } from "../interpreter/index.ts";
import { type Cell, cellOf, nameOf, type Route } from "./cells.ts";
import { type Context, contextOf, withLocal } from "./constants.ts";
import { type Analysis, Footprint, type Write } from "./footprints.ts";

/** A formula whose locals all have known values, so that it can be evaluated in any state. */
export interface Test {
  readonly formula: Expr;
  readonly context: Context;
  readonly reads: readonly Cell[];
}

export interface Group {
  readonly action: Action;
  readonly context: Context;
  /** The route of the message that its steps deliver or lose. */
  readonly route: Route | undefined;
  /** What it reads outside its tests. */
  readonly reads: readonly Cell[];
  readonly writes: readonly Write[];
  readonly sends: readonly Route[];
  /** Conjuncts of the guard and of the implicit conditions. While one is false, the group has no step and no error. */
  readonly tests: readonly Test[];
}

export const testOf = (analysis: Analysis, formula: Expr, context: Context): Test => ({
  formula,
  context,
  reads: new Footprint(analysis).read([formula], context).reads,
});

/**
 * Names a construct of the model that footprints do not cover, if there is one. Every step then counts as dependent on
 * every other, which leaves nothing to reduce.
 */
export function unsupportedConstruct(model: Model): string | undefined {
  const { byzantine, attacker, networks, actions, properties, constraints } = model;
  const isSet = (network: number) => networks[network]!.discipline === "set";
  if (byzantine) return "Byzantine processes";
  if (attacker) return "an attacker";
  if (networks.some(({ discipline }) => discipline === "synchronous")) return "rounds";
  if (networks.some(({ id, capacity }) => isSet(id) && capacity !== undefined))
    return "a `set` network with a capacity";
  for (const { kind, affectedMessages = [] } of actions) {
    if (!knownKinds.has(kind)) return `\`${kind}\``;
    if (kind === "loss" && affectedMessages.some(({ network }) => isSet(network))) return "a `set` network with loss";
  }
  const code = allCodeIn([actions, properties.map(({ formula }) => formula), constraints]);
  const query = code.find(({ kind }) => kind === "enabled" || kind === "urgent");
  return query && `\`${query.kind}\``;
}

const knownKinds: ReadonlySet<Action["kind"]> = new Set([
  "action",
  "step",
  "handler",
  "tick",
  "drift",
  "crash",
  "restart",
  "loss",
  "partition",
  "heal",
  "pause",
  "resume",
]);

export class Groups {
  readonly all: Group[] = [];
  readonly #analysis: Analysis;
  /** The groups by action, process and route. They differ in their parameters. */
  readonly #byActor = new Map<string, Group[]>();

  /** Networks start empty, so only the routes that some group sends on need groups that receive from them. */
  constructor(analysis: Analysis) {
    this.#analysis = analysis;
    const { model } = analysis.machine;
    for (const action of model.actions)
      for (const self of action.process?.members ?? [undefined]) this.#add(action, self, undefined);
    const routes = new Set<string>();
    // The loop also visits the groups that it adds.
    for (const { sends } of this.all)
      for (const route of sends) {
        const name = nameOf(cellOf(route));
        if (routes.has(name)) continue;
        routes.add(name);
        for (const action of model.actions)
          if (action.affectedMessages?.includes(route.message)) this.#add(action, undefined, route);
          else if (action.receives?.message === route.message && action.process?.members.includes(route.to))
            this.#add(action, route.to, route);
      }
  }

  /** Returns the group of a step. */
  of({ action, self, envelope, parameters }: Label): Group {
    const group = this.#byActor.get(actorOf(action, self, envelope))?.find(({ context }) =>
      action.parameters.every(({ local }, at) => {
        const value = context.locals.get(local.id);
        return value === undefined || equal(value, parameters[at]!.value);
      }),
    );
    assert(group, "every step belongs to a group");
    return group;
  }

  #add(action: Action, self: string | undefined, route: Route | undefined): void {
    const analysis = this.#analysis;
    const { constants } = analysis;
    const { early, late } = requirementsOf(action);
    const domains = action.parameters.map(({ domain }) => domain);
    const { receives, affectedMessages } = action;
    const start = receives && route ? withLocal(contextOf(self), receives.sender, route.from) : contextOf(self);
    const hasSteps = route !== undefined || !(receives || affectedMessages);
    const contexts = new Footprint(analysis).bind(action.parameters, undefined, start);
    // Without any values for its parameters, an action can still fail in its first conjuncts.
    for (const context of contexts.length > 0 ? contexts : [start]) {
      const isFallible = (expr: Expr) => canFail(expr) && constants.evaluate(expr, context) === undefined;
      // A false conjunct rules out an error only if nothing that is evaluated before it can fail.
      const inOrder = [...early, ...domains, ...(hasSteps ? late : [])];
      const firstFallible = inOrder.findIndex(isFallible);
      if (!hasSteps && firstFallible < 0) continue;
      const conjuncts = inOrder
        .slice(0, firstFallible < 0 ? undefined : firstFallible + 1)
        .filter((expr) => !domains.includes(expr) && constants.isClosed(expr, context));
      if (conjuncts.some((conjunct) => constants.evaluate(conjunct, context) === false)) continue;
      const footprint = new Footprint(analysis).read(
        inOrder.filter((expr) => !conjuncts.includes(expr)),
        context,
      );
      if (hasSteps) footprint.read([action.bound], context).run(action.body, context);
      const { reads, writes, sends } = footprint;
      const tests = conjuncts.map((formula) => testOf(analysis, formula, context));
      const group = { action, context, route, reads, writes, sends, tests };
      this.all.push(group);
      cached(this.#byActor, actorOf(action, self, route), () => []).push(group);
    }
  }
}

const actorOf = ({ id }: Action, self: string | undefined, route: Route | undefined): string =>
  route ? `${id} ${route.message.id} ${route.from}>${route.to}` : `${id} ${self}`;
