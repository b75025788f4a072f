/** Chooses names for new declarations and for bound variables. */
import type { Declaration, Unit } from "../../language/syntax/index.ts";
import { freeName, takenNamesOf } from "../../prover/index.ts";

/** Without `l` and `o`, which look like digits. */
const alphabet = "abcdefghijkmnpqrstuvwxyz";

export class Names {
  /** All names in the model's text, and those of new declarations. */
  readonly #taken: Set<string>;
  /** The names that a variable would hide. */
  readonly #visible: ReadonlySet<string>;

  constructor(unit: Unit) {
    this.#taken = new Set(takenNamesOf(unit));
    const namesOf = (node: Declaration): readonly string[] => [
      ...("name" in node && node.name ? [node.name.text] : []),
      ...(node.kind === "process" ? [...(node.range ? [] : [node.alias.text]), ...node.body.flatMap(namesOf)] : []),
    ];
    this.#visible = new Set(unit.declarations.flatMap(namesOf));
  }

  isTaken(name: string): boolean {
    return this.#taken.has(name);
  }

  /** Takes this name for a declaration, with a number if it is taken already. */
  declare(wanted: string): string {
    const name = freeName(wanted, (one) => this.#taken.has(one));
    this.#taken.add(name);
    return name;
  }

  /**
   * Returns a function that names the variables of one formula. Each gets one of the `preferred` letters, the initial
   * of its type, or a letter close to that: `v, w ∈ Value` and `n, m ∈ Number`.
   */
  variables(): (type: { readonly name: string }, preferred?: string) => string {
    const used = new Set(this.#visible);
    return (type, preferred = "") => {
      const initial = /^[a-z]+$/i.test(type.name) ? type.name[0]!.toLowerCase() : "i";
      const near = initial === "n" ? "mkj" : alphabet.slice(alphabet.indexOf(initial) + 1);
      let name = [...preferred, initial, ...near, ...alphabet].find((letter) => !used.has(letter));
      for (let count = 1; !name || used.has(name); count++) name = `${initial}_${count}`;
      used.add(name);
      return name;
    };
  }
}
