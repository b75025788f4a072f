/** Resolves the names in a model's specification: fairness, mappings, histories, faults, checks, proofs and scenarios. */
import { importedParameters } from "../../../language/ir/index.ts";
import {
  type Binder,
  type BoundName,
  type CheckDeclaration,
  type Expression,
  type FairDeclaration,
  type HistoryDeclaration,
  type IncludeDeclaration,
  type MappingDeclaration,
  type Name,
  namesIn,
  nodesIn,
  type ProofDeclaration,
  type RunDeclaration,
  type RunTarget,
  type Setting,
  type Statement,
  type Unit,
} from "../../../language/syntax/index.ts";
import { builtIn } from "./glossary.ts";
import { joinedName } from "./qualified-names.ts";
import type { LexicalScope } from "./resolve-expressions.ts";
import { StatementResolver } from "./resolve-statements.ts";
import {
  actionsAmong,
  type SpecSymbol,
  type SpecSymbols,
  symbolAt,
  symbolNamed,
  symbolsOfUnit,
  unitSymbol,
  valuesOfTypeNode,
  withRole,
} from "./symbols.ts";

/** A mapping entry `theirs = ours` that the `with` clause of `node` omits, because equal names imply it. */
export interface ImplicitMapping {
  readonly node: MappingDeclaration | HistoryDeclaration;
  readonly theirs: Name;
  readonly ours: Name;
}

const namesOf = ({ target }: Setting): readonly Name[] => (target.kind === "path" ? target.names : []);
const localAt = ({ name }: { readonly name: Name }) => symbolAt(name, "local", { typeAt: name.span });
const localsIn = (name: BoundName): SpecSymbols => name.parts?.flatMap(localsIn) ?? [localAt({ name })];

const isSafety = ({ node }: SpecSymbol): boolean =>
  !node || !("form" in node) || ["invariant", "lemma", "axiom"].includes(node.form);

const isProvable = ({ node }: SpecSymbol): boolean =>
  !node || !("form" in node) || !["reachable", "possible"].includes(node.form);

/** Mirrors `leadingNames` of the elaborator, and also works for a formula with errors. */
function leadingBinders(node: Expression | undefined): readonly Binder[] {
  if (node?.kind === "quantifier" && node.quantifier === "forall")
    return [...node.binders, ...leadingBinders(node.body)];
  if (node?.kind === "paren") return leadingBinders(node.inner);
  if (node?.kind === "unary" && node.operator === "always") return leadingBinders(node.operand);
  if (node?.kind === "binary" && node.operator === "implies") return leadingBinders(node.right);
  const isInitially = node?.kind === "call" && node.callee.kind === "name" && node.callee.name === "initially";
  return isInitially ? leadingBinders(node.arguments[0]) : [];
}

export class SpecificationResolver extends StatementResolver {
  readonly implicitMappings: ImplicitMapping[] = [];

  protected inside(process: SpecSymbol | undefined): LexicalScope {
    const own = withRole(process?.parts, "variable", "timer", "define");
    return { process, values: [...own, ...builtIn.self, ...this.top.values] };
  }

  protected fair({ targets, when, forEach }: FairDeclaration): void {
    const processes = withRole(this.symbols, "process");
    const all = actionsAmong([...this.symbols, ...processes.flatMap(({ parts = [] }) => parts)]);
    const meant = targets
      .flatMap(({ atoms }) => atoms)
      .flatMap((atom) => {
        const process = atom.kind !== "deliver" && atom.process && this.refer(atom.process, processes);
        if (atom.kind !== "name") return this.referToAll(atom.message, this.messages);
        // A process takes precedence over an action of the same name.
        const actions = all.filter(({ name }) => !symbolNamed(processes, name, "process"));
        const own = process ? actionsAmong(process.parts) : [...processes, ...actions, ...builtIn.fairTargets];
        return this.referToAll(atom.name, [...own, ...builtIn.steps]).flatMap((one) =>
          one.parts ? actionsAmong(one.parts) : one,
        );
      });
    for (const { as } of targets) if (as) this.declare(symbolAt(as, "group"));
    const parameters = meant.flatMap(({ node }) => (node && "binders" in node ? node.binders.map(localAt) : []));
    for (const name of forEach) this.referToAll(name, [...parameters, ...builtIn.ends]);
    this.expressions(this.top, when);
  }

  protected otherUnit(name: Name, kind: "satisfies" | "refines" | "from"): Unit | undefined {
    const units = kind === "satisfies" ? this.program.theories : this.program.models;
    this.refer(
      name,
      [...units.values()].filter((unit) => kind !== "from" || unit.name.text !== this.whole.name.text).map(unitSymbol),
    );
    return units.get(name.text);
  }

  protected include({ model, settings = [] }: IncludeDeclaration): void {
    const theirs = symbolsOfUnit(this.otherUnit(model, "from"));
    for (const setting of settings) {
      const names = namesOf(setting);
      if (names.length > 0) this.refer(joinedName(names), withRole(theirs, "param", "type", "process"), theirs);
      this.expressions(this.top, setting.value);
    }
  }

  protected mapping(node: MappingDeclaration): void {
    const other = this.otherUnit(node.target, node.kind);
    const theirs = symbolsOfUnit(other);
    for (const name of [...(node.only ?? []), ...node.except.map(({ axiom }) => axiom)])
      this.refer(name, withRole(theirs, "property"));
    const scope = this.binders(this.top, node.binders);
    for (const entry of node.mapping) {
      const isQualified = entry.part && symbolNamed(theirs, entry.name.text, "include");
      const { name, part, value } = isQualified
        ? { ...entry, name: joinedName([entry.name, entry.part!]), part: undefined }
        : entry;
      const symbol = this.refer(name, withRole(theirs, "type", "process", "variable", "timer", "param"), theirs);
      if (part) this.refer(part, withRole(symbol?.parts, "variable", "timer"));
      const said = node.mapping.find((one) => one.name.text === name.text && !one.part)?.value;
      const process = symbolNamed(this.symbols, said?.kind === "name" ? said.name : name.text, "process");
      this.expressions(part ? this.inside(process) : scope, value);
    }
    // If one of our types maps to one of theirs, their text refers to its members by our names.
    const named = namesIn(other?.declarations.filter(({ kind }) => kind !== "run")).flatMap((name) => [
      name,
      name.replace(/\d+$/, "#"),
    ]);
    for (const { name, role, span } of withRole(theirs, "member", "members")) {
      const ours = symbolNamed(this.symbols, name, role);
      if (ours && named.includes(role === "members" ? `${name}#` : name)) this.tie(span!, ours);
    }
    for (const { name, span } of node.kind === "refines" ? withRole(theirs, "message") : []) {
      const ours = symbolNamed(this.symbols, name, "message");
      if (span && ours) this.tie(span, ours);
    }
    this.#recordImplicitMappings(node, theirs);
  }

  protected history(node: HistoryDeclaration): void {
    const objects = this.objects();
    const object = this.refer(
      node.object,
      objects.map(({ symbol }) => symbol),
    );
    const theirs = symbolsOfUnit(objects.find(({ symbol }) => symbol === object)?.unit);
    this.refer(node.by, this.types);
    for (const setting of node.settings ?? []) {
      for (const name of namesOf(setting))
        this.refer(name, [
          ...withRole(object?.parts, "variable"),
          ...withRole(theirs, "type", "param"),
          ...builtIn.ways,
        ]);
      this.expressions(this.top, setting.value);
    }
    this.#recordImplicitMappings(node, theirs);
  }

  #recordImplicitMappings(node: ImplicitMapping["node"], symbols: SpecSymbols): void {
    for (const [theirs, type] of this.facts.namesakes.get(node) ?? []) {
      const text = node.kind === "history" && theirs.text === "Client" ? node.by.text : theirs.text;
      const span = withRole(this.symbols, "type", "process", "param").find(({ name }) => name === text)?.span;
      if (span) this.implicitMappings.push({ node, theirs, ours: { text, span } });
      // Two variant types correspond only while their cases have the same names.
      const declaration = symbolNamed(symbols, theirs.text, "type")?.node;
      if (type && declaration && "definition" in declaration && declaration.definition)
        for (const value of valuesOfTypeNode(declaration.definition)) this.facts.case(value.span!, type);
    }
  }

  protected fault(fault: Name, settings: readonly Setting[]): void {
    this.refer(fault, builtIn.faults);
    for (const setting of settings) this.#budget(fault, namesOf(setting).at(-1), setting.value);
  }

  #budget(fault: Name, name: Name | undefined, value: Expression): void {
    if (name) this.refer(name, builtIn.budgets);
    const isOfMessages = name?.text === "forges" || ["loss", "duplication", "attacker"].includes(fault.text);
    const listed = withRole(this.symbols, isOfMessages ? "message" : "process");
    if (name?.text === "dropsReplies")
      this.expressions({ ...this.top, values: [...withRole(this.symbols, "message"), ...this.top.values] }, value);
    else if (name?.text === "total" || name?.text === "atOnce")
      this.expressions({ values: [...this.top.values, ...builtIn.any] }, value);
    else this.expressions(name?.text === "of" || name?.text === "forges" ? { values: listed } : this.top, value);
  }

  protected check({ family, settings, checks = [], outcomes }: CheckDeclaration): void {
    const parameters = withRole(this.top.values, "param");
    for (const { name, domain } of family?.binders ?? []) {
      this.refer(name, parameters);
      this.expressions(this.top, domain);
    }
    this.expressions(this.top, family?.where);
    this.#settings(settings);
    const named = [
      ...checks,
      ...outcomes.flatMap((outcome) => (outcome.kind === "violates" ? outcome.properties : [])),
    ];
    for (const name of named) this.refer(name, [...this.#properties(), ...builtIn.deadlock]);
  }

  protected runSettings({ configuration, settings = [] }: RunDeclaration): void {
    if (configuration) this.refer(configuration, withRole(this.symbols, "check"));
    this.#settings(settings);
  }

  protected proof({ settings, clauses }: ProofDeclaration): void {
    this.#settings(settings);
    const claims = [...this.#properties().filter(isProvable), ...builtIn.deadlock, ...builtIn.noModelError];
    for (const { names, uses, ranks = [] } of clauses) {
      const [claim] = names.map((name) => this.refer(name, claims));
      this.using(uses);
      const locals = this.#bindersOf(claim).flatMap(({ name }) => localsIn(name));
      this.expressions({ values: [...locals, ...this.top.values] }, ...ranks);
    }
  }

  /** The names that the ranks of a claim can use, innermost first. For an axiom, they include those of `satisfies … for`. */
  #bindersOf(claim: SpecSymbol | undefined): readonly Binder[] {
    const property = claim?.node;
    if (!property || !("form" in property)) return [];
    const outer = this.whole.declarations.flatMap((node) =>
      node.kind === "satisfies" && this.program.theories.get(node.target.text)?.declarations.includes(property)
        ? node.binders
        : [],
    );
    return [...outer, ...leadingBinders(property.formula)].reverse();
  }

  protected using(uses: readonly Name[] | undefined): void {
    if (!uses) return;
    const candidates = withRole(this.#properties(), "property").filter(isSafety);
    for (const name of uses) this.refer(name, candidates);
  }

  #settings(settings: readonly Setting[]): void {
    const parameters = withRole(this.top.values, "param");
    // Parameters that one setting changes together must be renamed together.
    for (const { name, node } of importedParameters(this.whole)) {
      const first = parameters.find((one) => one.name === name);
      if (first) this.tie(node.name.span, first);
    }
    for (const setting of settings) {
      const [first, second] = namesOf(setting);
      const theories = withRole(this.top.values, "theory");
      if (second && symbolNamed(this.symbols, first?.text, "include")) {
        this.#set(this.refer(joinedName(namesOf(setting)), parameters), setting);
        this.expressions(this.top, setting.value);
      } else if (first && second && theories.some(({ name }) => name === first.text)) {
        this.#set(this.refer(second, withRole(this.refer(first, theories)?.parts, "param")), setting);
        this.expressions(this.top, setting.value);
      } else if (first && second) this.fault(first, [setting]);
      else if (first) {
        this.#set(this.refer(first, [...parameters, ...builtIn.faults]), setting);
        this.expressions(this.top, setting.value);
      }
    }
  }

  /** Links the type of a setting's value with that of its target, since no lowering sees both. */
  #set(symbol: SpecSymbol | undefined, { value }: Setting): void {
    const [own, given] = [symbol?.typeAt, value.span].map((at) => at && this.facts.types.get(at));
    if (own && given) this.facts.unified(own, given);
  }

  /** Returns all properties that a check can name. A refinement is a property named after the other model. */
  #properties(): SpecSymbols {
    const { theories, models } = this.program;
    const borrowed = this.whole.declarations.flatMap((node) => {
      if (node.kind === "refines") return [models.get(node.target.text) ?? []].flat().map(unitSymbol);
      if (node.kind !== "satisfies" || node.span.component) return [];
      return withRole(symbolsOfUnit(theories.get(node.target.text)), "property").filter(
        ({ name }) =>
          (node.only?.some(({ text }) => text === name) ?? true) &&
          !node.except.some(({ axiom }) => axiom.text === name),
      );
    });
    return [...withRole(this.symbols, "property"), ...borrowed];
  }

  protected runTarget(target: RunTarget): void {
    const picked = target.kind === "action" ? this.#actionStep(target) : this.#handlerStep(target);
    for (const setting of target.picks) {
      for (const symbol of namesOf(setting).flatMap((name) => this.referToAll(name, picked)))
        this.#set(symbol, setting);
      this.expressions(this.top, setting.value);
    }
  }

  /** `actionStep` and `handlerStep` return the names that the step's code binds with `pick`. */
  #actionStep(target: Extract<RunTarget, { kind: "action" }>): SpecSymbols {
    const processes = withRole(this.symbols, "process");
    const processOf = (member?: SpecSymbol) => processes.find(({ typeAt }) => typeAt === member?.span);
    const members = this.symbols.filter(processOf);
    const process = target.process && processOf(this.refer(target.process, members));
    const action = this.refer(
      target.name,
      target.process ? actionsAmong(process?.parts) : [...actionsAmong(this.symbols), ...members],
    );
    this.expressions(this.top, ...target.arguments);
    return target.picks.length > 0 ? this.#picksIn(action?.node, process) : [];
  }

  #handlerStep(target: Exclude<RunTarget, { kind: "action" }>): SpecSymbols {
    if (target.kind === "message") this.message(this.top, target.message);
    this.expressions(this.top, target.from, target.kind === "message" ? target.to : target.subject);
    if (target.picks.length === 0) return [];
    return this.#handlers(target.kind === "message" ? target.message.name.text : target.verb).flatMap(
      ({ code, process }) => this.#picksIn(code, process),
    );
  }

  #handlers(event: string) {
    return this.whole.declarations
      .filter((node) => node.kind === "process")
      .flatMap(({ name, body }) =>
        body
          .filter(
            (code) =>
              code.kind === "handler" &&
              (code.event.kind === "message" ? code.event.message.text : code.event.kind) === event,
          )
          .map((code) => ({ code, process: symbolNamed(this.symbols, name.text, "process") })),
      );
  }

  #picksIn(code: unknown, process: SpecSymbol | undefined, seen = new Set<unknown>()): SpecSymbols {
    if (seen.has(code)) return [];
    seen.add(code);
    return (nodesIn(code) as readonly (Statement | Expression)[]).flatMap((node) => {
      if (node.kind === "pick") return node.binders.map(localAt);
      if (!("callee" in node) || node.callee.kind !== "name") return [];
      return this.#picksIn(symbolNamed(this.procedures(process), node.callee.name, "procedure")?.node, process, seen);
    });
  }
}
