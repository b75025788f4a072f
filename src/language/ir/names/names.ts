/**
 * The symbol tables of one unit, which `declare.ts` fills. Types are resolved on demand, because they may be declared
 * in any order, and `defines.ts` lowers definitions on demand.
 */

import type { Guidance, Span } from "../../../base/source/index.ts";
import type {
  Block,
  DefineDeclaration,
  Expression,
  LoopInvariantDeclaration,
  Name,
  ProcedureDeclaration,
  Statement,
  Unit,
} from "../../syntax/tree.ts";
import type {
  Action,
  ClientEvent,
  Define,
  Expr,
  Local,
  Message,
  ModelHistory,
  MonitorUpdate,
  Network,
  Procedure,
  Size,
  Stmt,
  Variable,
} from "../model/model.ts";
import type { ProcessKind, ProcessType, SymmetricType, Type, VariantType } from "../model/types.ts";
import { componentsIn } from "../program/component-names.ts";
import { type Constant, type ConstantNames, evaluateUnpinned } from "../program/constants.ts";
import { constructorsOf } from "../program/exports.ts";
import type { SizeRecorder } from "../program/size-recorder.ts";
import type { Usage } from "./usage.ts";

export interface DefineEntry {
  readonly node: DefineDeclaration;
  readonly process?: ProcessKind;
  define?: Define;
  usage?: Usage;
  /** The declared result type of a definition that is not recursive. */
  result?: Type;
}

/** A definition that is being lowered, or that calls one that is. */
export interface OpenDefine {
  readonly entry: DefineEntry;
  readonly parameters: readonly Local[];
  /** The declared result type. */
  readonly result: Type | undefined;
  readonly usage: Usage;
  /** The recursive calls of it, each with the process on which it is called. */
  readonly calls: { readonly self: Expr | undefined; readonly span: Span; readonly target: () => Define }[];
  /** The lowest position in `Context.openDefines` that it calls, directly or not. */
  lowest: number;
  body?: Expr;
  /** The target of those calls, once its group is complete. */
  member?: Define;
}

export interface ProcedureEntry {
  readonly node: ProcedureDeclaration;
  readonly process?: ProcessKind;
  state: "new" | "busy" | "done";
  procedure?: Procedure;
}

/** The statements of an `after`. If a variant declares it, `base` has the ghosts that it must not assign. */
export interface GhostUpdate {
  readonly body: Block;
  readonly sender?: Name;
  readonly base?: Unit;
}

/**
 * A model's mapping of a theory's state symbol: a definition whose parameters are the binders of `satisfies … for (…)`.
 */
interface SymbolEntry {
  readonly define: Define;
  readonly arguments: readonly Local[];
}

export interface HistoryEntry {
  readonly history: ModelHistory & {
    readonly events: Map<Stmt, ClientEvent>;
    readonly updates: Map<Expr, MonitorUpdate>;
  };
  /** The type of its clients, which may be a process type or any other type. */
  readonly by: Type;
  readonly call: VariantType;
  /** The names of all operations of its object. */
  readonly operationNames: readonly string[];
  /** Whether a client has a pending operation. */
  readonly pending: Variable;
  readonly monitor?: Monitor;
}

/**
 * A linearizability monitor: its set of candidate linearizations (`ways`), and functions that generate its update for
 * each event.
 */
export interface Monitor extends Record<ClientEvent["kind"], (event: ClientEvent, span: Span) => readonly Stmt[]> {
  readonly ways: Variable;
}

/** What the attacker knows of each secret type and each hash type. */
export type Knowledge = ReadonlyMap<
  Type,
  {
    readonly known: Variable;
    readonly isHash: boolean;
    /** Whether it knows a value from the start. */
    readonly isGiven: boolean;
    /** The values that processes have drawn with `fresh`, if the attacker can draw the others. */
    readonly pool?: Variable;
  }
>;

/** The hidden variables of the environment, which `up(p)` and similar functions read. */
interface Hidden {
  readonly up: Map<ProcessKind, Variable>;
  readonly paused: Map<ProcessKind, Variable>;
  readonly incarnations: Map<ProcessKind, Variable>;
  /** Whether a crash reuses an incarnation number that is no longer in flight. */
  reusesIncarnations?: boolean;
  readonly controls: Map<ProcessKind, Variable[]>;
  byzantine?: Variable;
  /** The records of forged messages, each with the parts of the envelope that it keeps. */
  readonly forged: Map<Message, { readonly variable: Variable; readonly columns: readonly number[] }>;
  attacker?: { readonly messages: readonly Message[]; readonly knowledge: Knowledge; readonly span: Span };
  /** The values that `fresh` has drawn, by type. */
  readonly drawn: Map<Type, Variable>;
  side?: { readonly variable: Variable; readonly of: ProcessType; readonly isPartial: boolean };
  round?: Variable;
  over?: Variable;
  /** Whether any process can crash, in which case `correct(p)` is not a state predicate. */
  crashes: boolean;
  /** Whether `fault disconnect` is lowered for log validation. */
  observesResets?: boolean;
}

/** The names that a unit can import from theories. */
export interface Imports {
  /** The symbol tables that hold an imported name. Reports an error at `span` if the name is ambiguous. */
  homeOf(name: string, span: Span): Names | undefined;
  /** The symbol tables of what the theory with this name exports. */
  theory(name: string): Names | undefined;
  /** Whether a visible theory declares a case with this name. */
  hasCase(name: string): boolean;
  /** Whether this is the name of an imported member, parameter or other value. A definition with parameters is none. */
  hasValue(name: string): boolean;
  /** What an included model imports. Undefined unless this unit is a model. */
  ofComponent(model: string): Imports | undefined;
  /** Says why a name of another unit, or of the unit `from`, was not imported. */
  advice(name: string, from?: string): Guidance | undefined;
}

export const hasConstructor = ({ cases }: VariantType, name: string): boolean =>
  cases.some((one) => one.name === name && one.fields.length > 0);

export class Names implements ConstantNames {
  readonly unit: string;
  readonly imports: Imports;
  /** Resolved types. An entry is `busy` while it is being resolved, to detect cycles. */
  readonly types = new Map<string, Type | "busy">();
  /** Resolves a type that the unit itself declares. Set by `declare.ts`. */
  resolveOwn: (name: Name) => Type | undefined = () => undefined;
  typeNames: () => Iterable<string> = () => [];
  /** The names after `as` in the includes. */
  readonly components: ReadonlySet<string>;
  readonly kinds = new Map<string, ProcessKind>();
  readonly members = new Map<string, ProcessType | SymmetricType>();
  readonly cases = new Map<string, VariantType[]>();
  /** Types substituted from another model. Their case names are not checked for collisions in this unit. */
  readonly borrowed = new Set<Type>();
  readonly constants = new Map<string, Constant>();
  /** Set when lowering for a proof. */
  readonly sizes: SizeRecorder | undefined;
  /** When lowering for a proof: the sizes behind `constants`. */
  readonly formulas = new Map<string, Size | undefined>();
  /** Parameters with structured values, as state-independent expressions. */
  readonly structured = new Map<string, Expr>();
  readonly variables = new Map<string, Variable>();
  readonly fields = new Map<ProcessKind, Map<string, Variable>>();
  readonly defines = new Map<string, DefineEntry>();
  /** The top-level definitions with parameters. They are known before anything is declared. */
  readonly functions: ReadonlyMap<string, DefineDeclaration>;
  /** The names of the cases with fields, which are known as early. */
  readonly constructors: ReadonlySet<string>;
  readonly processDefines = new Map<ProcessKind, Map<string, DefineEntry>>();
  readonly procedures = new Map<ProcessKind | undefined, Map<string, ProcedureEntry>>();
  /** The `after` declarations, by the body that they follow. */
  readonly ghostUpdates = new Map<Block, readonly GhostUpdate[]>();
  readonly loopInvariants = new Map<Statement, readonly LoopInvariantDeclaration[]>();
  readonly symbols = new Map<string, SymbolEntry>();
  /** In a theory satisfied `for (i in S)`: the bound variables that its symbols and definitions depend on. */
  indices: readonly Local[] = [];
  readonly messages = new Map<string, Message>();
  /** By the name of a message, the process types whose code sends it. */
  readonly senders = new Map<string, Set<ProcessKind>>();
  readonly networks: Network[] = [];
  /** The value is undefined if the declaration has an error. */
  readonly histories = new Map<string, HistoryEntry | undefined>();
  /** In an object: the enclosing tables, in which definitions are resolved. */
  readonly outer?: Names;
  /** The faults that are declared or set, including those with a budget of 0. */
  readonly faults = new Set<string>();
  /** The process types in the `of` of each fault, even if its budget is 0. */
  readonly affected = new Map<string, readonly ProcessKind[]>();
  readonly hidden: Hidden = {
    up: new Map(),
    paused: new Map(),
    incarnations: new Map(),
    controls: new Map(),
    forged: new Map(),
    drawn: new Map(),
    crashes: false,
  };
  readonly actions: Action[] = [];
  /** Not a `#` field, because `inObject` makes views of this object with `Object.create`. */
  protected readonly actionsByName = { upTo: 0, lists: new Map<string, Action[]>() };

  constructor(unit: Unit, imports: Imports, sizes?: SizeRecorder) {
    this.sizes = sizes;
    this.imports = imports;
    this.unit = unit.name.text;
    this.components = componentsIn(unit.declarations);
    this.constructors = new Set(unit.declarations.flatMap(constructorsOf));
    this.functions = new Map(
      unit.declarations.flatMap((node) => (node.kind === "define" && node.parameters ? [[node.name.text, node]] : [])),
    );
  }

  /** Resolves a declared or imported type. */
  resolve(name: Name): Type | undefined {
    const { resolveOwn, imports } = this.seenBy(name.text, name.span);
    return resolveOwn(name) ?? imports.homeOf(name.text, name.span)?.resolveOwn(name);
  }

  /**
   * The tables in which to look up a name that is written at `span`. Linking has qualified the top-level names of a
   * component, so a plain name in its text is a local, a field, an import of its own or a built-in. It gets a view
   * without the top level: `max(a, b)` in a component does not call the includer's `define max`.
   */
  seenBy(name: string, { component }: Span): Names {
    const imports = component && !name.includes(".") && this.imports.ofComponent(component.model);
    if (!imports) return this;
    const none = new Map<string, never>();
    const view: Names = Object.assign(Object.create(this) as Names, {
      imports,
      ...{ components: none, members: none, cases: none, constants: none, structured: none, defines: none },
      functions: none,
      constructors: new Set(),
      variables: this.outer ? this.variables : none,
      resolveOwn: () => undefined,
      typeNames: () => [],
      seenBy: () => view,
      procedureOf: (kind: ProcessKind | undefined, text: string) => kind && this.procedures.get(kind)?.get(text),
      // The component's own top level still cannot be shadowed.
      describeName: (text: string, self: ProcessKind | undefined) =>
        Names.prototype.describeName.call(view, text, self) ?? this.describeName(`${component.name}.${text}`, self),
      describeShadowed: (text: string) =>
        Names.prototype.describeShadowed.call(view, text) ?? this.describeShadowed(`${component.name}.${text}`),
    });
    return view;
  }

  /** A view of these tables with an empty variable table, for the fields of an object. */
  inObject(): Names {
    return Object.assign(Object.create(this) as Names, { variables: new Map(), outer: this });
  }

  /** The actions with this name, in all processes and at the top level. */
  actionsNamed(name: string): readonly Action[] {
    const { actionsByName: known } = this;
    // `actions` is append-only, so index just the new ones.
    for (; known.upTo < this.actions.length; known.upTo++) {
      const action = this.actions[known.upTo]!;
      const list = known.lists.get(action.name);
      if (list) list.push(action);
      else known.lists.set(action.name, [action]);
    }
    return known.lists.get(name) ?? [];
  }

  /** The union of all process types. */
  everyone(): ProcessType {
    return { kind: "process", kinds: [...this.kinds.values()] };
  }

  fieldOf(kind: ProcessKind | undefined, name: string): Variable | undefined {
    return kind && this.fields.get(kind)?.get(name);
  }

  defineOf(kind: ProcessKind | undefined, name: string): DefineEntry | undefined {
    return (kind && this.processDefines.get(kind)?.get(name)) ?? this.defines.get(name);
  }

  procedureOf(kind: ProcessKind | undefined, name: string): ProcedureEntry | undefined {
    return (kind && this.procedures.get(kind)?.get(name)) ?? this.procedures.get(undefined)?.get(name);
  }

  /** Whether a local with this name would shadow something that is visible in the code of `self`. */
  isTaken(name: string, self: ProcessKind | undefined): boolean {
    return this.describeName(name, self) !== undefined;
  }

  /** Describes what `name` refers to in the code of `self`, for use in messages. */
  describeName(name: string, self: ProcessKind | undefined): string | undefined {
    if (this.variables.has(name)) return "a variable";
    if (this.components.has(name)) return "a component";
    if (this.constants.has(name) || this.structured.has(name)) return "a parameter";
    const member = this.memberOf(name);
    if (member !== undefined) return member;
    if (this.symbols.has(name)) return "a symbol of the theory";
    if (self && this.fieldOf(self, name)) return `a field of ${self.name}`;
    return this.defineOf(self, name) ? "a definition" : undefined;
  }

  memberOf(name: string): string | undefined {
    const member = this.members.get(name);
    if (!member) return undefined;
    return `a member of ${member.kind === "process" ? (member.kinds[0]?.name ?? "a process") : member.name}`;
  }

  /** Describes the variant case with this name in this unit, for use in messages. */
  caseOf(name: string): string | undefined {
    const type = this.cases.get(name)?.find((candidate) => !this.borrowed.has(candidate));
    return type && `a case of ${type.name}`;
  }

  /** Whether `name` is a case of an option, or of a declared or imported type. */
  isCase(name: string): boolean {
    return name === "None" || name === "Some" || this.cases.has(name) || this.imports.hasCase(name);
  }

  /** False if the text is a component's, to which a case with this name would be one of the includer's. */
  mayBeCase(name: string, span: Span): boolean {
    const names = this.seenBy(name, span);
    return names === this || names.isCase(name);
  }

  /** Describes the constructor, type or `self` that a value with this name would shadow. */
  describeShadowed(name: string): string | undefined {
    if (name === "None" || name === "Some") return "a case of Option";
    if (name === "self") return "the current process";
    return this.caseOf(name) ?? ([...this.typeNames()].includes(name) ? "a type" : undefined);
  }

  /** All names that are valid in an expression, for spelling suggestions. */
  *visible(self: ProcessKind | undefined): Iterable<string> {
    yield* this.variables.keys();
    yield* this.constants.keys();
    yield* this.structured.keys();
    yield* this.defines.keys();
    yield* this.members.keys();
    yield* this.symbols.keys();
    yield* this.cases.keys();
    yield* this.typeNames();
    if (self) {
      yield* this.fields.get(self)?.keys() ?? [];
      yield* this.processDefines.get(self)?.keys() ?? [];
    }
  }

  constant(name: string, span: Span): Constant | Expression | undefined {
    const { constants, defines, imports } = this.seenBy(name, span);
    const known = constants.get(name);
    if (known !== undefined) return known;
    const define = defines.get(name);
    if (define) return define.node.parameters ? undefined : define.node.value;
    const home = imports.homeOf(name, span);
    return home && evaluateUnpinned({ kind: "name", name, span }, home);
  }

  callee(name: string, span: Span): ReturnType<ConstantNames["callee"]> {
    const { functions, imports } = this.seenBy(name, span);
    const node = functions.get(name);
    return node ? { node, names: this } : imports.homeOf(name, span)?.callee(name, span);
  }

  isConstructor(name: string, span: Span): boolean {
    const { constructors, cases, imports } = this.seenBy(name, span);
    return (
      constructors.has(name) ||
      // An alias of an imported type brings its cases along.
      (cases.get(name)?.some((type) => hasConstructor(type, name)) ?? false) ||
      (imports.homeOf(name, span)?.isConstructor(name, span) ?? false)
    );
  }

  theory(name: string, span: Span): Names | undefined {
    return this.seenBy(name, span).imports.theory(name);
  }

  size(name: string): number | undefined {
    return this.kinds.get(name)?.members.length;
  }

  formula(name: string, span: Span): Size | undefined {
    const { constants, defines, imports } = this.seenBy(name, span);
    if (constants.has(name)) return this.formulas.get(name);
    const define = defines.get(name)?.node;
    if (define) return define.parameters ? undefined : this.sizes?.translate(define.value, this);
    return imports.homeOf(name, span)?.formula(name, span);
  }

  formulaOfCount(name: string): Size | undefined {
    const kind = this.kinds.get(name);
    return kind && this.sizes?.countOf(kind);
  }
}
