/**
 * Expands model variants. `model B from A` is exactly A's declarations with B's edits applied. This is a tree-to-tree
 * transformation at the end of linking, so later passes see only ordinary units. Every declaration keeps its span in
 * the file where it was written. Includes are expanded in the same pass, because a variant can edit a component, and
 * a component can be a variant.
 */
import type { Diagnostic } from "../../../base/source/index.ts";
import { groupBy } from "../../../base/support/index.ts";
import {
  type Declaration,
  type Edit,
  isSameTree,
  type Name,
  type OpenedProcess,
  type OpenedTask,
  type Unit,
  type VariantEdit,
} from "../../syntax/tree.ts";
import { checkComponentNames, Includes, isPartOf } from "./includes.ts";
import type { Reporter } from "./reporter.ts";
import { type Found, findNamed, VariantErrors } from "./variant-errors.ts";
import {
  cited,
  type DeclarationSlot,
  type Derivation,
  kindOf,
  type ModelPart,
  partName,
  partsIn,
  slotOf,
  targetName,
} from "./variant-parts.ts";

/** Replaces each variant and each includer in `models` with its expanded unit, and returns the derivations. */
export function expandModels(
  reporter: Reporter,
  models: Map<string, Unit>,
  theories: ReadonlyMap<string, Unit>,
  skippedNames: ReadonlySet<string>,
): ReadonlyMap<string, Derivation> {
  const derived = new Map<string, Derivation>();
  const errors = new VariantErrors(reporter, skippedNames);
  const visited = new Set<string>();
  /** The models that are being expanded, each of which is a variant or an includer of the next. */
  const chain: string[] = [];

  const dependency = (name: Name, relation: "from" | "include"): Unit | undefined => {
    if (chain.includes(name.text)) errors.cycle(name, chain, relation);
    else if (models.has(name.text)) return expand(name.text);
    else errors.unknownModel(name, models, theories, relation);
    return undefined;
  };

  const derive = (unit: Unit, edits: readonly VariantEdit[], base: Unit): Unit => {
    const editor = new Editor(errors, base.name.text);
    const inherited = inheritedSlots(base, derived.get(base.name.text));
    const replacements = edits.flatMap((edit) => (edit.kind === "replace" ? edit.by : []));
    const written = [...replacements, ...unit.declarations];
    const includes = new Includes(reporter, unit, written, base.declarations, (name) => dependency(name, "include"));
    const slots = editor.changeModel(inherited, includes.resolve(edits), includes.resolve(unit.declarations), includes);
    derived.set(unit.name.text, { base: base.name.text, slots, warnings: editor.warnings });
    const cites = unit.cites.length > 0 ? unit.cites : base.cites;
    // The grammar allows steps only inside tasks, so these are all declarations.
    return { ...unit, cites, declarations: partsIn(slots) as readonly Declaration[] };
  };

  const withComponents = (unit: Unit): Unit => {
    const includes = new Includes(reporter, unit, unit.declarations, [], (name) => dependency(name, "include"));
    const declarations = includes
      .resolve(unit.declarations)
      .flatMap((node) => (node.kind === "include" ? [node, ...includes.declarationsOf(node)] : node));
    return { ...unit, declarations };
  };

  const expand = (name: string): Unit => {
    const written = models.get(name)!;
    const { variant, ...unit } = written;
    if (visited.has(name) || !(variant || unit.declarations.some(({ kind }) => kind === "include"))) return written;
    visited.add(name);
    chain.push(name);
    const base = variant && dependency(variant.base, "from");
    const expanded = base ? derive(unit, variant.edits, base) : withComponents(unit);
    chain.pop();
    checkComponentNames(reporter, expanded);
    models.set(name, expanded);
    return expanded;
  };
  for (const name of [...models.keys()]) expand(name);
  return derived;
}

/**
 * The inherited declarations. Checks, proofs and runs are not inherited, because their expected results are specific to the
 * base. Properties keep the base's citations.
 */
function inheritedSlots({ declarations, cites }: Unit, derivation: Derivation | undefined): readonly DeclarationSlot[] {
  return (derivation?.slots ?? declarations.map(slotOf)).flatMap((slot) => {
    const now = slot.now.filter((part) => !isOwn(part)).map((part) => cited(part, cites));
    return now.length === 0 && slot.before.length === 0 ? [] : [{ ...slot, now }];
  });
}

const isOwn = (part: ModelPart): boolean => ["check", "proof", "run"].includes(kindOf(part));

type Opened = OpenedProcess | OpenedTask;
type AnyEdit = Edit<ModelPart> | Opened;

/** The edits of one name, and the declarations that they apply to. */
interface Change {
  readonly edits: [Edit<ModelPart>, ...Edit<ModelPart>[]];
  readonly found: readonly Found[];
}

class Editor {
  readonly warnings: Diagnostic[] = [];
  readonly #errors: VariantErrors;
  /** The base's name. */
  readonly #model: string;

  constructor(errors: VariantErrors, model: string) {
    this.#errors = errors;
    this.#model = model;
  }

  /** Changes the includes first, outermost first, so that the other edits can refer to the parts of new components. */
  changeModel(
    inherited: readonly DeclarationSlot[],
    edits: readonly VariantEdit[],
    added: readonly Declaration[],
    includes: Includes,
  ): readonly DeclarationSlot[] {
    const componentOf = (change: VariantEdit | Declaration): string | undefined => {
      const node = change.kind === "replace" ? change.by : change;
      if (node.kind === "include") return node.name.text;
      return node.kind === "remove" && includes.has(targetName(node.target)) ? targetName(node.target) : undefined;
    };
    const [editsOf, addedOf] = [groupBy(edits, componentOf), groupBy(added, componentOf)];
    const apply = (slots: readonly DeclarationSlot[], component: string | undefined) =>
      this.change(slots, editsOf.get(component) ?? [], addedOf.get(component) ?? [], this.#model);
    const changed = [...new Set([...editsOf.keys(), ...addedOf.keys()])].filter((name) => name !== undefined);
    let slots = inherited;
    for (const name of changed.sort((a, b) => a.split(".").length - b.split(".").length))
      slots = apply(slots, name).flatMap((slot) => {
        const [part] = slot.now;
        const original = slot.before[0]?.parts[0] ?? part;
        if (original && isPartOf(name, original.span)) return [];
        const isChanged = part && "kind" in part && part.kind === "include" && part.name.text === name;
        return isChanged ? [slot, ...includes.declarationsOf(part).map(slotOf)] : slot;
      });
    return apply(slots, undefined);
  }

  /**
   * Applies `edits` to `slots` and appends the `added` declarations. `owner` names the container in messages: `Raft`,
   * `Raft's Server`.
   */
  change(
    slots: readonly DeclarationSlot[],
    edits: readonly AnyEdit[],
    added: readonly ModelPart[],
    owner: string,
  ): readonly DeclarationSlot[] {
    const result = [...slots];
    for (const change of this.#changes(slots, edits, owner)) this.#replace(result, change);
    for (const edit of edits) {
      if (edit.kind === "open process") this.#open(result, "process", edit, edit.body, owner);
      if (edit.kind === "open task") this.#open(result, "task", edit, edit.steps, owner);
    }
    for (const part of added) this.#add(result, part, owner);
    return result;
  }

  /**
   * Groups the edits by target. The handlers of a message are replaced together, by any number of handlers; anything
   * else can be edited only once.
   */
  #changes(slots: readonly DeclarationSlot[], edits: readonly AnyEdit[], owner: string): Iterable<Change> {
    const changes = new Map<number, Change>();
    for (const edit of edits) {
      if (edit.kind !== "replace" && edit.kind !== "remove") continue;
      const found = this.#errors.find(edit, slots, owner);
      const [first] = found;
      if (!first) continue;
      const known = changes.get(first.at);
      if (!known) changes.set(first.at, { edits: [edit], found });
      else if (known.edits.every((one) => one.kind === edit.kind) && kindOf(first.part) === "handler")
        known.edits.push(edit);
      else this.#errors.changedTwice(edit, known.edits[0]);
    }
    return changes.values();
  }

  #replace(slots: DeclarationSlot[], { edits, found }: Change): void {
    const [edit] = edits;
    const by = edits.flatMap((one) => (one.kind === "replace" ? [one.by] : []));
    const because = edit.kind === "remove" ? { because: edit.because.value } : {};
    for (const at of new Set(found.map((one) => one.at))) {
      const { now, before } = slots[at]!;
      const former = { parts: now, model: this.#model, span: edit.span, ...because };
      slots[at] = { now: at === found[0]?.at ? by : [], before: [...before, former] };
    }
    const old = found.map(({ part }) => part);
    if (!isSameTree(old, by)) return;
    const message = `this replacement is identical to the declaration in ${this.#model}, so it changes nothing`;
    this.warnings.push({ rule: "unchanged", span: edit.span, message });
  }

  #open(
    slots: DeclarationSlot[],
    word: "process" | "task",
    { name, edits }: Opened,
    added: readonly ModelPart[],
    owner: string,
  ): void {
    const found = findNamed(slots, name.text, word).find(({ part }) => kindOf(part) === word);
    if (!found) {
      this.#errors.nothingToReopen(word, name, slots, owner);
      return;
    }
    const { at, part } = found;
    const slot = slots[at]!;
    const inner = `${owner}${owner.includes("'") ? "." : "'s "}${name.text}`;
    const within = this.change(slot.within ?? innerParts(part).map(slotOf), edits, added, inner);
    slots[at] = { ...slot, now: [withInnerParts(part, partsIn(within))], within };
  }

  #add(slots: DeclarationSlot[], part: ModelPart, owner: string): void {
    const name = partName(part);
    const known = name === undefined ? undefined : findNamed(slots, name, kindOf(part))[0];
    // A scenario may be named like its check.
    if (!known || (isOwn(part) && isOwn(known.part) && kindOf(part) !== kindOf(known.part))) slots.push(slotOf(part));
    // A task with only new steps looks like a new task, so reopen it if it exists. Making it `shared` requires
    // `replace`.
    else if ("kind" in part && part.kind === "task" && !part.shared && kindOf(known.part) === "task")
      this.#open(slots, "task", { ...part, kind: "open task", edits: [] }, part.steps, owner);
    else this.#errors.alreadyDeclared(part, known.part, owner);
  }
}

function innerParts(part: ModelPart): readonly ModelPart[] {
  if (!("kind" in part)) return [];
  return part.kind === "process" ? part.body : part.kind === "task" ? part.steps : [];
}

/** Copies `part` with new contents. The grammar guarantees that they are of the right kinds. */
function withInnerParts(part: ModelPart, inner: readonly ModelPart[]): ModelPart {
  if (!("kind" in part)) return part;
  if (part.kind === "process") return { ...part, body: inner as typeof part.body };
  return part.kind === "task" ? { ...part, steps: inner as typeof part.steps } : part;
}
