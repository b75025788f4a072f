/**
 * Rows that provably commute: the iterations of a loop, or the processes of a round. A row is told from all others by its
 * names (what the loop binds; `self` of a round). Each place that is written must be of one of two kinds:
 *
 * - *own*: all rows reach it with their names at the same positions of its path (`p.votes`, `next[p]`, `sent[p][v]`), so no
 *   row ever touches what another one does;
 * - *updated*: all rows do the same to it, something whose order does not count (insert, remove, count in one direction,
 *   store one constant), and nothing reads it.
 *
 * So what a row does depends on nothing that the others do. How rows end early has to be of one kind: where one row blocks
 * and another one fails, the first decides. Conservative: what is not recognised is compared when it runs.
 */
import { canFail } from "../model/failing.ts";
import type { Expr, Local, Model, PathStep, Place, RoundHandler, StateRead, Stmt, Variable } from "../model/model.ts";
import { partsOf } from "../model/parts.ts";
import { includes } from "../model/relations.ts";
import { cardinality } from "../model/type-facts.ts";
import { constantText, isConstant } from "../model/type-values.ts";
import type { Type } from "../model/types.ts";

/** Which of the row's names a name stands for here: those of locals by id. */
type Names = ReadonlyMap<number | "self", number>;

interface Access {
  readonly root: Variable;
  /** The owner, if there is one, and then the path: expressions, and names of fields. */
  readonly steps: readonly (Expr | string)[];
}

interface Writing {
  /** At which steps the row's names stand; undefined where one is missing. */
  readonly positions?: string;
  /** What is done to the place, where the order of doing it does not count. */
  readonly update?: string;
}

interface Reading {
  readonly expr: Expr;
  readonly names: Names;
}

export type Loop = Extract<Stmt, { kind: "for" }>;
/** Whether the order of a loop's rows is known not to count. */
type IsProved = (loop: Loop) => boolean;

/** `isProved`: of the loops in its body. */
export function iterationsCommute({ binders, body }: Loop, model: Model, isProved: IsProved): boolean {
  const rows = new Rows(binders.length, model, isProved);
  // What is not a set may hold something twice: then names do not tell its rows apart.
  const distinct = binders.every(({ domain }) => domain.type.kind === "set");
  const names = new Map(distinct ? binders.map(({ local }, at) => [local.id, at] as const) : []);
  return rows.run(body, names) && rows.commute();
}

/** Whether the processes of a round do not notice each other. */
export function roundCommutes(rounds: readonly RoundHandler[], model: Model, isProved: IsProved): boolean {
  const rows = new Rows(1, model, isProved);
  return rounds.every(({ body }) => rows.run(body, new Map([["self", 0]]), true)) && rows.commute();
}

/** What all rows do, gathered statement by statement. */
class Rows {
  readonly #nameCount: number;
  readonly #model: Model;
  readonly #isProved: IsProved;
  readonly #written = new Map<Variable, Writing[]>();
  readonly #readings: Reading[] = [];
  /** Ways to end a row early. */
  readonly #endings = new Set<"failed" | "blocked" | "cut">();

  constructor(nameCount: number, model: Model, isProved: IsProved) {
    this.#nameCount = nameCount;
    this.#model = model;
    this.#isProved = isProved;
  }

  /** Notes what statements do; false for what is not recognised. `leaves`: leaving them does not end what all rows are in. */
  run(statements: readonly Stmt[], names: Names, leaves = false): boolean {
    return statements.every((statement) => this.#runOne(statement, names, leaves));
  }

  #runOne(statement: Stmt, names: Names, leaves: boolean): boolean {
    const read = (...exprs: readonly Expr[]) => this.#readings.push(...exprs.map((expr) => ({ expr, names })));
    switch (statement.kind) {
      case "assign":
        this.#assign(statement.place, statement.value, names);
        return true;
      case "let":
        read(statement.value);
        return true;
      case "if":
        read(statement.condition);
        return this.run(statement.then, names, leaves) && this.run(statement.otherwise, names, leaves);
      case "match":
        read(statement.subject);
        return statement.arms.every((arm) => this.run(arm.body, names, leaves));
      case "for":
      case "pick": {
        read(...statement.binders.map(({ domain }) => domain), ...(statement.where ? [statement.where] : []));
        if (statement.kind === "pick" && !alwaysFinds(statement)) this.#endings.add("blocked");
        // Where the inner loop's order counts, the row fails.
        if (statement.kind === "for" && !this.#isProved(statement)) this.#endings.add("failed");
        return this.run(statement.body, names, leaves);
      }
      case "send":
        read(...statement.fields, statement.from, statement.to);
        return this.#send(statement, names);
      case "require":
        read(statement.condition);
        this.#endings.add("blocked");
        return true;
      case "assert":
        read(statement.condition);
        this.#endings.add("failed");
        return true;
      case "call": {
        const { procedure } = statement;
        read(...statement.arguments);
        return this.run(procedure.body, passed(procedure.parameters, statement.arguments, names), true);
      }
      case "leave":
        return leaves;
      default:
        return false;
    }
  }

  #assign(place: Place, value: Expr, names: Names): void {
    const access = accessTo(place);
    const writing = { positions: this.#positions(access.steps, names), update: undefined as string | undefined };
    const update = updateOf(access, value);
    if (update) writing.update = `${update.what}, ${access.steps.length}`;
    const known = this.#written.get(access.root);
    if (known) known.push(writing);
    else this.#written.set(access.root, [writing]);
    const steps = access.steps.filter((step) => typeof step !== "string");
    // What an update reads of its place goes the same way as what it writes.
    for (const expr of [...steps, ...(update ? update.operands : [value])]) this.#readings.push({ expr, names });
    if (canFail(value) || leadsAstray(place)) this.#endings.add("failed");
  }

  /** Bags and sets do not know what came first; a queue has to belong to the row. */
  #send({ message, from, to }: Extract<Stmt, { kind: "send" }>, names: Names): boolean {
    const network = this.#model.networks[message.network];
    if (!network || network.overflow === "drop") return false;
    if (network.discipline === "synchronous") this.#endings.add("failed");
    else if (network.capacity !== undefined)
      this.#endings.add(network.overflow === "block" ? "blocked" : network.overflow === "bound" ? "cut" : "failed");
    return network.discipline !== "fifo" || this.#positions([from, to], names) !== undefined;
  }

  #positions(steps: Access["steps"], names: Names): string | undefined {
    const found = Array.from({ length: this.#nameCount }, (_none, name) =>
      steps.findIndex((step) => typeof step !== "string" && nameOf(step, names) === name),
    );
    return found.includes(-1) ? undefined : found.join();
  }

  commute(): boolean {
    const own = new Map<Variable, string | undefined>();
    for (const [root, writings] of this.#written) {
      const [first] = writings;
      const isOwn = first?.positions !== undefined && writings.every(({ positions }) => positions === first.positions);
      const isUpdated = first?.update !== undefined && writings.every(({ update }) => update === first.update);
      if (!isOwn && !isUpdated) return false;
      own.set(root, isOwn ? first.positions : undefined);
    }
    if (this.#readings.some(({ expr }) => canFail(expr))) this.#endings.add("failed");
    return (
      this.#endings.size <= 1 && this.#readings.every(({ expr, names }) => this.#readsApart(expr, names, own, false))
    );
  }

  /** Whether nothing is read that another row writes; networks and other actions are not looked into. */
  #readsApart(expr: Expr, names: Names, own: ReadonlyMap<Variable, string | undefined>, past: boolean): boolean {
    const apart = (part: Expr, inner = names) => this.#readsApart(part, inner, own, past);
    switch (expr.kind) {
      case "sent":
      case "enabled":
      case "urgent":
        return false;
      case "old":
        // Names keep their values in the state before the step.
        return this.#readsApart(expr.operand, names, own, true);
      case "apply": {
        const { define, self } = expr;
        const inner = passed(define.parameters, expr.arguments, names);
        const about = self ? nameOf(self, names) : names.get("self");
        if (about === undefined) inner.delete("self");
        else inner.set("self", about);
        return apart(define.body, inner) && partsOf(expr).every((part) => apart(part));
      }
      case "read":
      case "index":
      case "field": {
        const access = accessOf(expr);
        if (!access) return partsOf(expr).every((part) => apart(part));
        if (own.has(access.root) && !past) {
          const positions = own.get(access.root);
          if (positions === undefined || this.#positions(access.steps, names) !== positions) return false;
        }
        return access.steps.every((step) => typeof step === "string" || apart(step));
      }
      case "inbox":
        return true;
      default:
        return partsOf(expr satisfies Exclude<Expr, StateRead>).every((part) => apart(part));
    }
  }
}

const nameOf = (expr: Expr | undefined, names: Names): number | undefined =>
  expr?.kind === "local" ? names.get(expr.local.id) : expr?.kind === "self" ? names.get("self") : undefined;

/** The names where parameters stand for what they are given. */
function passed(parameters: readonly Local[], values: readonly Expr[], names: Names): Map<number | "self", number> {
  const inner = new Map(names);
  for (const [at, { id }] of parameters.entries()) {
    const name = nameOf(values[at], names);
    if (name === undefined) inner.delete(id);
    else inner.set(id, name);
  }
  return inner;
}

function accessTo({ root, path }: Place): Access {
  const steps = path.map((step: PathStep) => (step.kind === "field" ? step.name : step.index));
  return { root: root.variable, steps: root.owner ? [root.owner, ...steps] : steps };
}

/** Whether there may be no such place: an index beyond a sequence's end, a key that the map does not have. */
function leadsAstray({ root, path }: Place): boolean {
  let type: Type | undefined = root.variable.type;
  for (const step of path) {
    if (step.kind === "index") {
      if (type?.kind !== "map" || !includes(type.key, step.index.type)) return true;
      type = type.value;
    } else if (type?.kind === "record") type = type.fields.find(({ name }) => name === step.name)?.type;
    else type = type?.kind === "tuple" ? type.items[Number(step.name)] : undefined;
  }
  return false;
}

/** What a chain of indices and fields reads, if it starts at a place. */
function accessOf(expr: Expr): Access | undefined {
  if (expr.kind === "read") return { root: expr.variable, steps: expr.owner ? [expr.owner] : [] };
  if (expr.kind !== "index" && expr.kind !== "field") return undefined;
  const inner = accessOf(expr.kind === "index" ? expr.collection : expr.record);
  return inner && { root: inner.root, steps: [...inner.steps, expr.kind === "index" ? expr.index : expr.name] };
}

function isSamePlace(left: Access, right: Access | undefined): boolean {
  return (
    right !== undefined &&
    left.root === right.root &&
    left.steps.length === right.steps.length &&
    left.steps.every((step, at) => step === right.steps[at])
  );
}

/** Changes of a place that come to the same in any order, also to whether one of them does not fit. */
function updateOf(
  place: Access,
  value: Expr,
): { readonly what: string; readonly operands: readonly Expr[] } | undefined {
  const stored = value.kind === "checked" ? value.operand : value;
  if (isConstant(stored)) return { what: `:= ${constantText(stored)}`, operands: [] };
  if (stored.kind === "builtin" && (stored.name === "insert" || stored.name === "remove")) {
    const [collection, item] = stored.arguments;
    if (!collection || !item || !isSamePlace(place, accessOf(collection)) || collection.type.kind === "seq")
      return undefined;
    return { what: stored.name, operands: [item] };
  }
  if (stored.kind === "arithmetic" && (stored.operator === "+" || stored.operator === "-")) {
    const { left, right, operator } = stored;
    if (right.type.kind !== "int" || !isSamePlace(place, accessOf(left))) return undefined;
    const { low, high } = right.type;
    if (low < 0 && high > 0) return undefined;
    return { what: low >= 0 === (operator === "+") ? "up" : "down", operands: [right] };
  }
  return undefined;
}

/** Whether there is always something to pick. */
const alwaysFinds = ({ binders, where }: Extract<Stmt, { kind: "pick" }>): boolean =>
  !where && binders.every(({ domain }) => domain.kind === "domain" && cardinality(domain.of) > 0);
