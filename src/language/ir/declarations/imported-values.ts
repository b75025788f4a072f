/**
 * Evaluates the parameters of theories under a model's settings, and checks the theories' assumptions. This happens before
 * any unit is declared, because a setting may use the model's parameters, whose defaults may use those of a theory.
 */
import type { Span } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import type { Expression, ParamDeclaration, Unit } from "../../syntax/tree.ts";
import type { Parameter } from "../model/model.ts";
import type { TheorySettings } from "../names/context.ts";
import { type Constant, type ConstantNames, evaluateUnpinned } from "../program/constants.ts";
import { constructorsOf, exportersOf, importerAt, visibleTheories } from "../program/exports.ts";
import { type ImportedParameter, importedParameters, ownParameters } from "../program/imported-parameters.ts";
import type { Reporter } from "../program/reporter.ts";
import type { Settings } from "../program/settings.ts";
import { countIn, type SizeRecorder } from "../program/size-recorder.ts";
import { checkNamesakes, foldSetting } from "../program/theory-settings.ts";
import { usedImports } from "../program/used-imports.ts";
import { checkAssumptions, shownValue } from "./parameters.ts";

export class ImportedValues {
  readonly #reporter: Reporter;
  readonly #root: Unit;
  readonly #sizes: SizeRecorder | undefined;
  /** The expressions that replace defaults. They are written in the scope of the root. */
  readonly #overrides = new Map<ParamDeclaration, Expression | undefined>();
  readonly #values = new Map<ParamDeclaration, Constant | undefined>();
  /** The expressions that are being evaluated, to detect cycles. */
  readonly #open = new Set<Expression>();

  constructor(reporter: Reporter, root: Unit, { parameters }: Settings, sizes?: SizeRecorder) {
    this.#reporter = reporter;
    this.#sizes = sizes;
    this.#root = root;
    for (const node of ownParameters(root)) this.#overrides.set(node, parameters.get(node.name.text));
    const imported = importedParameters(root);
    const names = [...ownParameters(root).map(({ name }) => name.text), ...imported.map(({ name }) => name)];
    for (const { node, name, qualifiedName } of imported) {
      // If `name` sets several declarations, the qualified name is an exception to it. Otherwise the later setting wins.
      const isShared = names.filter((one) => one === name).length > 1;
      const last = [...parameters].findLast(([one]) => one === name || one === qualifiedName)?.[1];
      this.#overrides.set(node, (isShared && parameters.get(qualifiedName)) || last);
    }
  }

  /** Decides which parameters of the root and of its theories are arbitrary in a proof, and lists them all. */
  recordParameters(sizes: SizeRecorder, { parameters }: Settings): void {
    const root = this.#root;
    const all = [
      ...ownParameters(root).map((node) => ({ theory: root, node, name: node.name.text, qualifiedName: "" })),
      ...importedParameters(root),
    ];
    const entries = all.map(({ theory, node, name, qualifiedName }) => {
      const isApart = parameters.has(qualifiedName) && all.filter((one) => one.name === name).length > 1;
      const override = this.#overrides.get(node);
      const [home, written] = override ? [root, override] : [theory, node.value];
      return {
        node,
        name: isApart ? qualifiedName : name,
        qualifiedName,
        home,
        written,
        value: this.#valueOf(theory, node),
      };
    });
    for (const { node, name, written, value } of entries) {
      const isArbitrary = written === node.value ? isLiteral(written) : !sizes.fixedSettings.has(written);
      if (!isArbitrary || typeof value !== "number") continue;
      sizes.values.set(name, value);
      sizes.standsFor.set(written, { parameter: name });
    }
    for (const { node, name, qualifiedName, home, written, value } of entries) {
      const size = sizes.declare(written, value, this.#namesOf(home));
      // A namesake follows the parameter, although a setting could separate them.
      const shownName = sizes.parameters.has(name) && sizes.values.has(name) ? qualifiedName || name : name;
      if (!sizes.parameters.has(shownName))
        sizes.parameters.set(shownName, { span: node.span, shown: shownValue(value, written), size });
    }
  }

  /** The settings of each theory, with the model's constants replaced by their values. */
  theorySettings(): TheorySettings {
    const settings = new Map<string, Map<string, Expression>>();
    for (const { theory, node } of importedParameters(this.#root)) {
      const override = this.#overrides.get(node);
      if (!override) continue;
      const own = cached(settings, theory.name.text, () => new Map<string, Expression>());
      const names = this.#namesOf(this.#root);
      // An integer keeps its size. Folding anything else pins.
      const sizes = typeof this.#valueOf(theory, node) === "number" ? this.#sizes : undefined;
      const folded = foldSetting(override, this.#root, sizes ? { ...names, sizes: undefined } : names);
      checkNamesakes(this.#reporter, folded, this.#root, theory);
      sizes?.standsFor.set(folded, sizes.of(override, names));
      own.set(node.name.text, folded);
    }
    return settings;
  }

  /**
   * Checks the assumptions of the theories that the root sees or uses. A `history` may give the theory of its object other
   * values, and checks them itself. So such a theory is checked here only if it is among those `importedByName`.
   */
  checkAssumptions(importedByName: ReadonlyMap<Unit, unknown>): void {
    const root = this.#root;
    for (const theory of root.programUnits?.() ?? []) {
      const has = (kind: string) => theory.declarations.some((node) => node.kind === kind);
      if (theory.kind !== "theory" || !has("assume")) continue;
      const isChecked = has("object")
        ? importedByName.has(theory)
        : visibleTheories(root).includes(theory) || [...usedImports(root).values()].includes(theory);
      if (isChecked) checkAssumptions(this.#reporter, theory, this.#namesOf(theory), this.#sizes);
    }
  }

  /**
   * Appends the imported parameters to the model's `own`. If two with one name have different values, both are listed, and
   * that is an error unless a setting asked for that.
   */
  shownWith(own: readonly Parameter[], { parameters }: Settings): readonly Parameter[] {
    const listed = [...own];
    // These come last, so that the others have the same positions under all settings.
    const differing: Parameter[] = [];
    for (const imported of importedParameters(this.#root)) {
      const { theory, node, name, qualifiedName, isOnlyOfComponents } = imported;
      const shown = shownValue(this.#valueOf(theory, node), this.#overrides.get(node) ?? node.value);
      const parameter: Parameter = { name, shown, span: node.span, isImported: true };
      const namesake = listed.find((one) => one.name === node.name.text);
      if (namesake?.name !== name) listed.push(parameter);
      else if (namesake.shown !== shown) differing.push({ ...parameter, name: qualifiedName });
      if (parameters.has(qualifiedName)) continue;
      this.#checkComponentNamesakes(own, imported, shown);
      if (!namesake || namesake.isImported || namesake.shown === shown || isOnlyOfComponents) continue;
      this.#reporter.reportAmbiguity({
        rule: "hidden-parameter",
        span: namesake.span,
        message: `\`${namesake.name}\` is ${namesake.shown} here, but what the model imports from ${theory.name.text} uses its own \`${namesake.name}\`, which is ${shown}`,
        hint: `if they mean the same, remove this declaration and set \`${namesake.name}\` in a check or with \`--set\`; otherwise rename it`,
        related: [{ span: node.span, message: `\`${qualifiedName}\` is declared here` }],
      });
    }
    return [...listed, ...differing];
  }

  /** A setting of `MaxTerm` in a model also sets its theory's, but `X.MaxTerm` cannot, since all components share that. */
  #checkComponentNamesakes(own: readonly Parameter[], imported: ImportedParameter, shown: string): void {
    const { text } = imported.node.name;
    for (const { name, span, shown: value } of own) {
      if (value === shown || span.component?.names.get(text) !== name) continue;
      const model = importerAt(this.#root, text, span);
      if (!importedParameters(model).some(({ node }) => node === imported.node)) continue;
      this.#reporter.reportAmbiguity({
        rule: "hidden-parameter",
        span,
        message: `\`${name}\` is ${value}, but what ${model.name.text} imports from ${imported.theory.name.text} uses its own \`${text}\`, which is ${shown}`,
        hint: `set \`${imported.qualifiedName}\` too, in a check or with \`--set\``,
      });
    }
  }

  #valueOf(unit: Unit, node: ParamDeclaration): Constant | undefined {
    const override = this.#overrides.get(node);
    return cached(this.#values, node, () => this.#evaluate(override ? this.#root : unit, override ?? node.value));
  }

  /** Undefined if the expression is not constant or depends on itself, which declaring its unit reports. */
  #evaluate(unit: Unit, expression: Expression): Constant | undefined {
    if (this.#open.has(expression)) return undefined;
    this.#open.add(expression);
    const value = evaluateUnpinned(expression, this.#namesOf(unit));
    this.#open.delete(expression);
    return value;
  }

  #namesOf(unit: Unit): ConstantNames {
    const find = (name: string, span?: Span) => {
      const importer = span ? importerAt(unit, name, span) : unit;
      const [home = importer] = exportersOf(importer, name);
      const node = home.declarations.find(
        (one) => (one.kind === "param" || one.kind === "define" || one.kind === "process") && one.name.text === name,
      );
      return { home, node };
    };
    const sizes = this.#sizes;
    return {
      sizes,
      formula: (name, span) => {
        const { home, node } = find(name, span);
        const override = node?.kind === "param" && this.#overrides.get(node);
        if (override) return sizes?.translate(override, this.#namesOf(this.#root));
        const isValue = node?.kind === "param" || (node?.kind === "define" && !node.parameters);
        return isValue ? sizes?.translate(node.value, this.#namesOf(home)) : undefined;
      },
      formulaOfCount: (name) => {
        const { node } = find(name);
        if (node?.kind !== "process") return undefined;
        if (node.range?.kind !== "binary") return node.range ? undefined : 1;
        const [low, high] = [node.range.left, node.range.right].map((end) =>
          sizes?.translate(end, this.#namesOf(unit)),
        );
        return low === undefined || high === undefined ? undefined : countIn({ low, high });
      },
      constant: (name, span) => {
        const { home, node } = find(name, span);
        if (node?.kind === "param") return this.#valueOf(home, node);
        return node?.kind === "define" && !node.parameters ? this.#evaluate(home, node.value) : undefined;
      },
      callee: (name, span) => {
        const { home, node } = find(name, span);
        return node?.kind === "define" && node.parameters ? { node, names: this.#namesOf(home) } : undefined;
      },
      isConstructor: (name, span) => find(name, span).home.declarations.flatMap(constructorsOf).includes(name),
      theory: (name) => {
        const theory = visibleTheories(unit).find((one) => one.name.text === name);
        return theory && this.#namesOf(theory);
      },
      size: (name) => {
        const { node } = find(name);
        if (node?.kind !== "process") return undefined;
        if (node.range?.kind !== "binary") return node.range ? undefined : 1;
        const [low, high] = [this.#evaluate(unit, node.range.left), this.#evaluate(unit, node.range.right)];
        return typeof low === "number" && typeof high === "number" ? high - low + 1 : undefined;
      },
    };
  }
}

const isLiteral = (node: Expression): boolean =>
  node.kind === "integer" ||
  (node.kind === "paren" && isLiteral(node.inner)) ||
  (node.kind === "unary" && isLiteral(node.operand));
