/**
 * Expands `include M as X with { … }` to the declarations of M, under names that start with `X.`. The `include` itself
 * stays in the list of declarations. Like variants, this works on the syntax tree, so later passes see an ordinary
 * model in which some names have dots.
 */
import { closest, didYouMean, type Span } from "../../../base/source/index.ts";
import {
  type Declaration,
  type Expression,
  type IncludeDeclaration,
  type Name,
  typeWrittenAs,
  type Unit,
} from "../../syntax/tree.ts";
import { componentsIn, joinQualifiedNames } from "./component-names.ts";
import { declares, exportersOf, visibleTheories } from "./exports.ts";
import { defaultNetworkOf } from "./networks.ts";
import { type Binding, Qualifier, type Target } from "./qualifier.ts";
import { type Reporter, reportDuplicate } from "./reporter.ts";
import { isFaultKind, settingName } from "./settings.ts";
import { cited } from "./variant-parts.ts";

/** Each level of nesting can double the size of a model. */
const maxDeclarations = 20_000;
const tooManyDeclarations = "the model has more than 20,000 declarations";

/** Whether `span` is in the text of the component `name`, or of one that it includes. */
export const isPartOf = (name: string, { component }: Span): boolean =>
  component !== undefined && `${component.name}.`.startsWith(`${name}.`);

/** Faults, fairness, the end of a run and what must be possible describe a whole system. */
export const isIncluded = (node: Declaration): boolean =>
  node.kind === "property"
    ? node.form !== "reachable" && node.form !== "possible"
    : !["fault", "fair", "terminal", "refines", "check", "proof", "run"].includes(node.kind);

/** The includes of one model. */
export class Includes {
  readonly #reporter: Reporter;
  readonly #unit: Unit;
  /** The declarations of the includer. Its own come before those that it inherits, which they may replace. */
  readonly #declarations: readonly Declaration[];
  /** The expanded models of the valid includes in its own text, by the name of the component. */
  readonly #models = new Map<string, Unit>();
  /** The names of all components, also nested and inherited ones. */
  readonly #names = new Set<string>();

  constructor(
    reporter: Reporter,
    unit: Unit,
    written: readonly Declaration[],
    inherited: readonly Declaration[],
    expanded: (model: Name) => Unit | undefined,
  ) {
    this.#reporter = reporter;
    this.#unit = unit;
    for (const name of componentsIn(inherited)) this.#names.add(name);
    for (const node of written) {
      if (node.kind !== "include") continue;
      this.#names.add(node.name.text);
      const model = expanded(node.model);
      if (!model || !this.#canInclude(model, node)) continue;
      this.#models.set(node.name.text, model);
      for (const inner of componentsIn(model.declarations)) this.#names.add(`${node.name.text}.${inner}`);
    }
    this.#declarations = [...this.resolve(written), ...inherited];
  }

  has(component: string): boolean {
    return this.#names.has(component);
  }

  resolve<Tree>(tree: Tree): Tree {
    return joinQualifiedNames(this.#names, tree);
  }

  /** The declarations that an include adds. */
  declarationsOf(node: IncludeDeclaration): readonly Declaration[] {
    const model = this.#models.get(node.name.text);
    if (model?.name.text !== node.model.text) return [];
    const inherited = model.declarations.filter(isIncluded).map((one) => cited(one, model.cites));
    const bindings = this.#bindingsOf(node, model);
    const qualifier = new Qualifier(node, model, bindings);
    const kept = inherited.filter((one) => one.kind !== "process" || !bindings.has(one));
    const claims = new Set(
      kept
        .flatMap((one): readonly Declaration[] => (one.kind === "process" ? one.body : [one]))
        .flatMap((one) => (one.kind === "property" || one.kind === "loop invariant" ? one.name.text : [])),
    );
    return withListedMessages(kept).map((one) => qualifier.declaration(withKnownLemmas(one, claims)));
  }

  #canInclude(model: Unit, node: IncludeDeclaration): boolean {
    const { text, span } = node.model;
    // The models above one that is too large would each reach the limit again.
    if (this.#reporter.diagnostics.some(({ message }) => message.endsWith(tooManyDeclarations))) return false;
    const size = [...this.#models.values(), model].reduce((sum, { declarations }) => sum + declarations.length, 0);
    if (size > maxDeclarations) {
      this.#reporter.report("include", span, `with \`${text}\`, ${tooManyDeclarations}`, {
        hint: "include fewer components; for many copies of one part, use a process with many members",
      });
      return false;
    }
    const isUsed =
      model.span.source === this.#unit.span.source ||
      this.#unit.visibleUnits?.().some((one) => one.span === model.span);
    if (!isUsed)
      this.#reporter.report("include", span, `this file does not use the file that declares \`${text}\``, {
        hint: `add a \`use\` of ${model.span.source.path}`,
      });
    return true;
  }

  #bindingsOf({ settings = [] }: IncludeDeclaration, model: Unit): ReadonlyMap<Declaration, Binding> {
    const bindings = new Map<Declaration, Binding>();
    const settable = model.declarations.filter((one) => one.kind === "param" || isTypeOrProcess(one));
    for (const setting of settings) {
      const { value, span } = setting;
      const name = settingName(setting);
      const node = settable.find((one) => one.name.text === name);
      const target = value.kind === "name" ? this.#targetOf(value.name) : undefined;
      if (!node) {
        const known = settable.map((one) => one.name.text);
        const [theory] = exportersOf(model, name);
        this.#reporter.report("include", span, `${model.name.text} has no parameter, type or process \`${name}\``, {
          ...(known.length > 0 && { expected: known.join(", ") }),
          ...(theory
            ? { hint: `it belongs to ${theory.name.text}, which all models share; set its parameters in a check` }
            : didYouMean(closest(name, known), span, name)),
        });
      } else if (node.kind === "param") bindings.set(node, { value });
      else if (node.kind === "type") {
        const type = typeWrittenAs(value, () => true);
        if (type) bindings.set(node, { type, target });
        else this.#reportBinding(value, `the type \`${name}\``, "a type, such as `Record`, `0..3` or `Set<Node>`");
      } else if (target?.node.kind === "process") bindings.set(node, { target });
      else this.#reportBinding(value, `the process \`${name}\``, `the name of a process of ${this.#unit.name.text}`);
    }
    return bindings;
  }

  #reportBinding({ span }: Expression, what: string, expected: string): void {
    this.#reporter.report("include", span, `${what} cannot stand for this`, { expected });
  }

  /** Finds the declaration of a type or process of the includer, through aliases and the bindings of other includes. */
  #targetOf(name: string, seen: readonly string[] = []): Target | undefined {
    if (seen.includes(name)) return undefined;
    const follow = (next: string) => this.#targetOf(next, [...seen, name]);
    const find = (all: readonly Declaration[], text: string) =>
      all.filter(isTypeOrProcess).find((one) => one.name.text === text);
    const include = this.#declarations.findLast(
      (one): one is IncludeDeclaration =>
        one.kind === "include" && this.#models.has(one.name.text) && name.startsWith(`${one.name.text}.`),
    );
    const prefix = include ? `${include.name.text}.` : "";
    const own = name.slice(prefix.length);
    const written = this.#declarations.find((one) => one.kind === "include" && one.name.text === include?.name.text);
    const bound = written?.kind === "include" && written.settings?.findLast((one) => settingName(one) === own)?.value;
    if (bound) return bound.kind === "name" ? follow(bound.name) : undefined;
    const node = find(include ? this.#models.get(include.name.text)!.declarations : this.#declarations, own);
    if (node?.kind === "type" && node.definition?.kind === "namedType")
      return follow(prefix + node.definition.name.text);
    if (node) return { node, prefix };
    const imported = find(
      visibleTheories(this.#unit).flatMap(({ declarations }) => declarations),
      name.slice(name.lastIndexOf(".") + 1),
    );
    return imported && { node: imported, prefix: "" };
  }
}

export const isTypeOrProcess = (node: Declaration): node is Target["node"] =>
  node.kind === "type" || node.kind === "process";

/** Lists the messages of each network, so that no network of a component carries those of another model. */
function withListedMessages(declarations: readonly Declaration[]): readonly Declaration[] {
  const networks = declarations.filter((node) => node.kind === "network");
  const carried = new Set(networks.flatMap(({ carries }) => carries.map(({ text }) => text)));
  const rest = declarations.flatMap((node) => (node.kind === "message" && !carried.has(node.name.text) ? node : []));
  const carries = rest.map(({ name }) => name);
  const open = networks.find((node) => node.carries.length === 0);
  if (open) return declarations.flatMap((node) => (node !== open ? node : rest.length > 0 ? { ...open, carries } : []));
  const implicit = defaultNetworkOf(declarations);
  return implicit ? [{ ...implicit, carries }, ...declarations] : declarations;
}

/** Removes the hypotheses that are not inherited. That can only make a proof fail. */
function withKnownLemmas<Node extends Declaration>(node: Node, claims: ReadonlySet<string>): Node {
  if (node.kind === "process") return { ...node, body: node.body.map((inner) => withKnownLemmas(inner, claims)) };
  return "uses" in node && node.uses ? { ...node, uses: node.uses.filter(({ text }) => claims.has(text)) } : node;
}

/** Reports the components whose names would make `X.name` ambiguous. */
export function checkComponentNames(reporter: Reporter, { declarations }: Unit): void {
  const seen = new Map<string, Span>();
  for (const node of declarations) {
    if (node.kind !== "include" || node.span.component) continue;
    const { text, span } = node.name;
    if (seen.has(text)) reportDuplicate(reporter, node.name, seen.get(text));
    seen.set(text, span);
    const isSetting = isFaultKind(text) || /^network\d*$/.test(text);
    if (isSetting || declares(declarations, text) || text === "self" || text === "msg")
      reporter.report("include", span, `a component cannot be named \`${text}\`, which already has a meaning`, {
        hint: "choose another name after `as`",
      });
  }
}
