/**
 * The typing rules of the lowered model, for one expression or statement at a time. The evaluators trust the types: the
 * engine packs a value into the bits of its destination without a test, unless a `checked` node asks for one.
 */
import { type Span, spanText } from "../../../src/base/source/index.ts";
import { unreachable } from "../../../src/base/support/index.ts";
import {
  allCodeIn,
  type Binder,
  bool,
  cardinality,
  compatible,
  type Expr,
  integer,
  type Local,
  type MatchArm,
  type Message,
  type Model,
  never,
  type PathStep,
  type ProcessKind,
  type Stmt,
  showType,
  type Type,
} from "../../../src/language/ir/index.ts";
import { join } from "../../../src/language/ir/model/relations.ts";

interface Typed {
  readonly type: Type;
  readonly span: Span;
}

const anyInteger = integer(-Infinity, Infinity);

export const setOf = (item: Type): Type => ({ kind: "set", item });
export const membersOf = (kind: ProcessKind): Type => ({ kind: "process", kinds: [kind] });
const itemOf = (type: Type): Type => ("item" in type ? type.item : never);

function fieldOf(type: Type, name: string): Type | undefined {
  if (type.kind === "record") return type.fields.find((field) => field.name === name)?.type;
  return type.kind === "tuple" ? type.items[Number(name)] : undefined;
}

/** The types of the fields of each case. */
function casesOf(type: Type): readonly (readonly Type[])[] {
  if (type.kind === "option") return [[], [type.item]];
  return type.kind === "variant" ? type.cases.map(({ fields }) => fields.map((field) => field.type)) : [];
}

/** Whether every value of `part` is one of `whole`. It does not use `includes`, by which the lowering omits checks. */
function isSubtype(part: Type, whole: Type): boolean {
  if (part === whole) return true;
  switch (part.kind) {
    case "never":
      return true;
    case "bool":
      return whole.kind === "bool";
    case "int":
      return whole.kind === "int" && (part.low > part.high || (whole.low <= part.low && part.high <= whole.high));
    case "variant":
    case "symmetric":
      return false;
    case "process":
      return whole.kind === "process" && part.kinds.every((kind) => whole.kinds.includes(kind));
    case "record":
      return (
        compatible(part, whole) && part.fields.every(({ name, type }) => isSubtype(type, fieldOf(whole, name) ?? never))
      );
    case "tuple":
      return (
        compatible(part, whole) && part.items.every((type, at) => isSubtype(type, fieldOf(whole, `${at}`) ?? never))
      );
    case "option":
      return whole.kind === "option" && isSubtype(part.item, whole.item);
    case "set":
      return (
        whole.kind === "set" &&
        isSubtype(part.item, whole.item) &&
        (whole.max === undefined || Math.min(part.max ?? Infinity, cardinality(part.item)) <= whole.max)
      );
    case "seq":
    case "bag":
      return whole.kind === part.kind && isSubtype(part.item, whole.item) && part.max <= whole.max;
    case "map":
      return (
        whole.kind === "map" &&
        isSubtype(part.key, whole.key) &&
        isSubtype(whole.key, part.key) &&
        isSubtype(part.value, whole.value)
      );
    default:
      return unreachable(part);
  }
}

export class TypingRules {
  readonly errors: { readonly message: string; readonly span: Span }[] = [];
  readonly #model: Model;
  /** The `var`s and accumulators that have no declared type. */
  readonly #inferred = new Set<Local>();
  /** Expressions whose value is never built: a set literal after `in`, and the read of a field that its case lacks. */
  readonly #unbuilt = new Set<Expr>();

  constructor(model: Model) {
    this.#model = model;
  }

  require(holds: unknown, { span }: { readonly span: Span }, message: string): void {
    if (!holds) this.errors.push({ message, span });
  }

  /** Requires that `value`, if there is one, can be stored as `type` without a check. */
  fits(value: Typed | undefined, type: Type, what: string): void {
    if (value && !isSubtype(value.type, type))
      this.require(false, value, `${what}: ${showType(value.type)} does not fit ${showType(type)}`);
  }

  /** Requires that `value`, if there is one, has `type` apart from ranges, capacities and process types. */
  comparable(value: Typed | undefined, type: Type, what: string): void {
    if (value?.type.kind === "process" && type.kind === "process") return;
    if (value && !compatible(value.type, type))
      this.require(false, value, `${what}: ${showType(value.type)} is not comparable with ${showType(type)}`);
  }

  conditions(...values: readonly (Typed | undefined)[]): void {
    for (const value of values) this.fits(value, bool, "condition");
  }

  binders(binders: readonly Binder[], where?: Expr): void {
    for (const { local, domain } of binders) {
      this.#hasKind(domain, "set", "seq", "bag");
      this.#itemsFit(domain, local.type, "bound variable");
    }
    this.conditions(where);
  }

  #integers(...values: readonly (Typed | undefined)[]): void {
    for (const value of values) this.fits(value, anyInteger, "integer");
  }

  #hasKind(value: Typed, ...kinds: readonly Type["kind"][]): void {
    const { kind } = value.type;
    this.require(kind === "never" || kinds.includes(kind), value, `${kind} in place of ${kinds.join(" or ")}`);
  }

  #itemsFit({ type, span }: Typed, item: Type, what: string): void {
    this.fits({ type: itemOf(type), span }, item, what);
  }

  /** Requires that the type of `expr` has room for its values, which are of `type`. */
  #yields(expr: Expr, type: Type | undefined): void {
    this.require(type, expr, `${expr.kind} of an operand that has none`);
    if (type) this.fits({ type, span: expr.span }, expr.type, `result of ${expr.kind}`);
  }

  #allFit(at: Expr | Stmt, values: readonly Expr[], types: readonly Type[] | undefined, what: string): void {
    this.require(values.length === types?.length, at, `${what}: wrong count`);
    for (const [index, type] of (types ?? []).entries()) this.fits(values[index], type, what);
  }

  #owner(at: Expr | Stmt, owner: Expr | undefined, process: ProcessKind | undefined): void {
    this.require(!owner === !process, at, process ? "missing owner" : "owner of a global");
    if (process) this.fits(owner, membersOf(process), "owner");
  }

  /** The type of the component at `path`. The evaluators check every index. */
  #follow(root: Type, path: readonly PathStep[]): Type {
    return path.reduce((type, step): Type => {
      if (step.kind === "field") {
        this.require(fieldOf(type, step.name), step, "unknown field");
        return fieldOf(type, step.name) ?? never;
      }
      this.#hasKind({ type, span: step.span }, "map", "seq");
      this.comparable(step.index, type.kind === "map" ? type.key : anyInteger, "key");
      return type.kind === "map" ? type.value : itemOf(type);
    }, root);
  }

  #arms(subject: Expr, arms: readonly MatchArm<unknown>[]): void {
    if (arms.some(({ caseIndex }) => caseIndex !== undefined)) this.#hasKind(subject, "variant", "option");
    for (const [index, fields] of casesOf(subject.type).entries()) {
      const arm = arms.find(({ caseIndex = index }) => caseIndex === index);
      // The monitor of a history omits `None` where it cannot occur.
      this.require(arm || (subject.type.kind === "option" && index === 0), subject, "case without an arm");
      for (const [at, local] of (arm?.binds ?? []).entries())
        if (local) this.fits({ type: fields[at]!, span: subject.span }, local.type, "pattern variable");
    }
  }

  #pattern({ message, fields }: { readonly message: Message; readonly fields: readonly (Expr | undefined)[] }): void {
    for (const [at, { type }] of message.fields.entries()) this.comparable(fields[at], type, "message field");
  }

  #network(at: Expr | Stmt, network: number, ...allowed: readonly string[]): void {
    const discipline = this.#model.networks[network]?.discipline ?? "missing";
    this.require(allowed.includes(discipline), at, `${at.kind} on a ${discipline} network`);
  }

  #declare({ local, span }: { readonly local: Local; readonly span: Span }, value: Expr): void {
    // Only the source text tells whether the type is declared.
    if (!/^[^=]*:/.test(spanText(span))) this.#inferred.add(local);
    this.fits(value, local.type, "local");
  }

  /** An inferred type has room only for as many updates as the code performs, so the type of an update may exceed it. */
  #update(local: Local, path: readonly PathStep[], value: Expr): void {
    const type = this.#follow(local.type, path);
    if (!this.#inferred.has(local)) this.fits(value, type, "local");
    else
      this.require(showType(join(type, value.type), false) === showType(type, false), value, "local: incomplete type");
  }

  /** The type of `process`, or for the sender of a received message, the types of the processes that send it. */
  #actualTypes(process: Expr): readonly Type[] {
    const { actions } = this.#model;
    const handler = actions.find(({ receives }) => process.kind === "local" && receives?.sender === process.local);
    if (!handler) return [process.type];
    return allCodeIn(actions).flatMap((code) =>
      code.kind === "send" && code.message === handler.receives?.message ? [code.from.type] : [],
    );
  }

  statement(statement: Stmt): void {
    switch (statement.kind) {
      case "assign": {
        const { root, path } = statement.place;
        this.require(this.#model.variables[root.variable.id] === root.variable, statement, "unknown variable");
        this.#owner(statement, root.owner, root.variable.process);
        // The environment tests its counters before it increments them.
        if (root.variable.role === "budget" || root.variable.role === "incarnation") this.#integers(statement.value);
        else this.fits(statement.value, this.#follow(root.variable.type, path), "assigned value");
        break;
      }
      case "let":
        this.fits(statement.value, statement.local.type, "local");
        break;
      case "setLocal":
        if (statement.declares) this.#declare(statement, statement.value);
        else this.#update(statement.local, statement.path, statement.value);
        break;
      case "if":
      case "require":
      case "assert":
        this.conditions(statement.condition);
        break;
      case "match":
        this.#arms(statement.subject, statement.arms);
        break;
      case "for":
      case "pick":
        this.binders(statement.binders, statement.where);
        break;
      case "send": {
        const { message, fields, from, to } = statement;
        this.#allFit(statement, fields, typesOf(message.fields), "message field");
        this.fits(from, message.from, "sender");
        if (to.type.kind === "set") this.#itemsFit(to, message.to, "receiver");
        else if (!isSubtype(to.type, message.to))
          for (const type of this.#actualTypes(to)) this.fits({ type, span: to.span }, message.to, "receiver");
        break;
      }
      case "discard":
        this.#network(statement, statement.network, "fifo", "unordered");
        this.#hasKind(statement.from, "process");
        this.#hasKind(statement.to, "process");
        break;
      case "call":
        this.#allFit(statement, statement.arguments, typesOf(statement.procedure.parameters), "argument");
        break;
      case "leave":
        break;
      default:
        unreachable(statement);
    }
  }

  /** Does not verify the bounds that are inferred for arithmetic and for the sizes of computed collections. */
  expression(expr: Expr): void {
    const { type } = expr;
    switch (expr.kind) {
      case "literal":
        this.#yields(expr, typeof expr.value === "number" ? integer(expr.value, expr.value) : bool);
        break;
      case "member": {
        const sorts = type.kind === "process" ? type.kinds : type.kind === "symmetric" ? [type] : [];
        this.require(sorts.flatMap(({ members }) => members).includes(expr.name), expr, "unknown member");
        break;
      }
      case "self":
        this.#hasKind(expr, "process");
        break;
      case "local":
        this.#yields(expr, expr.local.type);
        break;
      case "read":
        this.require(this.#model.variables[expr.variable.id] === expr.variable, expr, "unknown variable");
        // These flags are read only after a test of the owner's type.
        if (expr.variable.role !== "up" && expr.variable.role !== "paused")
          this.#owner(expr, expr.owner, expr.variable.process);
        this.#yields(expr, expr.variable.type);
        break;
      case "checked":
        this.comparable(expr.operand, type, "checked value");
        break;
      case "old":
        this.#yields(expr, expr.operand.type);
        break;
      case "not":
        this.conditions(expr, expr.operand);
        break;
      case "logic":
      case "temporal":
        this.require(expr.operands.length > 0, expr, "operator without operands");
        this.conditions(expr, ...expr.operands);
        break;
      case "quantifier":
        this.binders(expr.binders);
        this.conditions(expr, expr.body);
        break;
      case "if":
        this.conditions(expr.condition);
        for (const branch of [expr.then, expr.otherwise]) this.fits(branch, type, "branch");
        break;
      case "match":
        this.#arms(expr.subject, expr.arms);
        for (const { body, caseIndex = -1 } of expr.arms) {
          this.fits(body, type, "branch");
          const fields = expr.subject.type.kind === "variant" ? expr.subject.type.cases[caseIndex]?.fields : undefined;
          for (const read of fields ? allCodeIn(body) : [])
            if (
              read.kind === "caseField" &&
              read.operand === expr.subject &&
              !fields!.some(({ name }) => name === read.name)
            )
              this.#unbuilt.add(read);
        }
        break;
      case "letIn":
        this.fits(expr.value, expr.local.type, "local");
        this.#yields(expr, expr.body.type);
        break;
      case "apply":
      case "recurse": {
        const define = expr.kind === "apply" ? expr.define : expr.target();
        if (expr.kind === "apply") this.#owner(expr, expr.self, define.process);
        this.#allFit(expr, expr.arguments, typesOf(define.parameters), "argument");
        this.#yields(expr, define.body.type);
        break;
      }
      case "urgent":
      case "taken":
        this.conditions(expr);
        break;
      case "enabled": {
        const kinds = expr.actions().flatMap(({ process }) => process ?? []);
        if (kinds.length > 0) this.comparable(expr.process, { kind: "process", kinds }, "owner");
        this.conditions(expr);
        break;
      }
      case "sent":
        if (!expr.inFlight) this.#network(expr, expr.message.network, "set");
        if (expr.before) this.#network(expr, expr.message.network, "fifo");
        for (const pattern of [expr, expr.before]) if (pattern) this.#pattern(pattern);
        this.comparable(expr.from, expr.message.from, "sender");
        this.comparable(expr.to, expr.message.to, "receiver");
        this.#hasKind(expr, expr.copies ? "int" : "bool");
        break;
      case "inbox": {
        const { from, fields, network } = expr.message;
        this.#network(expr, network, "synchronous");
        this.#yields(expr, { kind: "map", key: from, value: { kind: "option", item: { kind: "record", fields } } });
        break;
      }
      case "construct":
        this.#allFit(expr, expr.arguments, casesOf(type)[expr.caseIndex], "field of a case");
        break;
      case "record":
        this.#yields(expr, {
          kind: "record",
          fields: expr.fields.map(({ name, value }) => ({ name, type: value.type })),
        });
        break;
      case "tuple":
        this.#yields(expr, { kind: "tuple", items: typesOf(expr.items) });
        break;
      case "set":
      case "sequence":
        if (expr.kind === "set") this.#hasKind(expr, "set", "bag");
        else this.#hasKind(expr, "seq");
        for (const item of expr.items)
          if (this.#unbuilt.has(expr)) this.comparable(item, itemOf(type), "item");
          else this.fits(item, itemOf(type), "item");
        this.require(expr.items.length <= (("max" in type ? type.max : undefined) ?? Infinity), expr, "too many items");
        break;
      case "domain":
        this.#yields(expr, setOf(expr.of));
        break;
      case "range": {
        const [low, high] = [expr.low.type, expr.high.type];
        this.#integers(expr.low, expr.high);
        if (low.kind === "int" && high.kind === "int") this.#yields(expr, setOf(integer(low.low, high.high)));
        break;
      }
      case "setOf":
      case "sequenceOf":
        this.binders(expr.binders, expr.where);
        this.fits(expr.value, itemOf(type), "item");
        break;
      case "mapOf":
        this.binders(expr.binders, expr.where);
        this.#hasKind(expr, "map");
        if (type.kind !== "map") break;
        this.comparable(expr.key, type.key, "key");
        this.fits(expr.value, type.value, "entry");
        break;
      case "aggregate":
        this.binders(expr.binders, expr.where);
        this.#integers(expr, expr.value);
        break;
      case "fold":
        this.binders(expr.binders, expr.where);
        this.#declare(expr, expr.initial);
        this.#update(expr.local, [], expr.body);
        this.#yields(expr, expr.local.type);
        break;
      case "choose":
        this.binders([expr.binder], expr.where);
        this.#yields(expr, expr.binder.local.type);
        break;
      case "is":
        // An operand without values, such as `head([])`, fails before its case is tested.
        this.require(
          expr.operand.type.kind === "never" || casesOf(expr.operand.type)[expr.caseIndex],
          expr,
          "unknown case",
        );
        this.conditions(expr);
        break;
      case "field":
        this.#yields(expr, fieldOf(expr.record.type, expr.name));
        break;
      case "valueOf":
        // `Context.poison` differs from a written `None.value` only in its spans.
        this.require(type.kind !== "never" || expr.option.span !== expr.span, expr, "placeholder for an error");
        this.#hasKind(expr.option, "option");
        this.#yields(expr, itemOf(expr.option.type));
        break;
      case "caseField": {
        const cases = expr.operand.type.kind === "variant" ? expr.operand.type.cases : [];
        const fields = cases.flatMap((one) => one.fields).filter(({ name }) => name === expr.name);
        this.require(fields.length > 0, expr, "unknown field");
        if (!this.#unbuilt.has(expr)) for (const field of fields) this.#yields(expr, field.type);
        break;
      }
      case "index": {
        const { collection } = expr;
        if (collection.type.kind === "bag") this.comparable(expr.index, collection.type.item, "item");
        else this.#yields(expr, this.#follow(collection.type, [expr]));
        break;
      }
      case "slice":
        this.#hasKind(expr.sequence, "seq");
        this.#integers(expr.low, expr.high);
        this.#itemsFit(expr.sequence, itemOf(type), "item");
        break;
      case "negate":
        this.#integers(expr, expr.operand);
        break;
      case "arithmetic":
        this.#integers(expr, expr.left, expr.right);
        break;
      case "compare":
        this.comparable(expr.left, expr.right.type, "operand");
        if (expr.operator !== "=" && expr.operator !== "!=") this.#hasKind(expr.left, "int", "process", "symmetric");
        this.conditions(expr);
        break;
      case "setOperation":
        this.#setOperation(expr);
        break;
      case "with":
        this.#yields(expr, expr.base.type);
        for (const { path, value } of expr.changes) this.fits(value, this.#follow(type, path), "component");
        break;
      case "builtin":
        this.#builtin(expr);
        break;
      default:
        unreachable(expr);
    }
  }

  #setOperation(expr: Extract<Expr, { kind: "setOperation" }>): void {
    const { operator, left, right } = expr;
    switch (operator) {
      case "in":
      case "notin":
        this.#hasKind(right, "set", "bag", "seq");
        if (right.kind === "set" && right.type.kind === "set") this.#unbuilt.add(right);
        this.comparable(left, itemOf(right.type), "item");
        break;
      case "subset":
      case "union":
      case "intersect":
      case "minus":
        this.#hasKind(left, "set", "bag");
        this.comparable(left, right.type, "operand");
        if (operator !== "subset") this.#itemsFit(left, itemOf(expr.type), "item");
        if (operator === "union") this.#itemsFit(right, itemOf(expr.type), "item");
        break;
      default:
        unreachable(operator);
    }
  }

  #builtin(expr: Extract<Expr, { kind: "builtin" }>): void {
    const [first, second] = expr.arguments as readonly [Expr, Expr?];
    switch (expr.name) {
      case "len":
        this.#hasKind(first, "set", "seq", "map", "bag");
        break;
      case "min":
      case "max":
      case "sum":
        if (second) this.#integers(...expr.arguments);
        else {
          this.#hasKind(first, "set", "seq", "bag");
          this.#itemsFit(first, anyInteger, "item");
        }
        break;
      case "abs":
      case "bitAnd":
      case "bitOr":
      case "bitXor":
      case "memberAt":
        this.#integers(...expr.arguments);
        break;
      case "subsets":
        this.#hasKind(first, "set");
        this.fits(first, itemOf(expr.type), "item");
        break;
      case "isQuorum":
        this.#hasKind(first, "set");
        this.comparable(second, first.type, "operand");
        break;
      case "index":
        this.#hasKind(first, "process", "symmetric");
        break;
      case "head":
      case "last":
        this.#hasKind(first, "seq");
        this.#yields(expr, itemOf(first.type));
        break;
      case "indexOf":
        this.#hasKind(first, "seq");
        this.comparable(second, itemOf(first.type), "item");
        break;
      case "tail":
      case "concat":
      case "closure":
      case "toSet":
        for (const operand of expr.arguments) {
          this.#hasKind(operand, "set", "seq", "bag");
          this.#itemsFit(operand, itemOf(expr.type), "item");
        }
        break;
      case "append":
      case "insert":
        this.#yields(
          expr,
          "max" in first.type && first.type.max !== undefined ? { ...first.type, max: first.type.max + 1 } : first.type,
        );
        this.fits(second, itemOf(expr.type), "item");
        break;
      case "remove":
        this.#yields(expr, first.type);
        this.comparable(second, itemOf(first.type), "item");
        break;
      default:
        unreachable(expr.name);
    }
  }
}

const typesOf = (list: readonly { readonly type: Type }[]): readonly Type[] => list.map(({ type }) => type);
