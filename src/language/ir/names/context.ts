/**
 * The state shared by all passes of one lowering: diagnostics, fresh ids, postponed checks and the expression
 * dispatcher.
 */

import type { Diagnostic, Span } from "../../../base/source/index.ts";
import type { Expression, Unit } from "../../syntax/tree.ts";
import type { Expr, Local, Message } from "../model/model.ts";
import { compatible, widen } from "../model/relations.ts";
import { boundedPartsOf } from "../model/type-facts.ts";
import { never, type ProcessKind, type Type } from "../model/types.ts";
import { Reporter } from "../program/reporter.ts";
import type { FaultKind, Settings } from "../program/settings.ts";
import type { SizeRecorder } from "../program/size-recorder.ts";
import { Expansion } from "./expansion.ts";
import type { LoweringListener } from "./listener.ts";
import type { Names, OpenDefine } from "./names.ts";
import type { Resizing } from "./resizing.ts";
import type { Scope } from "./scope.ts";

/** Lowers an expression of any form. `expected` is a hint for type inference. */
type LowerExpression = (context: Context, scope: Scope, node: Expression, expected?: Type) => Expr;

/** The values that replace the defaults of imported parameters, by the names of the theory and of the parameter. */
export type TheorySettings = ReadonlyMap<string, ReadonlyMap<string, Expression>>;

type Binding = { readonly values: Expr[] } | { readonly itemOf: Expr } | { readonly declared: Type };

export class Context extends Reporter {
  /** Injected so that each expression form can lower its operands without importing all the other forms. */
  readonly lowerExpression: LowerExpression;
  /** Whether sets too large for a bit set are allowed without a maximum size. True if states are never packed. */
  readonly largeSets: boolean;
  readonly listener: LoweringListener | undefined;
  /** Set when lowering for a proof. */
  readonly sizes: SizeRecorder | undefined;
  /** The stack on which Tarjan's algorithm finds the groups of definitions that call each other. */
  readonly openDefines: OpenDefine[] = [];
  readonly expansion = new Expansion(this);
  /** The symbol tables of the theories from which names were imported. */
  readonly imported = new Map<Unit, Names>();
  /** The symbol tables of the unit that is being lowered. Fault queries refer to its faults, even in a theory's text. */
  root: Names | undefined;
  /** Set before any unit is declared. */
  theorySettings: TheorySettings = new Map();
  /** Set before any code is lowered. See the options of `lower` with these names. */
  refusesHandshakes = false;
  isForCode = false;
  includesComponentClaims = true;
  /** Set before any unit is declared. */
  resizing: Resizing | undefined;
  /** The locals that some expression has referred to. */
  readonly readLocals = new Set<Local>();
  /** The messages that `sent`, `inFlight` or `copies` asks about. */
  readonly queriedMessages = new Set<Message>();
  /** For a binder with a tuple pattern: the locals that stand for its components. */
  readonly components = new Map<Local, readonly Local[]>();
  /** The declared types of the values that fit them, and so have no `checked` node. */
  readonly declaredTypes = new WeakMap<Expr, Type>();
  /** By id, where the locals get their values. Any other local has exactly its declared type. */
  readonly bindings = new Map<number, Binding>();
  /** The constants that stand for a query, such as `up(p)`, about a fault that cannot occur. */
  readonly absentFaults = new WeakMap<object, FaultKind>();
  /**
   * The queries about faults, with the process types that they may be about. Without `about`, that is any. The key is
   * the location, which the copies of an expression keep.
   */
  readonly faultQueries = new Map<Span, { readonly name: string; readonly about?: readonly ProcessKind[] }>();
  /** The callers of the models that this one refines, each with the words that introduce it in an error. */
  readonly callers = new Map<ProcessKind, string>();
  /** The names of the messages that this model shares with a specification, which it refines or includes. */
  specifiedMessages: ReadonlySet<string> = new Set();
  /** The names of the processes of a refined model that a system may replace, whatever its settings are here. */
  replaceableIn: (specification: Unit) => readonly string[] = () => [];
  editProperty: PropertyEditor | undefined;
  /** The initial values and parameters whose extra keys are dropped. */
  readonly trimmedMaps: Expr[] = [];
  readonly #postponed: (() => void)[] = [];
  #locals = 0;
  #numbers = 0;

  constructor(lowerExpression: LowerExpression, largeSets: boolean, listener?: LoweringListener, sizes?: SizeRecorder) {
    super();
    this.lowerExpression = lowerExpression;
    this.largeSets = largeSets;
    this.listener = listener;
    this.sizes = sizes;
  }

  /** Whether a value is checked against `type` even if it fits, because it may not fit at other sizes. */
  alwaysChecks(type: Type): boolean {
    return this.sizes !== undefined && boundedPartsOf(type).length > 0;
  }

  /** A new copy of the settings with which to declare `theory`. */
  settingsOf(theory: Unit): Settings {
    return { parameters: new Map(this.theorySettings.get(theory.name.text)), faults: new Map() };
  }

  /** Whether the types are compatible. If so, tells the listener that they were unified. */
  fits(one: Type, other: Type): boolean {
    if (!compatible(one, other)) return false;
    this.listener?.unified(one, other);
    this.resizing?.onUnified?.(one, other);
    return true;
  }

  /** Attaches `span` to a field or case if there is a listener. */
  withSpan<Part>(part: Part, span: Span): Part {
    return this.listener ? { ...part, span } : part;
  }

  local(name: string, type: Type): Local {
    return { id: this.#locals++, name, type };
  }

  /** A parameter of a definition or procedure. Integer arguments are not checked, so its type has no range. */
  parameter(name: string, declared: Type): Local {
    const local = this.local(name, widen(declared));
    this.bindings.set(local.id, { declared });
    return local;
  }

  number(): number {
    return this.#numbers++;
  }

  /** Skips the ids that `other` has used, so that its expressions can become part of this model. */
  numberAfter(other: Context): void {
    this.#locals = other.#locals;
    this.#numbers = other.#numbers;
    for (const [id, binding] of other.bindings) this.bindings.set(id, binding);
  }

  /** Postpones a check until everything is declared and lowered. */
  postpone(check: () => void): void {
    this.#postponed.push(check);
  }

  /** Also runs the checks that `work` postpones, so everything else must be declared and all actions lowered. */
  override tryOut(work: () => void): readonly Diagnostic[] {
    const earlier = this.#postponed.splice(0);
    const errors = super.tryOut(() => {
      work();
      this.runPostponed();
    });
    this.#postponed.push(...earlier);
    return errors;
  }

  runPostponed(): void {
    for (let check = this.#postponed.shift(); check; check = this.#postponed.shift()) check();
  }

  /**
   * A placeholder for an invalid expression. Its type is compatible with every type, which prevents follow-on errors.
   * An operand of type `never` can also occur in a valid model, as `None.value`, so evaluating the placeholder is a model
   * error: that of the first such operand, if there is one.
   */
  poison(span: Span, ...operands: readonly Expr[]): Expr {
    const option: Expr = {
      kind: "construct",
      caseIndex: 0,
      arguments: [],
      type: { kind: "option", item: never },
      span,
    };
    return operands.find(({ type }) => type.kind === "never") ?? { kind: "valueOf", option, type: never, span };
  }
}

/** Returns the formula to check instead of that of the property which is declared at `span`. */
export type PropertyEditor = (formula: Expr, span: Span) => Expr;
