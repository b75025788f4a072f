/** Lists the edits of a model's rules. Bounds, ghosts, assertions and histories only observe the model, and have none. */
import { type Span, spanKey, spanText } from "../../base/source/index.ts";
import { groupBy, shorten } from "../../base/support/index.ts";
import {
  type BinaryOperator,
  type Declaration,
  type DefineDeclaration,
  type Expression,
  namesIn,
  nodesIn,
  type Statement,
  type Unit,
} from "../../language/syntax/index.ts";
import { oneLine } from "../counterexample/index.ts";

/** In the order of the report. A survivor of the first kinds most often shows a missing property. */
export const editKinds = [
  "condition",
  "quorum",
  "durable",
  "statement",
  "comparison",
  "alternative",
  "send",
  "fairness",
] as const;

export interface Edit {
  readonly kind: (typeof editKinds)[number];
  readonly span: Span;
  /** The declaration that it changes: `Server.on Request`. */
  readonly owner: string;
  /** What it does, to follow `owner`: "without `holder = None`". */
  readonly text: string;
  readonly node: object;
  /** Undefined removes the node from its list. */
  readonly replacement: object | undefined;
  /** The define that has the node, if any. */
  readonly define?: DefineDeclaration;
  /** The same edit in the other components that include this text. A bug in the text would be in all of them. */
  readonly copies?: readonly Edit[];
}

type Change = Omit<Edit, "owner">;
type Node = Expression | Statement;

export const quoted = (span: Span): string => `\`${shorten(oneLine(spanText(span)), 60)}\``;

/** The declarations of a unit, with each process replaced by its own. */
export const membersOf = ({ declarations }: Unit): readonly Declaration[] =>
  declarations.flatMap((one): readonly Declaration[] => (one.kind === "process" ? one.body : [one]));

export const isRule = ({ kind }: Declaration): boolean => ["action", "handler", "procedure", "task"].includes(kind);

/** The defines of `units` that `code` names, directly or through others. An earlier unit hides the names of later ones. */
export function definesUsedBy(code: readonly Node[], units: readonly Unit[]): ReadonlySet<DefineDeclaration> {
  const defines = units.map((unit) => membersOf(unit).filter((one) => one.kind === "define"));
  const used = new Set<DefineDeclaration>();
  const add = (name: string, among = defines): void => {
    for (const define of among
      .map((list) => list.filter((one) => one.name.text === name))
      .find((list) => list.length > 0) ?? [])
      used.add(define);
  };
  const visit = (node: Node): void => {
    if (node.kind === "name") add(node.name);
    if ("message" in node && "fields" in node.message)
      for (const { name, value } of node.message.fields) if (!value) add(name.text);
    // The declaration of a variable has this kind too.
    if (node.kind !== "field" || !("object" in node)) return;
    const theory = units.findIndex(({ name }) => node.object.kind === "name" && node.object.name === name.text);
    add(node.field.text, [defines[Math.max(0, theory)]!]);
  };
  code.forEach(visit);
  for (const { value } of used) codeIn(value).forEach(visit);
  return used;
}

export const codeIn = (part: unknown): readonly Node[] => nodesIn(part) as readonly Node[];

function mentions(node: Node, name: string): boolean {
  if ("message" in node && "fields" in node.message)
    return node.message.fields.some((field) => !field.value && field.name.text === name);
  if (node.kind === "field") return "object" in node && node.field.text === name;
  return node.kind === "name" && node.name === name;
}

const boundsOf = (declaration: Declaration): readonly Expression[] =>
  (declaration.kind === "task" ? declaration.steps : [declaration]).flatMap(
    (one) => ("bound" in one && one.bound) || [],
  );

/** The variables that only limit the search: bounds or constraints read them, and otherwise only their own assignments. */
function boundCountersIn(unit: Unit): ReadonlySet<Declaration> {
  const members = membersOf(unit);
  const code = codeIn(members);
  const bounds = codeIn(members.map((one) => (one.kind === "constraint" ? one : boundsOf(one))));
  const variableOf = (place: Expression): Expression => (place.kind === "index" ? variableOf(place.object) : place);
  const isCounter = (name: string): boolean => {
    if (!bounds.some((node) => mentions(node, name))) return false;
    const updates = codeIn(code.filter((node) => node.kind === "assign" && mentions(variableOf(node.place), name)));
    return code.every((node) => !mentions(node, name) || bounds.includes(node) || updates.includes(node));
  };
  return new Set(members.filter((one) => one.kind === "field" && isCounter(one.name.text)));
}

/** Returns the parts of a model's rules that only observe it: bounds, and statements with no other effect. */
export function observersIn(unit: Unit): ReadonlySet<object> {
  const found = new Set<object>();
  const counters = boundCountersIn(unit);
  for (const scope of unit.declarations) {
    const own = scope.kind === "process" ? scope.body : [scope];
    const visible = [...own, ...unit.declarations, ...membersOf(unit)];
    const declarationOf = (place: Expression): Declaration | undefined => {
      const named = (name: string) =>
        visible.find((one) => (one.kind === "field" || one.kind === "procedure") && one.name.text === name);
      if (place.kind === "name") return named(place.name);
      if (place.kind === "call") return declarationOf(place.callee);
      if (place.kind === "field") return declarationOf(place.object) ?? named(place.field.text);
      return "object" in place ? declarationOf(place.object) : undefined;
    };
    /** `locals` are those that the statement in question declares. No other statement can read them. */
    const allObserve = (statements: readonly Statement[], outer: readonly string[]): boolean => {
      const locals = [...outer, ...statements.flatMap((one) => (one.kind === "let" ? one.name.text : []))];
      return statements.every((one) => one.kind === "let" || observes(one, locals));
    };
    const observes = (node: Node, locals: readonly string[] = []): boolean => {
      const target =
        "place" in node ? declarationOf(node.place) : "call" in node ? declarationOf(node.call) : undefined;
      if (target?.kind === "field") return target.storage === "ghost" || counters.has(target);
      if ("place" in node) return locals.includes(namesIn(node.place)[0]!);
      if (target?.kind === "procedure") return allObserve(target.body.statements, []);
      if (node.kind === "for") return allObserve(node.body.statements, locals);
      if (node.kind === "match")
        return node.arms.every((arm) => "body" in arm && allObserve(arm.body.statements, locals));
      if ("elseIf" in node) return allObserve([...node.then.statements, ...(node.otherwise?.statements ?? [])], locals);
      return ["assert", "invoke", "respond"].includes(node.kind);
    };
    for (const rule of own.filter(isRule)) {
      for (const bound of boundsOf(rule)) found.add(bound);
      for (const node of codeIn(rule).filter((one) => observes(one))) found.add(node);
    }
  }
  return found;
}

/** `theories` are those whose defines the model can use. */
export function editsOf(unit: Unit, theories: readonly Unit[]): readonly Edit[] {
  const units = [unit, ...theories];
  const observed = new Set([...observersIn(unit)].flatMap(codeIn));
  const counters = boundCountersIn(unit);
  const activeIn = (part: unknown): readonly Node[] => codeIn(part).filter((node) => !observed.has(node));
  const used = definesUsedBy(activeIn(membersOf(unit).filter(isRule)), units);
  const parameters = units.flatMap(membersOf).flatMap((one) => (one.kind === "param" ? one.name.text : []));
  // A condition on parameters selects a version of the protocol, which is the job of a configuration.
  const isSwitch = ({ kind, node }: Change): boolean =>
    kind !== "statement" &&
    kind !== "send" &&
    !codeIn(node).some((one) => one.kind === "sent") &&
    namesIn(node).every((name) => parameters.includes(name));
  const inCode = (part: object & { readonly guard?: Expression }): readonly Change[] =>
    [...withoutConditions(part.guard), ...activeIn(part).flatMap(changesOf)].filter(
      (change, at, all) =>
        !isSwitch(change) && at === all.findIndex(({ node, kind }) => node === change.node && kind === change.kind),
    );
  const inDeclaration = (declaration: Declaration, process?: string): readonly Edit[] => {
    const of = (name: string, changes: readonly Change[]): readonly Edit[] =>
      changes.map((change) => ({ ...change, owner: process ? `${process}.${name}` : name }));
    switch (declaration.kind) {
      case "process":
        return declaration.body.flatMap((member) => inDeclaration(member, declaration.name.text));
      case "action":
      case "procedure":
        return of(declaration.name.text, inCode(declaration));
      case "handler": {
        const { event } = declaration;
        return of(`on ${event.kind === "message" ? event.message.text : event.kind}`, inCode(declaration));
      }
      case "task":
        return declaration.steps.flatMap((step) => of(step.name.text, inCode(step)));
      case "define":
        if (!used.has(declaration)) return [];
        return of(declaration.name.text, inCode(declaration.value)).map((edit) => ({ ...edit, define: declaration }));
      case "field": {
        if (declaration.storage !== "durable" || counters.has(declaration) || !mayCrash(process, unit)) return [];
        const replacement = { ...declaration, storage: "volatile" };
        return of(declaration.name.text, [
          { kind: "durable", span: declaration.span, text: "is volatile", node: declaration, replacement },
        ]);
      }
      case "fair":
        return of(
          `fair ${declaration.strength}`,
          declaration.targets.map((target, _at, all) => ({
            ...without("fairness", target),
            node: all.length > 1 ? target : declaration,
          })),
        );
      default:
        // The other declarations state no rule.
        return [];
    }
  };
  const imported = theories.flatMap(({ declarations }) => declarations.filter(({ kind }) => kind === "define"));
  const all = [...unit.declarations, ...imported].flatMap((declaration) => inDeclaration(declaration));
  const alike = groupBy(all, (edit) =>
    edit.span.component ? `${edit.kind} ${spanKey(edit.span)} ${edit.text}` : edit,
  );
  return [...alike.values()].map((edits) => ({
    ...edits[0]!,
    owner: edits.map(({ owner }) => owner).join(" and "),
    copies: edits.slice(1),
  }));
}

/** Whether a crash or restart fault is declared, other than for other types of process. */
function mayCrash(process: string | undefined, { declarations }: Unit): boolean {
  const processes = declarations.filter((one) => one.kind === "process");
  return declarations.some((one) => {
    if (one.kind !== "fault" || !["crash", "restart"].includes(one.fault.text)) return false;
    const names = namesIn(
      one.settings?.filter(({ target }) => target.kind === "path" && target.names[0]?.text === "of"),
    );
    const types = names.map((text) => processes.find(({ name, alias }) => [name.text, alias.text].includes(text)));
    return types.length === 0 || types.some((type) => !type || type.name.text === process);
  });
}

const without = (kind: Edit["kind"], node: { readonly span: Span }, value?: boolean): Change => ({
  kind,
  node,
  span: node.span,
  text: `without ${quoted(node.span)}`,
  replacement: value === undefined ? undefined : { kind: "boolean", value, span: node.span },
});

/** Outside a guard, "without" would read as if a guard were removed. */
const withConstant = (node: Expression, value: boolean): Change => ({
  ...without(value ? "condition" : "alternative", node, value),
  text: `with ${quoted(node.span)} ${value ? "always" : "never"} true`,
});

function conditionsIn(node: Expression | undefined): readonly Expression[] {
  if (node?.kind === "paren") return conditionsIn(node.inner);
  if (node?.kind === "junction" && node.operator === "and") return node.items.flatMap(conditionsIn);
  return node ? [node] : [];
}

const withoutConditions = (guard: Expression | undefined): readonly Change[] =>
  conditionsIn(guard).map((one) => without("condition", one, true));

const withTrueConditions = (node: Expression | undefined): readonly Change[] =>
  conditionsIn(node).map((one) => withConstant(one, true));

const shifted: Partial<Record<BinaryOperator, BinaryOperator>> = { "<": "<=", "<=": "<", ">": ">=", ">=": ">" };

function changesOf(node: Node): readonly Change[] {
  const { span } = node;
  const replaced = (kind: Edit["kind"], what: string, replacement: Expression): readonly Change[] => [
    { kind, node, span, replacement, text: `with ${what} in ${quoted(span)}` },
  ];
  switch (node.kind) {
    case "require":
      return withoutConditions(node.condition);
    case "if": {
      const never = withConstant(node.condition, false);
      const leaves = "elseIf" in node && node.then.statements.some(({ kind }) => kind === "return" || kind === "goto");
      return [...withTrueConditions(node.condition), ...(node.otherwise || leaves ? [never] : [])];
    }
    case "for":
    case "pick":
    case "choose":
      return withTrueConditions(node.where);
    case "junction":
      return node.operator === "and" ? withTrueConditions(node) : node.items.map((item) => withConstant(item, false));
    case "assign":
    case "insert":
    case "remove":
    case "append":
    case "start":
    case "stop":
      return [without("statement", node)];
    case "send":
    case "reply":
    case "broadcast":
      return [without("send", node)];
    case "binary": {
      const operator = shifted[node.operator];
      return operator ? replaced("comparison", `\`${operator}\``, { ...node, operator, symbol: operator }) : [];
    }
    case "quantifier":
      return node.quantifier === "forall" ? replaced("quorum", "`exists`", { ...node, quantifier: "exists" }) : [];
    case "call": {
      if ("call" in node) return [without("statement", node)];
      if (node.callee.kind !== "name" || node.callee.name !== "isQuorum") return [];
      const left = { ...node, callee: { ...node.callee, name: "len" }, arguments: node.arguments.slice(0, 1) };
      const right = { kind: "integer", value: 0, span } as const;
      return replaced("quorum", "a quorum of one", { kind: "binary", operator: ">", symbol: ">", left, right, span });
    }
    default:
      // Code without an edit only makes the advice less complete.
      return "comprehension" in node ? withTrueConditions(node.comprehension.where) : [];
  }
}
