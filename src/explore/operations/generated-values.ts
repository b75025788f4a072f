/**
 * Knows where generated ids, tokens and times occur, and replaces them with labels that two outcomes can have in
 * common. They are found by experiment: serial runs are repeated with other random values, a later clock and advanced
 * sequences. Guessing from names would hide a lost update of a counter named `last_id`, and miss a token in a key.
 */
import { cached } from "../../base/support/index.ts";
import type { GeneratedColumn } from "../databases/index.ts";
import { nearby } from "../stores/index.ts";
import type { IgnoredData } from "./outcome.ts";
import type { Repetition } from "./repetition.ts";
import { type Entry, type RunOutcome, treeOfEntry } from "./run-outcome.ts";
import { type Sequence, shiftAt } from "./sequences.ts";
import { type Hole, hasRandomHole, idHoleOf, isoTimeHole, randomHole, Template, timeOf } from "./templates.ts";
import { isFields, List, leavesOf, type Tree } from "./trees.ts";
import { keysPlace, type Variation } from "./variations.ts";

/** A generated value. Equal values with an `identity` refer to each other. */
export type Label =
  | { readonly kind: string; readonly identity?: string }
  | { readonly time: number; readonly isRough: boolean };

/** An entry as a part of its owner, in whose strings `markerOf` stands for each label. */
export interface MaskedEntry {
  readonly entry: Entry;
  readonly tree: Tree;
  /** The part of `tree` below the owner and the keys. */
  readonly value: Tree;
  /** The path of the entry, with a `*` for each generated part of a key. */
  readonly place: string;
}

/** The generated columns of the PostgreSQL stores, by store. */
export type Schemas = ReadonlyMap<string, readonly GeneratedColumn[]>;

interface MaskListeners {
  onIgnored?(ignored: IgnoredData): void;
  onTemplate?(place: string, value: string, template: Template): void;
}

/** Two noncharacters enclose the index of a label. */
const markerOf = (index: number): string => `\uFDD0${index}\uFDD1`;
export const markers = /\uFDD0(\d+)\uFDD1/g;

/** Shorter random values can be equal by chance. */
const minTokenLength = 6;

const hasRoughTime = ({ holes }: Template): boolean => holes.some((hole) => hole.reason === "time" && hole.isRough);

export class GeneratedValues {
  readonly sequences: readonly Sequence[];
  readonly #templates = new Map<string, Map<string, Template>>();
  /** The values that a template matches although they are not generated: any text, and the ids of each sequence. */
  readonly #constants = new Set<string>();
  /** The template of each variation, by its place and its value in the first run. */
  readonly #variations = new Map<string, Template>();
  /** The places of the times that do not move exactly with the clock. */
  readonly #roughPlaces = new Set<string>();
  /** The random parts of the variations. A run with another order draws the same values, and stores them elsewhere. */
  readonly #tokens = new Set<string>();
  /** The times among the variations. A column may hold counts beside them. */
  readonly #times: string[] = [];
  /** By the shift of their sequence. */
  readonly #initialIds = new Map<number, Set<string>>();

  constructor(schemas: Schemas, initial: readonly Entry[], repetitions: readonly Repetition[]) {
    const sequences = new Map<string, Sequence>();
    const sequenceAt = new Map<string, Sequence>();
    for (const [store, columns] of schemas)
      for (const { table, column, source, sequence: name } of columns) {
        const place = `${store}.${table}.${column}`;
        const create = (): Sequence => ({ store, name: name!, shift: shiftAt(sequences.size) });
        const sequence = name === undefined ? undefined : cached(sequences, `${store} ${name}`, create);
        if (sequence) sequenceAt.set(place, sequence);
        const hole = sequence ? idHoleOf(sequence) : source === "clock" ? isoTimeHole : randomHole;
        this.#add(place, new Template([hole]));
      }
    this.sequences = [...sequences.values()];
    for (const entry of initial) {
      for (const leaf of leavesOf(treeOfEntry(entry))) if (typeof leaf === "string") this.#constants.add(leaf);
      for (const [column, value] of entry.kind === "row" && isFields(entry.value) ? entry.value : []) {
        const sequence = sequenceAt.get(`${entry.owner}.${entry.keys}.${column}`);
        if (sequence) cached(this.#initialIds, sequence.shift, () => new Set<string>()).add(String(value));
      }
    }
    for (const { variations, constants } of repetitions) {
      for (const variation of variations) this.#addVariation(variation);
      for (const text of constants) this.#constants.add(text);
    }
  }

  /** Whether each value that would be masked as random in the outcome has been seen to vary. */
  hasSeenRandomValuesOf({ entries }: RunOutcome): boolean {
    let hasSeenAll = true;
    const onTemplate = (place: string, value: string, template: Template) => {
      if (this.#variations.has(`${place} ${value}`)) return;
      hasSeenAll &&= template.partsOf(value, "random").every((part) => this.#tokens.has(part));
    };
    for (const entry of entries) this.mask(entry, [], { onTemplate });
    return hasSeenAll;
  }

  /** Appends the labels of the entry to `labels`, and reports what it leaves out. */
  mask(entry: Entry, labels: Label[], { onIgnored, onTemplate }: MaskListeners = {}): MaskedEntry {
    const templateFor = (place: string, value: string): Template | undefined => {
      const template = this.#templateFor(place, value);
      if (template) onTemplate?.(place, value, template);
      return template;
    };
    const maskText = (value: string, template: Template, path: string): string =>
      template.fill(value, (hole, part) => {
        const label = this.#labelOf(hole, part, hasRoughTime(template) || this.#roughPlaces.has(path));
        if (label) onIgnored?.({ path, reason: hole.reason });
        return label ? markerOf(labels.push(label) - 1) : part;
      });
    const maskKey = (key: string, parent: string): { readonly key: string; readonly place: string } => {
      const template = templateFor(keysPlace(parent), key);
      // A key that `prepare` has generated is compared exactly, but what varies below it is known by the template's place.
      const form = template ?? this.#variations.get(`${keysPlace(parent)} ${key}`);
      const place = `${parent}.${form?.text ?? key}`;
      return { key: template ? maskText(key, template, place) : key, place };
    };
    const maskTree = (tree: Tree, place: string): Tree => {
      if (isFields(tree))
        return new Map(
          Array.from(tree, ([name, part]) => {
            const masked = maskKey(name, place);
            return [masked.key, maskTree(part, masked.place)];
          }),
        );
      if (tree instanceof List) {
        if (!tree.isOrdered && tree.items.length > 1) onIgnored?.({ path: place, reason: "order" });
        return new List(
          tree.items.map((item) => maskTree(item, place)),
          tree.isOrdered,
        );
      }
      const template = tree === null ? undefined : templateFor(place, String(tree));
      const text = template && maskText(String(tree), template, place);
      return text === undefined || text === String(tree) ? tree : text;
    };
    let place = entry.owner;
    const keys = entry.keys.map((name) => {
      const masked = maskKey(name, place);
      place = masked.place;
      return masked.key;
    });
    const value = maskTree(entry.value, place);
    return { entry, place, value, tree: treeOfEntry({ keys: [entry.owner, ...keys], value }) };
  }

  #addVariation({ place, value, template }: Variation): void {
    this.#add(place, template);
    if (hasRoughTime(template)) this.#roughPlaces.add(place);
    for (const part of template.partsOf(value, "random")) if (part.length >= minTokenLength) this.#tokens.add(part);
    this.#times.push(...template.partsOf(value, "time"));
    this.#variations.set(`${place} ${value}`, template);
  }

  #add(place: string, template: Template): void {
    cached(this.#templates, place, () => new Map<string, Template>()).set(template.key, template);
  }

  /** The template with the most literal text, which ignores the least. */
  #templateFor(place: string, value: string): Template | undefined {
    const isConstant = this.#constants.has(value);
    return [...(this.#templates.get(place)?.values() ?? [])]
      .filter((one) => !(isConstant && hasRandomHole(one)) && one.matches(value))
      .sort((one, other) => other.text.length - one.text.length)[0];
  }

  #labelOf(hole: Hole, value: string, isRough: boolean): Label | undefined {
    if (hole.reason === "time") {
      const time = timeOf(value, hole.unit);
      const isTime = !hole.unit || this.#times.some((seen) => Math.abs(timeOf(seen, hole.unit) - time) < nearby);
      return isTime ? { time, isRough } : undefined;
    }
    if (hole.reason === "random") return { kind: "random", ...(value.length >= minTokenLength && { identity: value }) };
    const kind = `id ${hole.sequence.shift}`;
    return this.#initialIds.get(hole.sequence.shift)?.has(value) ? undefined : { kind, identity: `${kind} ${value}` };
  }
}
