/**
 * Reduces the body of an action to the statements that decide whether it blocks, by backward slicing. The slice of
 * `jobs += 1; pick w in idle; remove w from idle` is `pick w in idle`, which can run although `jobs` is at its maximum.
 */
import { unreachable } from "../../../base/support/index.ts";
import type { Action, Expr, Local, Message, Model, Network, PathStep, Stmt, Variable } from "../model/model.ts";
import { expressionsOf } from "../model/parts.ts";
import { type Code, calledBodyOf, childrenOf } from "../model/traversal.ts";
import { cardinality } from "../model/type-facts.ts";
import { someValueOf } from "../model/type-values.ts";
import { accessesOf } from "./accesses.ts";

/**
 * What later statements of the slice depend on. A `Message` stands for its envelopes with their contents, a `Network`
 * only for its load. `control` is whether they are reached.
 */
type Need = Part | Message | Network | "control";

/** A component of a variable or a local. All indices count as one: `pools[k].idle` is `variable 3/[]/idle/`. */
type Part = `${string}/`;

const wholeVariable = ({ id }: Variable): Part => `variable ${id}/`;
const wholeLocal = ({ id }: Local): Part => `local ${id}/`;
const partAt = (whole: Part, path: readonly PathStep[]): Part =>
  path.reduce<Part>((part, step) => `${part}${step.kind === "field" ? step.name : "[]"}/`, whole);

/** Whether `part` contains a needed part, or lies within one. */
const isNeeded = (part: Part, needs: ReadonlySet<Need>): boolean =>
  [...needs].some((need) => typeof need === "string" && (need.startsWith(part) || part.startsWith(need)));

/** The parts that `expr` reads, also through definitions. */
function partsReadBy(expr: Expr): readonly Part[] {
  const found: Part[] = [];
  const visited = new Set<Code>();
  const visit = (code: Code, path: readonly PathStep[] = []): void => {
    const { span } = code;
    if (code.kind === "read") found.push(partAt(wholeVariable(code.variable), path));
    if (code.kind === "local") found.push(partAt(wholeLocal(code.local), path));
    if (code.kind === "field") visit(code.record, [{ kind: "field", name: code.name, span }, ...path]);
    else if (code.kind === "index") {
      visit(code.collection, [{ kind: "index", index: code.index, span }, ...path]);
      visit(code.index);
    } else if (!visited.has(code)) {
      visited.add(code);
      for (const inner of [...calledBodyOf(code), ...childrenOf(code)]) visit(inner);
    }
  };
  visit(expr);
  return found;
}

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
      // No other statement has a condition to wait for.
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
  const slicer = new Slicer(model, receivers, isWanted);
  const needs = new Set<Need>(results.map((one) => ("network" in one ? one : wholeVariable(one))));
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
  readonly #receivers: readonly Action[];
  readonly #isWanted: (statement: Stmt) => boolean;

  constructor(model: Model, receivers: readonly Action[], isWanted: (statement: Stmt) => boolean) {
    this.#model = model;
    this.#receivers = receivers;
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
      const { queried, runsActions } = accessesOf(expr);
      // A query also counts the messages that can be forged, which depend on other variables and messages.
      const readsAll = runsActions || (queried.size > 0 && (byzantine || attacker));
      for (const need of readsAll ? [...variables.map(wholeVariable), ...messages] : queried) needs.add(need);
      for (const part of partsReadBy(expr)) needs.add(part);
    }
  }

  #statement(statement: Stmt, previous: Stmt | undefined, needs: Set<Need>): readonly Stmt[] {
    const isWanted = mayBlock(this.#model, statement, previous) && this.#isWanted(statement);
    if (statement.kind !== "pick") return this.#keep(this.#slice(statement, isWanted, needs), needs);
    const body = this.block(statement.body, needs);
    if (!isWanted && !statement.binders.some(({ local }) => isNeeded(wholeLocal(local), needs))) return body;
    const test = testsFresh(previous) ? previous : undefined;
    return [...this.#keep(test, needs), ...this.#keep({ ...statement, body }, needs)];
  }

  #keep(statement: Stmt | undefined, needs: Set<Need>): readonly Stmt[] {
    if (!statement) return [];
    this.read(expressionsOf(statement), needs);
    needs.add("control");
    return [statement];
  }

  /** Replaces the fields that nothing reads with constants, so that `send Job { id: jobs }` does not need `jobs`. */
  #withoutUnreadFields(send: Extract<Stmt, { kind: "send" }>, needs: ReadonlySet<Need>): Stmt {
    const { message, span } = send;
    const { discipline } = this.#model.networks[message.network]!;
    // Other networks merge equal envelopes. In a proof, the constant may not belong to the type at another size.
    if ((discipline !== "unordered" && discipline !== "fifo") || this.#model.sizes || needs.has(message)) return send;
    const contents = this.#receivers.flatMap(({ receives }) => (receives?.message === message ? receives.content : []));
    const fields = send.fields.map((value, at) => {
      const { name, type } = message.fields[at]!;
      const isRead = contents.some((content) => isNeeded(`${wholeLocal(content)}${name}/`, needs));
      return isRead ? value : (someValueOf(type, span) ?? value);
    });
    return { ...send, fields };
  }

  #slice(statement: Exclude<Stmt, { kind: "pick" }>, isWanted: boolean, needs: Set<Need>): Stmt | undefined {
    const keptIf = (isKept: boolean): Stmt | undefined => (isKept ? statement : undefined);
    switch (statement.kind) {
      case "assign":
        return keptIf(isNeeded(partAt(wholeVariable(statement.place.root.variable), statement.place.path), needs));
      case "let":
      case "setLocal":
        return keptIf(isNeeded(wholeLocal(statement.local), needs));
      case "require":
        return keptIf(isWanted);
      case "assert":
        return undefined;
      case "leave":
        return keptIf(needs.has("control"));
      case "discard": {
        const messages = this.#model.messages.filter(({ network }) => network === statement.network);
        return keptIf([this.#model.networks[statement.network]!, ...messages].some((need) => needs.has(need)));
      }
      case "send": {
        const network = this.#model.networks[statement.message.network]!;
        if (!isWanted && !needs.has(statement.message) && !needs.has(network)) return undefined;
        if (network.handshake || network.overflow === "block" || network.overflow === "drop") needs.add(network);
        return this.#withoutUnreadFields(statement, needs);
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
        const isUsed = (_item: unknown, at: number): boolean => isNeeded(wholeLocal(procedure.parameters[at]!), needs);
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
