/**
 * Reduces the body of an action to the statements that decide whether it blocks, by backward slicing. The slice of
 * `jobs += 1; pick w in idle; remove w from idle` is `pick w in idle`, which can run although `jobs` is at its maximum.
 */
import { unreachable } from "../../../base/support/index.ts";
import { mentionedLocals } from "../model/mentions.ts";
import type { Action, Expr, Message, Model, Stmt, Variable } from "../model/model.ts";
import { expressionsOf } from "../model/parts.ts";
import { cardinality } from "../model/type-facts.ts";
import { accessesOf } from "./accesses.ts";

/** What later statements of the slice depend on. A number is the id of a local. `control` is whether they are reached. */
type Need = Variable | Message | number | "control";

/** Whether a statement may block, apart from the statements within it. */
export function mayBlock({ networks, sizes }: Model, statement: Stmt, previous: Stmt | undefined): boolean {
  switch (statement.kind) {
    case "require":
      return !statement.cuts;
    case "send": {
      const { overflow, capacity, handshake } = networks[statement.message.network]!;
      return !!handshake || (capacity !== undefined && overflow === "block");
    }
    case "pick":
      if (testsFresh(previous)) return false;
      // In a proof, the same domain may be empty at another size.
      return !!sizes || !!statement.where || !statement.binders.every(({ domain }) => isNeverEmpty(domain));
    default:
      return false;
  }
}

/** Whether this is the `require` that comes directly before `pick x in fresh(T)`. */
export const testsFresh = (statement: Stmt | undefined): boolean => statement?.kind === "require" && !!statement.cuts;

function isNeverEmpty(domain: Expr): boolean {
  if (domain.kind === "domain") return cardinality(domain.of) > 0;
  if (domain.kind !== "range" || domain.low.kind !== "literal" || domain.high.kind !== "literal") return false;
  return domain.low.value <= domain.high.value;
}

/**
 * Slices the bodies of an action and of the `receivers` of its handshake. `isWanted` selects among the statements that may
 * block. The slice also keeps all changes to `results`.
 */
export function sliceBodies(
  model: Model,
  action: Action,
  receivers: readonly Action[],
  isWanted: (statement: Stmt) => boolean,
  results: readonly (Variable | Message)[] = [],
): ReadonlyMap<Action, readonly Stmt[]> {
  const slicer = new Slicer(model, isWanted);
  const needs = new Set<Need>(results);
  const received = slicer.alternatives(receivers, needs);
  for (const { conditions, guard } of receivers)
    slicer.read([...conditions.map(({ condition }) => condition), ...(guard ? [guard] : [])], needs);
  return new Map([
    [action, slicer.block(action.body, needs)],
    ...receivers.map((receiver, at) => [receiver, received[at]!.body] as const),
  ]);
}

/** Each method takes what is needed after the code, and adds what the code that it keeps needs. */
class Slicer {
  readonly #model: Model;
  readonly #isWanted: (statement: Stmt) => boolean;

  constructor(model: Model, isWanted: (statement: Stmt) => boolean) {
    this.#model = model;
    this.#isWanted = isWanted;
  }

  block(statements: readonly Stmt[], needs: Set<Need>): readonly Stmt[] {
    const parts = [...statements.keys()]
      .reverse()
      .map((at) => this.#statement(statements[at]!, statements[at - 1], needs));
    return parts.reverse().flat();
  }

  alternatives<Arm extends { readonly body: readonly Stmt[] }>(arms: readonly Arm[], needs: Set<Need>): readonly Arm[] {
    const after = [...needs];
    return arms.map((arm) => {
      const own = new Set(after);
      const body = this.block(arm.body, own);
      for (const need of own) needs.add(need);
      return { ...arm, body };
    });
  }

  read(expressions: readonly Expr[], needs: Set<Need>): void {
    const { variables, messages, byzantine, attacker } = this.#model;
    for (const expr of expressions) {
      const { reads, queried, runsActions } = accessesOf(expr);
      // A query also counts the messages that can be forged, which depend on other variables and messages.
      const readsAll = runsActions || (queried.size > 0 && (byzantine || attacker));
      for (const need of readsAll ? [...variables, ...messages] : [...reads, ...queried]) needs.add(need);
      for (const id of mentionedLocals(expr)) needs.add(id);
    }
  }

  #statement(statement: Stmt, previous: Stmt | undefined, needs: Set<Need>): readonly Stmt[] {
    const isWanted = mayBlock(this.#model, statement, previous) && this.#isWanted(statement);
    if (statement.kind !== "pick") return this.#keep(this.#slice(statement, isWanted, needs), needs);
    const body = this.block(statement.body, needs);
    if (!isWanted && !statement.binders.some(({ local }) => needs.has(local.id))) return body;
    const test = testsFresh(previous) ? previous : undefined;
    return [...this.#keep(test, needs), ...this.#keep({ ...statement, body }, needs)];
  }

  #keep(statement: Stmt | undefined, needs: Set<Need>): readonly Stmt[] {
    if (!statement) return [];
    this.read(expressionsOf(statement), needs);
    needs.add("control");
    return [statement];
  }

  #messagesOn(network: number): readonly Message[] {
    return this.#model.messages.filter((message) => message.network === network);
  }

  #slice(statement: Exclude<Stmt, { kind: "pick" }>, isWanted: boolean, needs: Set<Need>): Stmt | undefined {
    const keptIf = (isKept: boolean): Stmt | undefined => (isKept ? statement : undefined);
    switch (statement.kind) {
      case "assign":
        return keptIf(needs.has(statement.place.root.variable));
      case "let":
      case "setLocal":
        return keptIf(needs.has(statement.local.id));
      case "require":
        return keptIf(isWanted);
      case "assert":
        return undefined;
      case "leave":
        return keptIf(needs.has("control"));
      case "discard":
        return keptIf(this.#messagesOn(statement.network).some((message) => needs.has(message)));
      case "send": {
        if (!isWanted && !needs.has(statement.message)) return undefined;
        const { id, overflow, handshake } = this.#model.networks[statement.message.network]!;
        const dependsOnLoad = handshake || overflow === "block" || overflow === "drop";
        if (dependsOnLoad) for (const message of this.#messagesOn(id)) needs.add(message);
        return statement;
      }
      case "if": {
        const arms = this.alternatives([{ body: statement.then }, { body: statement.otherwise }], needs);
        return arms.some(hasCode) ? { ...statement, then: arms[0]!.body, otherwise: arms[1]!.body } : undefined;
      }
      case "match": {
        const arms = this.alternatives(statement.arms, needs);
        return arms.some(hasCode) ? { ...statement, arms } : undefined;
      }
      case "for": {
        const { invariants: _, ...loop } = statement;
        // An iteration may need what the one before it computes.
        for (;;) {
          const { size } = needs;
          const sliced = { ...loop, body: this.block(statement.body, needs) };
          if (needs.size === size) return hasCode(sliced) ? sliced : undefined;
        }
      }
      case "call": {
        const { procedure } = statement;
        // A `return` in the procedure does not skip what follows the call.
        const isFollowed = needs.delete("control");
        const body = this.block(procedure.body, needs);
        if (isFollowed) needs.add("control");
        if (body.length === 0) return undefined;
        const isUsed = (_item: unknown, at: number): boolean => needs.has(procedure.parameters[at]!.id);
        const parameters = procedure.parameters.filter(isUsed);
        const sliced = { ...procedure, parameters, body };
        return { ...statement, procedure: sliced, arguments: statement.arguments.filter(isUsed) };
      }
      default:
        return unreachable(statement);
    }
  }
}

const hasCode = ({ body }: { readonly body: readonly Stmt[] }): boolean => body.length > 0;
