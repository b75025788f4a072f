/**
 * Computes how a renaming of members permutes a model's predicates, events and fairness conditions, which are
 * identified by index.
 */
import type { Behaviours, StepPattern } from "../model/behaviours.ts";
import type { Expr } from "../model/model.ts";
import { constantText, isConstant } from "../model/type-values.ts";

/** A renaming of members. */
export type Renaming = (member: string) => string;

/**
 * A list of items that refer to members. Each item is stored as a form (its text with placeholders) and the members
 * that fill the placeholders.
 */
export class Renamable {
  /** The members that each item refers to. */
  readonly members: readonly (readonly string[])[];
  readonly #forms: readonly number[];
  readonly #positions = new Map<string, number>();

  /**
   * `texts` has one function per item, which renders it under a renaming. Two items must have the same text only if
   * they are equal.
   */
  constructor(texts: readonly ((renaming: Renaming) => string)[]) {
    const forms = new Map<string, number>();
    const copies = new Map<string, number>();
    const members = texts.map((): string[] => []);
    this.members = members;
    this.#forms = texts.map((text, at) => {
      const own = members[at]!;
      const holes = text((member) => `#${own.includes(member) ? own.indexOf(member) : own.push(member) - 1}`);
      // Duplicate items get distinct forms, so that no two items have the same image.
      const whole = `${holes} ${own}`;
      copies.set(whole, (copies.get(whole) ?? 0) + 1);
      const name = `${holes} ${copies.get(whole)}`;
      const form = forms.get(name) ?? forms.size;
      forms.set(name, form);
      this.#positions.set(`${form} ${own}`, at);
      return form;
    });
  }

  /** The index of each item's image. Undefined if some image is not in the list. */
  images(renaming: Renaming): readonly number[] | undefined {
    const images = this.members.map((own, at) => this.#positions.get(`${this.#forms[at]} ${own.map(renaming)}`));
    return images.every((image) => image !== undefined) ? images : undefined;
  }
}

export type RenamableParts = Readonly<Record<"atoms" | "events" | "fairness", Renamable>>;

export const renamableParts = ({ atoms, events, fairness }: Behaviours): RenamableParts => ({
  atoms: new Renamable(atoms.map((atom, at) => (renaming) => atomText(atom, renaming, at))),
  events: new Renamable(events.map((patterns) => (renaming) => patternsText(patterns, renaming))),
  fairness: new Renamable(
    fairness.map((one) => (renaming) => `${one.strength} ${patternsText(one.patterns, renaming)}`),
  ),
});

/** The swaps of adjacent members, which generate all permutations of `members`. */
export const transpositions = (members: readonly string[]): readonly Renaming[] =>
  members.slice(1).map((one, at) => (name) => (name === one ? members[at]! : name === members[at] ? one : name));

/** Whether `atom` is an instance of an expanded quantifier, so that a renaming applies to its arguments. */
export function isInstance(atom: Expr): atom is Extract<Expr, { kind: "apply" }> {
  return atom.kind === "apply" && [...atom.arguments, ...(atom.self ? [atom.self] : [])].every(isConstant);
}

function atomText(atom: Expr, renaming: Renaming, at: number): string {
  if (!isInstance(atom)) return `plain ${at}`;
  const values = [...(atom.self ? [atom.self] : []), ...atom.arguments];
  return `${atom.define.id} ${values.map((value) => constantText(value, renaming)).join(" ")}`;
}

function patternsText(patterns: readonly StepPattern[], renaming: Renaming): string {
  const texts = patterns.map(({ action, self, needsForgery, where }) => {
    const values = where.map(({ local, value }) => `${local.id}=${constantText(value, renaming)}`);
    if (needsForgery) values.push("forged");
    return `${action.id} ${self === undefined ? "" : renaming(self)} ${values.join(" ")}`;
  });
  return texts.join(";");
}
