/**
 * Expands model variants. `model B from A` is exactly A's declarations with B's edits applied. This is a tree-to-tree
 * transformation at the end of linking, so later passes see only ordinary units. Every declaration keeps its span in
 * the file where it was written.
 */
import type { Diagnostic } from "../../../base/source/index.ts";
import {
  type Cites,
  type Declaration,
  type Edit,
  isSameTree,
  type OpenedProcess,
  type OpenedTask,
  type Unit,
} from "../../syntax/tree.ts";
import type { Reporter } from "./reporter.ts";
import { type Found, findNamed, VariantErrors } from "./variant-errors.ts";
import {
  type DeclarationSlot,
  type Derivation,
  kindOf,
  type ModelPart,
  partName,
  partsIn,
  slotOf,
} from "./variant-parts.ts";

/** Replaces each variant in `models` with its expanded unit, and returns the derivations. */
export function deriveVariants(
  reporter: Reporter,
  models: Map<string, Unit>,
  theories: ReadonlyMap<string, Unit>,
  skippedNames: ReadonlySet<string>,
): ReadonlyMap<string, Derivation> {
  const derived = new Map<string, Derivation>();
  const errors = new VariantErrors(reporter, skippedNames);
  const derive = ({ variant, ...unit }: Unit, below: readonly string[]): void => {
    if (!variant) return;
    const chain = [...below, unit.name.text];
    // Mark the variant as processed first, so that it is visited only once even if its base is invalid.
    models.set(unit.name.text, unit);
    const base = models.get(variant.base.text);
    if (chain.includes(variant.base.text)) errors.cycle(variant.base, chain);
    else if (!base) errors.unknownBase(variant.base, models, theories);
    else {
      derive(base, chain);
      const from = models.get(variant.base.text) ?? base;
      const editor = new Editor(errors, from.name.text);
      const inherited = inheritedSlots(from, derived.get(from.name.text));
      const slots = editor.change(inherited, variant.edits, unit.declarations, from.name.text);
      derived.set(unit.name.text, { base: from.name.text, slots, warnings: editor.warnings });
      const cites = unit.cites.length > 0 ? unit.cites : from.cites;
      // The grammar allows steps only inside tasks, so these are all declarations.
      models.set(unit.name.text, { ...unit, cites, declarations: partsIn(slots) as readonly Declaration[] });
    }
  };
  for (const name of [...models.keys()]) derive(models.get(name)!, []);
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

const cited = (part: ModelPart, cites: readonly Cites[]): ModelPart =>
  "kind" in part && part.kind === "property" && part.cites.length === 0 ? { ...part, cites } : part;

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
    if (!known) slots.push(slotOf(part));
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
