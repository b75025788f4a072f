/**
 * Proves statically that the iterations of a loop commute. A synchronous round is treated as a loop over its processes.
 * An iteration is identified by its keys: the loop variables, or `self` in a round. Every location that is written must
 * be one of:
 * - *owned*: every access has the keys at the same positions in its path (`p.votes`, `next[p]`, `sent[p][v]`), so
 *   different iterations never touch the same location;
 * - *accumulated*: every iteration applies the same commutative update (`updates.ts`), and nothing reads it.
 * No iteration then depends on another. All early exits must also be of one kind, because if one iteration blocks and
 * another fails, the outcome depends on which runs first.
 * The analysis is conservative. Loops that it cannot prove are compared in different orders at run time.
 *
 * With up to five elements, all orders are compared. The forward and the reverse order would not be enough, since the
 * middle of three elements is the same in both. With more elements nothing is proved: the loop runs in name order, its
 * types get no symmetry reduction, and the verdict names the loop.
 */
import { unreachable } from "../../../base/support/index.ts";
import { canFail } from "../model/failing.ts";
import type { Expr, Local, Model, RoundHandler, StateRead, Stmt } from "../model/model.ts";
import { partsOf } from "../model/parts.ts";
import { includes } from "../model/relations.ts";
import { cardinality } from "../model/type-facts.ts";
import { isConstant } from "../model/type-values.ts";
import type { Type } from "../model/types.ts";
import { type Access, accessOf, isReadOf, isSameStep, type Root, type Step } from "./locations.ts";
import { accessTo, plainStore, type Store, storeOf, type Target } from "./stores.ts";
import { canUpdateFail, isBasicUpdate, unchecked, updateOf } from "./updates.ts";

/** Maps the locals in scope (by id) and `self` to the index of the iteration key that they hold. */
type KeyBindings = ReadonlyMap<number | "self", number>;

interface Write {
  readonly steps: readonly Step[];
  /** The positions of the iteration keys in the path. Undefined if a key is missing. */
  readonly positions?: string;
  /** The kind of update, if it is commutative. */
  readonly update?: string;
}

interface Read {
  readonly expr: Expr;
  readonly names: KeyBindings;
  /** For an idempotent operand of an update: the updated location. */
  readonly mergedInto?: Access;
}

export type Loop = Extract<Stmt, { kind: "for" }>;
/** Whether a loop is proved to be order-independent. */
type IsProved = (loop: Loop) => boolean;

/** Whether the iterations of a loop provably commute. `isProved` answers the same question for nested loops. */
export function iterationsCommute({ binders, body }: Loop, model: Model, isProved: IsProved): boolean {
  const effects = new IterationEffects(binders.length, model, isProved);
  effects.declare(binders.map(({ local }) => local));
  // A sequence or bag may contain duplicates, so its loop variables do not identify an iteration.
  const distinct = binders.every(({ domain }) => domain.type.kind === "set");
  const names = new Map(distinct ? binders.map(({ local }, at) => [local.id, at] as const) : []);
  return effects.run(body, names) && effects.commute();
}

/** Whether the processes of a round provably commute. */
export function roundCommutes(rounds: readonly RoundHandler[], model: Model, isProved: IsProved): boolean {
  const effects = new IterationEffects(1, model, isProved);
  // A guard reads the state before the round, so only its errors can depend on the order.
  if (!model.hasBasicOrderProofs && rounds.some(({ guard }) => guard && canFail(guard))) effects.mayFail();
  return rounds.every(({ body }) => effects.run(body, new Map([["self", 0]]), true)) && effects.commute();
}

/** Collects the reads, writes and early exits of an iteration, statement by statement. */
class IterationEffects {
  readonly #nameCount: number;
  readonly #model: Model;
  readonly #isProved: IsProved;
  readonly #written = new Map<Root, Write[]>();
  /** The locals of which each iteration has its own. */
  readonly #declared = new Set<Root>();
  readonly #readings: Read[] = [];
  /** The ways in which an iteration can exit early. */
  readonly #earlyExits = new Set<"failed" | "blocked" | "cut">();

  constructor(nameCount: number, model: Model, isProved: IsProved) {
    this.#nameCount = nameCount;
    this.#model = model;
    this.#isProved = isProved;
  }

  /**
   * Records the effects of `statements`. Returns false for an unsupported statement. `leaves` means that an early
   * return ends only these statements, not the whole loop.
   */
  run(statements: readonly Stmt[], names: KeyBindings, leaves = false): boolean {
    for (const [at, statement] of statements.entries()) {
      // The scope of a `let` is the rest of the block.
      const block = statement.kind === "let" ? statements.slice(at) : [statement];
      const store = this.#model.hasBasicOrderProofs ? undefined : storeOf(block);
      if (store) this.#assign(store, names);
      else if (!this.#runOne(statement, names, leaves)) return false;
      if (store && statement.kind === "let") break;
    }
    return true;
  }

  #runOne(statement: Stmt, names: KeyBindings, leaves: boolean): boolean {
    const read = (...exprs: readonly Expr[]) => this.#readings.push(...exprs.map((expr) => ({ expr, names })));
    switch (statement.kind) {
      case "assign":
      case "setLocal":
        if (statement.kind === "setLocal" && statement.declares) this.#declared.add(statement.local);
        this.#assign(plainStore(statement), names);
        return true;
      case "let":
        this.#declared.add(statement.local);
        read(statement.value);
        return true;
      case "if":
        read(statement.condition);
        return this.run(statement.then, names, leaves) && this.run(statement.otherwise, names, leaves);
      case "match":
        read(statement.subject);
        this.declare(statement.arms.flatMap(({ binds }) => binds));
        return statement.arms.every((arm) => this.run(arm.body, names, leaves));
      case "for":
      case "pick": {
        this.declare(statement.binders.map(({ local }) => local));
        const mergedInto =
          statement.kind === "for" && !this.#model.hasBasicOrderProofs ? unionTarget(statement) : undefined;
        for (const { domain } of statement.binders) this.#readings.push({ expr: domain, names, mergedInto });
        if (statement.where) read(statement.where);
        if (statement.kind === "pick" && !alwaysHasChoice(statement)) this.#earlyExits.add("blocked");
        // An order-dependent inner loop makes the iteration fail.
        if (statement.kind === "for" && !this.#isProved(statement)) this.#earlyExits.add("failed");
        return this.run(statement.body, names, leaves);
      }
      case "send":
        read(...statement.fields, statement.from, statement.to);
        return this.#send(statement, names);
      case "discard":
        return false;
      case "require":
        read(statement.condition);
        this.#earlyExits.add(statement.cuts ? "cut" : "blocked");
        return true;
      case "assert":
        read(statement.condition);
        this.#earlyExits.add("failed");
        return true;
      case "call": {
        const { procedure } = statement;
        read(...statement.arguments);
        this.declare(procedure.parameters);
        return this.run(procedure.body, bindArguments(procedure.parameters, statement.arguments, names), true);
      }
      case "leave":
        return leaves;
      default:
        return unreachable(statement);
    }
  }

  /** Records that an iteration may fail outside its statements. */
  mayFail(): void {
    this.#earlyExits.add("failed");
  }

  /** Records locals that may differ between iterations. */
  declare(locals: readonly (Local | undefined)[]): void {
    for (const local of locals) if (local) this.#declared.add(local);
  }

  #assign({ place, value, conditions, key }: Store, names: KeyBindings): void {
    this.declare([key]);
    const access = accessTo(place);
    const { root, steps } = access;
    const isRecognized = !this.#model.hasBasicOrderProofs || isBasicUpdate(access, value);
    const update = isRecognized ? updateOf(access, value, conditions) : undefined;
    const write = { steps, positions: this.#positions(steps, names), update: update?.kind };
    this.#written.set(root, [...(this.#written.get(root) ?? []), write]);
    // An update's read of its own target is covered by the write, so it is not recorded.
    for (const expr of [...expressionsIn(steps), ...(update ? [] : [...conditions, value])])
      this.#readings.push({ expr, names });
    for (const { expr, isIdempotent } of update?.operands ?? [])
      this.#readings.push({ expr, names, mergedInto: isIdempotent ? access : undefined });
    if (canUpdateFail(value, update) || mayNotExist(place)) this.#earlyExits.add("failed");
  }

  /** Unordered networks do not record the order of sends. A FIFO channel must be owned by the iteration. */
  #send({ message, from, to }: Extract<Stmt, { kind: "send" }>, names: KeyBindings): boolean {
    const network = this.#model.networks[message.network];
    if (!network || network.overflow === "drop") return false;
    if (network.discipline === "synchronous") this.#earlyExits.add("failed");
    else if (network.capacity !== undefined)
      this.#earlyExits.add(network.overflow === "block" ? "blocked" : network.overflow === "bound" ? "cut" : "failed");
    return network.discipline !== "fifo" || this.#positions([from, to], names) !== undefined;
  }

  #positions(steps: Access["steps"], names: KeyBindings): string | undefined {
    const found = Array.from({ length: this.#nameCount }, (_none, name) =>
      steps.findIndex((step) => typeof step !== "string" && nameOf(step, names) === name),
    );
    return found.includes(-1) ? undefined : found.join();
  }

  commute(): boolean {
    const own = new Map<Root, string | undefined>();
    for (const [root, writings] of this.#written) {
      if (this.#declared.has(root)) continue;
      const [first] = writings;
      const isOwn = first?.positions !== undefined && writings.every(({ positions }) => positions === first.positions);
      const isUpdated = writings.every((one) => writings.every((other) => this.#updatesCommute(one, other)));
      if (!isOwn && !isUpdated) return false;
      own.set(root, isOwn ? first.positions : undefined);
    }
    if (this.#readings.some(({ expr }) => canFail(expr))) this.#earlyExits.add("failed");
    return (
      this.#earlyExits.size <= 1 &&
      this.#readings.every((read) => {
        const exprs = this.#readsPeer(read) ? expressionsIn(accessOf(read.expr)!.steps) : [read.expr];
        return exprs.every((expr) => this.#readsAreIndependent(expr, read.names, own, false));
      })
    );
  }

  /** Whether two writes are updates of one kind, or of different fields. */
  #updatesCommute(one: Write, other: Write): boolean {
    if (one.update !== undefined && one.update === other.update && one.steps.length === other.steps.length) return true;
    return (
      !this.#model.hasBasicOrderProofs &&
      one.steps.some(
        (step, at) => typeof step === "string" && typeof other.steps[at] === "string" && step !== other.steps[at],
      )
    );
  }

  /**
   * Recognizes `p.term` in `term := max(term, p.term)`. If all writes have the same owner or first index, such an operand
   * is either never written, or is the updated location and has no effect.
   */
  #readsPeer({ expr, names, mergedInto }: Read): boolean {
    const owner = mergedInto?.steps[0];
    // In a round, `self` differs between iterations.
    if (!mergedInto || typeof owner !== "object" || names.has("self")) return false;
    const isFixed =
      owner.kind === "local"
        ? !owner.local.isMutable && !this.#declared.has(owner.local)
        : isConstant(owner) || owner.kind === "self";
    return (
      isFixed &&
      isReadOf(mergedInto, expr, (one, other, at) => at === 0 || isSameStep(one, other)) &&
      this.#written.get(mergedInto.root)!.every(({ steps: [first] }) => first && isSameStep(first, owner))
    );
  }

  /**
   * Whether `expr` reads nothing that another iteration writes. Reads of the network or of other actions' guards are
   * assumed to conflict.
   */
  #readsAreIndependent(
    expr: Expr,
    names: KeyBindings,
    own: ReadonlyMap<Root, string | undefined>,
    past: boolean,
  ): boolean {
    const apart = (part: Expr, inner = names) => this.#readsAreIndependent(part, inner, own, past);
    switch (expr.kind) {
      case "sent":
      case "enabled":
      case "urgent":
        return false;
      case "old":
        // Locals have the same values inside `old`.
        return this.#readsAreIndependent(expr.operand, names, own, true);
      case "apply": {
        const { define, self } = expr;
        const inner = bindArguments(define.parameters, expr.arguments, names);
        const about = self ? nameOf(self, names) : names.get("self");
        if (about === undefined) inner.delete("self");
        else inner.set("self", about);
        return apart(define.body, inner) && partsOf(expr).every((part) => apart(part));
      }
      case "local":
      case "read":
      case "index":
      case "field": {
        const access = accessOf(expr);
        if (!access) return partsOf(expr).every((part) => apart(part));
        if (own.has(access.root) && (!past || "isMutable" in access.root)) {
          const positions = own.get(access.root);
          if (positions === undefined || this.#positions(access.steps, names) !== positions) return false;
        }
        return access.steps.every((step) => typeof step === "string" || apart(step));
      }
      case "inbox":
        return true;
      default:
        // The remaining kinds read the state only through their parts.
        return partsOf(expr satisfies Exclude<Expr, StateRead>).every((part) => apart(part));
    }
  }
}

/** The set `s` in `for e in domain { insert e into s }`. */
function unionTarget({ binders, where, body }: Loop): Access | undefined {
  const store = binders.length === 1 && !where ? storeOf(body) : undefined;
  if (!store || store.conditions.length > 0) return undefined;
  const value = unchecked(store.value);
  if (value.kind !== "builtin" || value.name !== "insert" || value.type.kind !== "set") return undefined;
  const [set, item] = value.arguments as readonly [Expr, Expr];
  const target = accessTo(store.place);
  return isReadOf(target, set) && item.kind === "local" && item.local === binders[0]!.local ? target : undefined;
}

const expressionsIn = (steps: readonly Step[]): readonly Expr[] => steps.filter((step) => typeof step !== "string");

const nameOf = (expr: Expr | undefined, names: KeyBindings): number | undefined =>
  expr?.kind === "local" ? names.get(expr.local.id) : expr?.kind === "self" ? names.get("self") : undefined;

/** The key bindings inside a call, where each parameter holds its argument. */
function bindArguments(
  parameters: readonly Local[],
  values: readonly Expr[],
  names: KeyBindings,
): Map<number | "self", number> {
  const inner = new Map(names);
  for (const [at, { id }] of parameters.entries()) {
    const name = nameOf(values[at], names);
    if (name === undefined) inner.delete(id);
    else inner.set(id, name);
  }
  return inner;
}

/** Whether the location may not exist: an index past the end of a sequence, or a key outside a map's domain. */
function mayNotExist({ root, path }: Target): boolean {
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

/** Whether there is always something to pick. */
const alwaysHasChoice = ({ binders, where }: Extract<Stmt, { kind: "pick" }>): boolean =>
  !where && binders.every(({ domain }) => domain.kind === "domain" && cardinality(domain.of) > 0);
