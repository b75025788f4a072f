/**
 * Rewrites the deprecated `var` to `let` in single-assignment form. Each assignment declares a new version of the name
 * (`x_2`, `x_3`), and assignments under a simple `if` become `if … then … else` expressions.
 * The language has no fold, so a value that is assigned in a loop or another nested scope is passed out through a
 * scratch state variable. That variable is `None` between steps, so it adds no states.
 */
import { type Diagnostic, type Span, spanAfter } from "../../../base/source/index.ts";
import type {
  Block,
  Declaration,
  Expression,
  FieldDeclaration,
  MessageValue,
  Name,
  Statement,
  TypedName,
  TypeNode,
  Unit,
} from "../tree/index.ts";
import { nodesIn } from "../tree/walk.ts";
import { DeclaredTypes, isDefinition, type LocalTypes } from "./declared-types.ts";
import { mapTree, NodeBuilder, relocated } from "./node-builder.ts";

/** The bound of an integer scratch variable. Exceeding it is a model error. */
const maxScratchInteger = 1_000_000_000;

type Let = Extract<Statement, { kind: "let" }>;
type Conditional = Extract<Statement, { kind: "if" }>;
type Access = Extract<Expression, { kind: "field" | "index" }>;

interface MutableLocal {
  readonly declaration: Let;
  /** The declared or inferred type. */
  readonly type?: TypeNode;
  /**
   * The type that assigned values are checked against: the declared type, or the type of the variable it was copied
   * from.
   */
  readonly checked?: TypeNode;
  scratch?: string;
}

interface Scope {
  /** The latest version of each `var`. */
  readonly versions: Map<string, { readonly local: MutableLocal; readonly name: string }>;
  types: LocalTypes;
  /** The scratch variables that hold a value at this point. */
  readonly inUse: readonly string[];
}

export interface MutableLocalsOptions {
  /** The offsets of the `let` statements that were written as `var`. */
  readonly starts: ReadonlySet<number>;
  readonly fresh: (wanted: string) => string;
  readonly errors: Diagnostic[];
}

export function withoutMutableLocals(unit: Unit, options: MutableLocalsOptions): Unit {
  const types = new DeclaredTypes(unit);
  const scratches: FieldDeclaration[] = [];
  const rewriter = new Rewriter(types, options, scratches, spanAfter(unit.span));
  const typed = (parameters: readonly TypedName[]) => parameters.map(({ name, type }) => [name.text, type] as const);

  const rewrite = (part: unknown, self: LocalTypes): unknown => {
    if (typeof part !== "object" || part === null || "text" in part) return part;
    if (Array.isArray(part)) return part.map((item) => rewrite(item, self));
    if ("statements" in part) return rewriter.body(part as Block, self);
    const node = part as Declaration;
    let locals = self;
    if (node.kind === "process") locals = new Map([["self", new NodeBuilder(node.span).namedType(node.name.text)]]);
    // A scenario step also has the kind `action`, but no binders.
    if (node.kind === "action" && node.binders) locals = types.bind(self, node.binders);
    if (node.kind === "procedure") locals = new Map([...self, ...typed(node.parameters)]);
    if (node.kind === "handler" && node.event.kind === "message")
      locals = new Map([...self, ["msg", types.message(node.event.message)]]);
    if (node.kind === "object") {
      // An operation may only use the fields of its object.
      const fields = [...node.fields];
      const own = new Rewriter(types, options, fields, spanAfter(node.fields.at(-1)?.span ?? node.name.span));
      const operations = node.operations.map((op) => ({
        ...op,
        body: own.body(op.body, new Map(typed([...node.fields, ...op.parameters]))),
      }));
      return { ...node, fields, operations };
    }
    return Object.fromEntries(
      Object.entries(part).map(([key, inner]) => [key, key === "span" ? inner : rewrite(inner, locals)]),
    );
  };
  const rewritten = rewrite(unit, new Map()) as Unit;
  return { ...rewritten, declarations: [...rewritten.declarations, ...scratches] };
}

class Rewriter {
  readonly #types: DeclaredTypes;
  readonly #options: MutableLocalsOptions;
  readonly #scratches: FieldDeclaration[];
  readonly #scratchSpan: Span;

  constructor(types: DeclaredTypes, options: MutableLocalsOptions, scratches: FieldDeclaration[], scratchSpan: Span) {
    this.#types = types;
    this.#options = options;
    this.#scratches = scratches;
    this.#scratchSpan = scratchSpan;
  }

  body(block: Block, types: LocalTypes): Block {
    return { ...block, statements: this.#statements(block.statements, { versions: new Map(), types, inUse: [] }) };
  }

  /** Rewrites `nodes`, and updates `scope` to the state after them. */
  #statements(nodes: readonly Statement[], scope: Scope): Statement[] {
    return nodes.flatMap((node) => this.#statement(node, scope));
  }

  #statement(node: Statement, scope: Scope): Statement[] {
    if (this.#target(node, scope)) return [this.#assignment(node, scope)];
    if (node.kind === "let") {
      const type = node.type ?? this.#types.of(node.value, scope.types);
      const checked = node.type ?? this.#types.ofVariable(node.value, scope.types);
      const value = withCurrentVersions(node.value, scope);
      scope.types = new Map(scope.types).set(node.name.text, type);
      if (this.#options.starts.has(node.span.start))
        scope.versions.set(node.name.text, { local: { declaration: node, type, checked }, name: node.name.text });
      return [{ ...node, value }];
    }
    if (node.kind === "return" || node.kind === "goto") {
      const make = new NodeBuilder(node.span);
      return [
        ...scope.inUse.map((scratch) => make.assign(scratch, make.name("None"))),
        withCurrentVersions(node, scope),
      ];
    }
    if (node.kind === "pick" && !node.body) scope.types = this.#types.bind(scope.types, node.binders);
    if (blocksOf(node).length === 0) return [withCurrentVersions(node, scope)];
    const assigned = this.#assignedIn(node, scope);
    if (assigned.length > 0 && node.kind === "if" && this.#isFlat(node, scope)) return this.#flattened(node, scope);
    return this.#compound(node, scope, assigned);
  }

  /** The `var` that `node` assigns to, with the access path to the assigned component. */
  #target(node: Statement, scope: Scope): { readonly name: string; readonly path: Access[] } | undefined {
    if (!("place" in node)) return undefined;
    const path: Access[] = [];
    let root = node.place;
    while (root.kind === "field" || root.kind === "index" || root.kind === "paren") {
      if (root.kind !== "paren") path.unshift(root);
      root = root.kind === "paren" ? root.inner : root.object;
    }
    const local = root.kind === "name" && scope.versions.get(root.name)?.local;
    if (!local) return undefined;
    // `p.field := …` modifies the process that `p` refers to, not `p` itself.
    const [first] = path;
    const isProcess = local.type
      ? this.#types.processBody(local.type)
      : first?.kind === "field" && this.#types.hasProcessField(first.field.text);
    return first && isProcess ? undefined : { name: local.declaration.name.text, path };
  }

  #assignedIn(part: Statement | Block, scope: Scope): readonly string[] {
    const all = (nodesIn(part) as readonly Statement[]).flatMap((node) => this.#target(node, scope)?.name ?? []);
    return [...new Set(all)];
  }

  /**
   * Declares the next version of the variable that `node` assigns to. If `guard` is given and false, the value is
   * unchanged.
   */
  #assignment(node: Statement, scope: Scope, guard?: Expression): Statement {
    const { name, path } = this.#target(node, scope)!;
    const change = withCurrentVersions(node, scope) as Extract<Statement, { place: Expression }>;
    const make = new NodeBuilder(node.span);
    const before = make.name(scope.versions.get(name)!.name);
    const changed = (base: Expression, [step, ...rest]: readonly Access[]): Expression => {
      if (!step) return newValue(change, base, make);
      const access: Access = step.kind === "index" ? { ...step, index: withCurrentVersions(step.index, scope) } : step;
      const target =
        access.kind === "index"
          ? ({ kind: "key", key: access.index } as const)
          : ({ kind: "path", names: [access.field] } as const);
      const value = changed({ ...access, object: base }, rest);
      // `with` cannot update a tuple component, so rebuild the tuple.
      const items = step.kind === "field" && this.#types.tupleItems(step.object, scope.types);
      if (items) {
        const item = (at: number) => (`${at}` === step.field.text ? value : make.field(base, `${at}`));
        if (Number(step.field.text) < items.length)
          return { kind: "tuple", items: items.map((_type, at) => item(at)), span: step.span };
      }
      return {
        kind: "with",
        object: base,
        settings: [{ target, separator: ":", value, span: step.span }],
        span: step.span,
      };
    };
    const value = changed(before, path);
    return this.#nextVersion(name, guard ? make.if(guard, value, before) : value, scope, make);
  }

  #nextVersion(name: string, value: Expression, scope: Scope, make: NodeBuilder): Statement {
    const { local } = scope.versions.get(name)!;
    const version = this.#options.fresh(name);
    scope.versions.set(name, { local, name: version });
    return make.let(version, value, local.checked && relocated(local.checked, make));
  }

  /**
   * Whether `node` can be flattened: its branches declare no names, and assign to a `var` only directly or in nested
   * conditionals that can be flattened too.
   */
  #isFlat(node: Conditional, scope: Scope): boolean {
    return blocksOf(node)
      .flatMap(({ statements }) => statements)
      .every((one) => {
        if (one.kind === "let" || (one.kind === "pick" && !one.body)) return false;
        if (this.#target(one, scope) || this.#assignedIn(one, scope).length === 0) return true;
        return one.kind === "if" && this.#isFlat(one, scope);
      });
  }

  /** Emits the statements of both branches in sequence, each guarded by its branch's condition. */
  #flattened(node: Conditional, scope: Scope, outer?: Expression): Statement[] {
    const make = new NodeBuilder(node.span);
    const within = (condition: Expression) => (outer ? make.and(outer, condition) : condition);
    const result: Statement[] = [];
    const branch = ({ statements }: Block, condition: Expression): Expression => {
      const name = this.#options.fresh("condition");
      result.push(make.let(name, within(condition)));
      const guard = make.name(name);
      for (const one of statements) {
        if (this.#target(one, scope)) result.push(this.#assignment(one, scope, guard));
        else if (one.kind === "if" && this.#assignedIn(one, scope).length > 0)
          result.push(...this.#flattened(one, scope, guard));
        else {
          const { span } = one;
          result.push({
            kind: "if",
            condition: guard,
            then: { statements: this.#statement(one, scope), span },
            elseIf: false,
            span,
          });
        }
      }
      return guard;
    };
    const taken = branch(node.then, withCurrentVersions(node.condition, scope));
    if (node.otherwise) branch(node.otherwise, make.not(taken));
    return result;
  }

  /**
   * Rewrites a statement that has nested blocks. The variables in `assigned` are passed out through scratch variables.
   */
  #compound(node: Statement, scope: Scope, assigned: readonly string[]): Statement[] {
    const scratchOf = (name: string) => this.#scratch(scope.versions.get(name)!.local);
    const store = (name: string, from: Scope, make: NodeBuilder) =>
      make.assign(scratchOf(name), make.call("Some", make.name(from.versions.get(name)!.name)));
    const load = (name: string, into: Scope, make: NodeBuilder) =>
      this.#nextVersion(name, make.field(make.name(scratchOf(name)), "value"), into, make);
    const block = (given: Block): Block => {
      const inner: Scope = {
        versions: new Map(scope.versions),
        types: "binders" in node ? this.#types.bind(scope.types, node.binders) : scope.types,
        inUse: [...new Set([...scope.inUse, ...assigned.map(scratchOf)])],
      };
      const start = new NodeBuilder({ ...given.span, end: given.span.start });
      const end = new NodeBuilder(spanAfter(given.statements.at(-1)?.span ?? start.span));
      const loads = node.kind === "for" ? assigned.map((name) => load(name, inner, start)) : [];
      const body = this.#statements(given.statements, inner);
      const stores = this.#assignedIn(given, scope).map((name) => store(name, inner, end));
      return { ...given, statements: [...loads, ...body, ...stores] };
    };
    const stores = assigned.map((name) => store(name, scope, new NodeBuilder(node.span)));
    const rewritten = withBlocks(
      withCurrentVersions(
        withBlocks(node, ({ span }) => ({ statements: [], span })),
        scope,
      ),
      (_empty, at) => block(blocksOf(node)[at]!),
    );
    const make = new NodeBuilder(spanAfter(node.span));
    const loads = assigned.flatMap((name) => [
      load(name, scope, make),
      make.assign(scratchOf(name), make.name("None")),
    ]);
    return [...stores, rewritten, ...loads];
  }

  #scratch(local: MutableLocal): string {
    if (local.scratch) return local.scratch;
    const { name, type: written } = local.declaration;
    local.scratch = this.#options.fresh(`${name.text}_scratch`);
    const make = new NodeBuilder(this.#scratchSpan);
    const anyInteger = make.range(make.integer(-maxScratchInteger), make.integer(maxScratchInteger));
    const found = local.type && !written && this.#types.isInteger(local.type) ? anyInteger : local.type;
    if (!found || isDefinition(found)) this.#options.errors.push(needsType(name));
    const type = mapTree(relocated(found ?? anyInteger, make), (node: TypeNode) =>
      node.kind === "namedType" && node.name.text === "Int" ? anyInteger : node,
    );
    this.#scratches.push(make.state(local.scratch, make.namedType("Option", type), make.name("None")));
    return local.scratch;
  }
}

const needsType = ({ text, span }: Name): Diagnostic => ({
  rule: "syntax",
  span,
  message: `\`var ${text}\` needs a type, because it is assigned in a nested block`,
  hint: `write \`var ${text}: Type = …\` so that \`fmt\` can rewrite this deprecated \`var\``,
});

function newValue(
  change: Extract<Statement, { place: Expression }>,
  before: Expression,
  make: NodeBuilder,
): Expression {
  const { value, span } = change;
  if (change.kind === "assign")
    return change.operator === ":="
      ? value
      : make.binary(before, change.operator === "+=" ? "+" : "-", make.operand(value));
  if (change.kind === "append") return make.binary(before, "+", { kind: "sequence", items: [value], span });
  return make.binary(before, change.kind === "insert" ? "union" : "minus", make.set(value));
}

/** `part` with each `var` replaced by its latest version. */
function withCurrentVersions<Part>(part: Part, { versions }: Scope): Part {
  if (versions.size === 0) return part;
  const written = new Map<Expression, Expression>();
  const asWritten = (node: Expression) => written.get(node) ?? node;
  return mapTree(part, (node: Expression | MessageValue) => {
    if (!("kind" in node)) {
      if (!("fields" in node && "span" in node)) return node;
      // `M { x }` is short for `M { x: x }`.
      const fields = node.fields.map(({ name, value }) => {
        const version = versions.get(name.text)?.name ?? name.text;
        return { name, value: value ?? (version === name.text ? undefined : new NodeBuilder(name.span).name(version)) };
      });
      return { ...node, fields };
    }
    // The names of functions, actions, messages and histories are in a separate namespace.
    if (node.kind === "call" && node.callee) {
      const callee = asWritten(node.callee);
      const takesName = callee.kind === "name" && /^(?:enabled|inbox|idle)$/.test(callee.name);
      return {
        ...node,
        callee,
        arguments: node.arguments.map((one, at) => (takesName && at === 0 ? asWritten(one) : one)),
      };
    }
    if (node.kind !== "name" || !versions.has(node.name)) return node;
    const renamed = { ...node, name: versions.get(node.name)!.name };
    written.set(renamed, node);
    return renamed;
  });
}

function blocksOf(node: Statement): readonly Block[] {
  if (node.kind === "if") return node.otherwise ? [node.then, node.otherwise] : [node.then];
  if (node.kind === "match") return node.arms.map(({ body }) => body);
  return (node.kind === "for" || node.kind === "pick") && node.body ? [node.body] : [];
}

/** Maps the blocks of `node`. `at` is the block's index in `blocksOf(node)`. */
function withBlocks(node: Statement, replace: (block: Block, at: number) => Block): Statement {
  if (node.kind === "if") {
    const then = replace(node.then, 0);
    const otherwise = node.otherwise && replace(node.otherwise, 1);
    // `else if` needs a single statement.
    return { ...node, then, otherwise, elseIf: node.elseIf && (otherwise?.statements.length ?? 0) <= 1 };
  }
  if (node.kind === "match")
    return { ...node, arms: node.arms.map((arm, at) => ({ ...arm, body: replace(arm.body, at) })) };
  return (node.kind === "for" || node.kind === "pick") && node.body ? { ...node, body: replace(node.body, 0) } : node;
}
