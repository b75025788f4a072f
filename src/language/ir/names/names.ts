/**
 * The tables of one unit: what each declared name is. `declare.ts` fills them from the declarations; types are resolved
 * on demand, because they may be declared in any order; defines are elaborated on demand by `defines.ts`.
 */
import type { Span } from "../../../base/source/index.ts";
import type { DefineDeclaration, Expression, Name, ProcedureDeclaration } from "../../syntax/tree.ts";
import type {
  Action,
  ClientEvent,
  Define,
  Expr,
  Local,
  Message,
  ModelHistory,
  Network,
  Procedure,
  Stmt,
  Variable,
} from "../model/model.ts";
import type { ProcessKind, ProcessType, SymmetricType, Type, VariantType } from "../model/types.ts";
import type { Constant, ConstantNames } from "../program/constants.ts";
import type { Usage } from "./usage.ts";

export interface DefineEntry {
  readonly node: DefineDeclaration;
  readonly process?: ProcessKind;
  state: "new" | "busy" | "done";
  define?: Define;
  usage?: Usage;
}

export interface ProcedureEntry {
  readonly node: ProcedureDeclaration;
  readonly process?: ProcessKind;
  state: "new" | "busy" | "done";
  procedure?: Procedure;
}

/** A theory's state symbol, as a model defines it: a define over the binders of `satisfies … for (…)`. */
interface SymbolEntry {
  readonly define: Define;
  readonly arguments: readonly Local[];
}

export interface HistoryEntry {
  readonly history: ModelHistory & { readonly events: Map<Stmt, ClientEvent> };
  /** Its clients: processes, or any other names. */
  readonly by: Type;
  readonly call: VariantType;
  /** The names of all operations of its object. */
  readonly offered: readonly string[];
  /** Whether a client has an operation open. */
  readonly pending: Variable;
  readonly monitor?: Monitor;
}

/** The ghosts that decide whether a history is linearizable, and the statements that tell them of an event. */
export interface Monitor extends Record<ClientEvent["kind"], (event: ClientEvent, span: Span) => readonly Stmt[]> {
  readonly ways: Variable;
}

/** Hidden variables of the environment, which `up(p)` and its like read. */
interface Hidden {
  readonly up: Map<ProcessKind, Variable>;
  readonly paused: Map<ProcessKind, Variable>;
  readonly controls: Map<ProcessKind, Variable[]>;
  byzantine?: Variable;
  side?: { readonly variable: Variable; readonly of: ProcessType };
  round?: Variable;
  over?: Variable;
  /** Some process may crash: then `correct(p)` is no state predicate. */
  crashes: boolean;
}

export class Names implements ConstantNames {
  readonly unit: string;
  /** Resolved types; `busy` while one is being resolved, to notice cycles. */
  readonly types = new Map<string, Type | "busy">();
  readonly typeSpans = new Map<string, Span>();
  /** Resolves the declared type of that name; set by `declare.ts`. */
  resolve: (name: Name) => Type | undefined = () => undefined;
  typeNames: () => Iterable<string> = () => [];
  readonly kinds = new Map<string, ProcessKind>();
  readonly members = new Map<string, ProcessType | SymmetricType>();
  readonly cases = new Map<string, VariantType[]>();
  /** Types of another model that stand for some of this unit: what their cases are called is not its concern. */
  readonly borrowed = new Set<Type>();
  readonly constants = new Map<string, Constant>();
  /** Parameters with structured values: expressions without state. */
  readonly structured = new Map<string, Expr>();
  readonly variables = new Map<string, Variable>();
  readonly fields = new Map<ProcessKind, Map<string, Variable>>();
  readonly defines = new Map<string, DefineEntry>();
  readonly processDefines = new Map<ProcessKind, Map<string, DefineEntry>>();
  readonly procedures = new Map<ProcessKind | undefined, Map<string, ProcedureEntry>>();
  readonly symbols = new Map<string, SymbolEntry>();
  /** In a theory that is satisfied `for (i in S)`: what its symbols and so its defines depend on. */
  indices: readonly Local[] = [];
  readonly messages = new Map<string, Message>();
  readonly networks: Network[] = [];
  /** Without an entry where the declaration has a mistake. */
  readonly histories = new Map<string, HistoryEntry | undefined>();
  /** In an object: the tables around it, which are those of defines. */
  readonly outer?: Names;
  /** Faults that are declared or set, also those whose budget is 0. */
  readonly faults = new Set<string>();
  readonly hidden: Hidden = { up: new Map(), paused: new Map(), controls: new Map(), crashes: false };
  readonly actions: Action[] = [];
  private readonly actionsByName = { upTo: 0, lists: new Map<string, Action[]>() };

  constructor(unit: string) {
    this.unit = unit;
  }

  /** The same tables with other variables: the fields of an object. */
  inObject(): Names {
    return Object.assign(Object.create(this) as Names, { variables: new Map(), outer: this });
  }

  /** Those of all processes and of the model. */
  actionsNamed(name: string): readonly Action[] {
    const { actionsByName: known } = this;
    // Actions are only ever added.
    for (; known.upTo < this.actions.length; known.upTo++) {
      const action = this.actions[known.upTo]!;
      const list = known.lists.get(action.name);
      if (list) list.push(action);
      else known.lists.set(action.name, [action]);
    }
    return known.lists.get(name) ?? [];
  }

  /** All kinds of processes as one type. */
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

  /** Whether a local of this name would hide something that is visible in the code of `self`. */
  isTaken(name: string, self: ProcessKind | undefined): boolean {
    return this.meaningOf(name, self) !== undefined;
  }

  /** What `name` stands for in the code of `self`, in words. */
  meaningOf(name: string, self: ProcessKind | undefined): string | undefined {
    if (this.variables.has(name)) return "a variable";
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

  /** The variant of this unit that has a case of that name, in words. */
  caseOf(name: string): string | undefined {
    const type = this.cases.get(name)?.find((candidate) => !this.borrowed.has(candidate));
    return type && `a case of ${type.name}`;
  }

  /** What a name of values would hide that is no name of values itself: a case, a type as the set of its values. */
  constructed(name: string): string | undefined {
    if (name === "None" || name === "Some") return "a value of every option";
    if (name === "self") return "the process whose code runs";
    return this.caseOf(name) ?? ([...this.typeNames()].includes(name) ? "a type" : undefined);
  }

  /** Everything that can stand as a name in an expression, for "did you mean". */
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

  constant(name: string): Constant | Expression | undefined {
    const known = this.constants.get(name);
    if (known !== undefined) return known;
    const define = this.defines.get(name);
    return define && !define.node.parameters ? define.node.value : undefined;
  }

  size(name: string): number | undefined {
    return this.kinds.get(name)?.members.length;
  }
}
