/** Chooses names for new declarations and for bound variables. */
import { type CaseNode, type Declaration, nodesIn, type Unit } from "../../language/syntax/index.ts";
import { freeName, takenNamesOf } from "../../prover/index.ts";

/** Without `l` and `o`, which look like digits. */
const alphabet = "abcdefghijkmnpqrstuvwxyz";

export class Names {
  /** All names in the model's text, and those of new declarations. */
  readonly #taken: Set<string>;
  /** The names that a variable would hide. */
  readonly #visible: ReadonlySet<string>;
  readonly #unit: Unit;

  constructor(unit: Unit) {
    this.#unit = unit;
    this.#taken = new Set(takenNamesOf(unit));
    const namesOf = (node: Declaration): readonly string[] => [
      ...("name" in node && node.name ? [node.name.text] : []),
      ...(node.kind === "process" ? [...(node.range ? [] : [node.alias.text]), ...node.body.flatMap(namesOf)] : []),
    ];
    const cases = nodesIn(unit.declarations).flatMap((node) =>
      node.kind === "variantType" ? (node.cases as CaseNode[]) : [],
    );
    this.#visible = new Set([...unit.declarations.flatMap(namesOf), ...cases.map(({ name }) => name.text)]);
  }

  hasDefine(name: string): boolean {
    return this.#unit.declarations.some((node) => node.kind === "define" && node.name.text === name);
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

  /** A name for a variable that a relation binds. Being a word, it differs from those of a clause. */
  word(wanted: string): string {
    return freeName(wanted, (one) => this.#visible.has(one));
  }

  /**
   * Returns a function that names the variables of one formula. Each gets one of the `preferred` letters, the initial
   * of its type, or a letter close to that: `v, w ∈ Value`, `n, m ∈ Number` and `t ∈ 1..MaxTerm`.
   */
  variables(): (type: { readonly name: string }, preferred?: string) => string {
    const used = new Set(this.#visible);
    return (type, preferred = "") => {
      const initial = /^(?:\d+\.\.(?:\w+\.)*Max|(?:\w+\.)*)([a-z])\w*$/i.exec(type.name)?.[1]?.toLowerCase() ?? "i";
      const near = initial === "n" ? "mkj" : alphabet.slice(alphabet.indexOf(initial) + 1);
      let name = [...preferred, initial, ...near, ...alphabet].find((letter) => !used.has(letter));
      for (let count = 1; !name || used.has(name); count++) name = `${initial}_${count}`;
      used.add(name);
      return name;
    };
  }
}
