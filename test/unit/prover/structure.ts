/**
 * A finite structure in which each symbol of the encoder has its intended meaning. An infinite sort is represented by
 * its small values and by the values in play, which the caller adds.
 */
import { mapValues, type ScalarShape, type Shape } from "../../../src/prover/encoding/shapes.ts";
import {
  Bool,
  conjunctsOf,
  type FunctionSymbol,
  Int,
  printedName,
  type Sort,
  type Term,
} from "../../../src/prover/logic/index.ts";
import {
  type Compound,
  caseOf,
  combinations,
  compare,
  compound,
  type Datum,
  integersFrom,
  keyOf,
  partOf,
  sequence,
  shapeOfSort,
} from "./data.ts";
import { Evaluation, type Interpretation, maxRange, quotient, remainder } from "./evaluation.ts";
import { type Access, readKey, readPart } from "./symbols.ts";

export class TooMuchWork extends Error {}

type Meaning = (operands: Datum[]) => Datum | undefined;

/** The most values of a collection type that are enumerated, and the most of a product. */
const [maxCollections, maxProducts] = [130, 3000];

export class Structure implements Interpretation {
  /** The number of terms that may still be evaluated. */
  allowance = Number.POSITIVE_INFINITY;
  readonly #parameters: ReadonlyMap<string, number>;
  readonly #members: ReadonlyMap<string, readonly number[]>;
  readonly #families = new Map<string, (access: Access) => Datum | undefined>();
  readonly #meanings = new Map<FunctionSymbol, Meaning>();
  readonly #inPlay = new Set<Datum>();
  readonly #values = new Map<Shape, readonly Datum[]>();
  readonly #witnesses = new Map<string, Datum>();
  readonly #lastItems = new WeakMap<Compound, Datum>();
  #evaluation = new Evaluation(this);

  /** `members` has the indices of the members of each type, by its name. */
  constructor(parameters: ReadonlyMap<string, number>, members: ReadonlyMap<string, readonly number[]>) {
    this.#parameters = parameters;
    this.#members = members;
  }

  /** Gives a meaning to the symbols whose names start with `name`. */
  define(name: string, read: (access: Access) => Datum | undefined): void {
    this.#families.set(name, read);
    this.#meanings.clear();
  }

  /** Call it when what `define` gave has changed. */
  changed(): void {
    this.#evaluation = new Evaluation(this);
    this.#witnesses.clear();
  }

  value(term: Term): Datum {
    return this.#evaluation.value(term);
  }

  /** Puts a value and its parts in play. */
  add(datum: Datum): void {
    if (this.#inPlay.has(datum)) return;
    this.#inPlay.add(datum);
    this.#values.clear();
    this.changed();
    if (typeof datum === "object")
      for (const part of [...datum.entries].flat()) if (typeof part !== "string") this.add(part);
  }

  spend(): void {
    if (--this.allowance < 0) throw new TooMuchWork();
  }

  elementsOf(sort: Sort): readonly Datum[] {
    return this.valuesOf(shapeOfSort(sort.name));
  }

  valuesOf(shape: Shape): readonly Datum[] {
    if (!this.#values.has(shape)) {
      const inPlay = [...this.#inPlay].filter((one) => this.isOfShape(one, shape));
      const small = this.smallValuesOf(shape, (part) => this.valuesOf(part));
      this.#values.set(shape, [...new Set([...small, ...inPlay])]);
    }
    return this.#values.get(shape)!;
  }

  /** All values that are made of `partsOf` the parts, unless they are too many. A sequence or bag has few items. */
  smallValuesOf(shape: Shape, partsOf: (part: Shape) => readonly Datum[], counts = [0, 1, 2]): readonly Datum[] {
    const tables = (kind: Compound["kind"], options: ReadonlyMap<Datum | string, readonly Datum[]>, max: number) => {
      const lists = [...options].map(([key, values]) => values.map((value) => [key, value] as const));
      const isSmall = lists.reduce((count, { length }) => count * length, 1) <= max;
      return isSmall ? combinations(lists).map((entries) => compound(kind, entries)) : [];
    };
    switch (shape.kind) {
      case "never":
        return [];
      case "scalar": {
        if (shape.sort === Bool) return [false, true];
        const [low, high] = this.#boundsOf(shape);
        return high - low < maxRange ? integersFrom(low, high) : [];
      }
      case "product":
        return tables("product", mapValues(shape.fields, partsOf), maxProducts);
      case "sum":
        return [...shape.cases].flatMap(([tag, one]) =>
          partsOf(one.shape).map((part) => compound("sum", [[tag, part]])),
        );
      case "map":
        return tables("map", new Map(partsOf(shape.key).map((key) => [key, partsOf(shape.value)])), maxCollections);
      case "seq": {
        const items = partsOf(shape.item);
        const lengths = integersFrom(0, 3).filter((length) => items.length ** length <= maxCollections / 4);
        return lengths.flatMap((length) => combinations<Datum>(Array(length).fill(items)).map(sequence));
      }
      default: {
        const options = new Map(
          partsOf(shape.item).map((item) => [item, shape.kind === "set" ? [false, true] : counts]),
        );
        return [...new Set([compound(shape.kind, []), ...tables(shape.kind, options, maxCollections)])];
      }
    }
  }

  #boundsOf({ sort, bounds }: ScalarShape): readonly [number, number] {
    const members = sort === Int ? undefined : this.#members.get(printedName(sort.name))!;
    if (members) return [members[0]!, members.at(-1)!];
    return bounds ? [this.value(bounds.low) as number, this.value(bounds.high) as number] : [-Infinity, Infinity];
  }

  isOfShape(datum: Datum, shape: Shape): boolean {
    if (shape.kind === "scalar") {
      if (shape.sort === Bool || typeof datum !== "number") return shape.sort === Bool && typeof datum === "boolean";
      const [low, high] = this.#boundsOf(shape);
      return low <= datum && datum <= high;
    }
    if (typeof datum !== "object" || datum.kind !== shape.kind) return false;
    const fits = (part: Datum | string, of: Shape | undefined) => !!of && this.isOfShape(part as Datum, of);
    if (shape.kind === "sum") return fits(caseOf(datum)[1], shape.cases.get(caseOf(datum)[0])?.shape);
    if (shape.kind === "product" && datum.entries.size !== shape.fields.size) return false;
    return [...datum.entries].every(([key, value]) => {
      if (shape.kind === "product") return fits(value, shape.fields.get(key as string));
      if (shape.kind === "map") return fits(key, shape.key) && fits(value, shape.value);
      return fits(shape.kind === "seq" ? value : key, shape.item);
    });
  }

  apply(symbol: FunctionSymbol, operands: Datum[]): Datum {
    if (!this.#meanings.has(symbol)) this.#meanings.set(symbol, this.#meaningOf(symbol));
    const value = this.#meanings.get(symbol)!(operands);
    return value ?? (symbol.sort === Int ? 1 : this.elementsOf(symbol.sort)[0]!);
  }

  #meaningOf(symbol: FunctionSymbol): Meaning {
    const { name, parameters, sort } = symbol;
    const after = (prefix: string, read: (access: Access) => Datum | undefined): Meaning | undefined => {
      if (name !== prefix && !name.startsWith(`${prefix}.`)) return undefined;
      const names = name.slice(prefix.length).split(".").slice(1);
      return (operands) => read({ names: [...names], operands });
    };
    if (name.startsWith("parameter ")) return () => this.#parameters.get(name.slice("parameter ".length)) ?? Number.NaN;
    if (/^(choice|sorted|set|weights)#\d+$/.test(name)) return (operands) => this.#witness(symbol, operands);
    if (/\.any\d+#\d+$/.test(name)) return this.#projection(symbol);
    if (name.startsWith("undefined.")) return () => (sort === Bool ? false : undefined);

    const box = parameters[0] && shapeOfSort(parameters[0].name);
    const item = (box as { item?: Shape } | undefined)?.item;
    const counts = ([datum]: Datum[]) => [...(datum as Compound).entries.values()].map(Number);
    const ofNumbers = (operate: (a: number, b: number) => number) => (operands: Datum[]) =>
      operate(...(operands as [number, number]));
    const fixed: Record<string, Meaning> = {
      seen: () => true,
      sameContents: ([a, b]) => a === b,
      product: ofNumbers((a, b) => a * b + 0),
      remainder: ofNumbers(remainder),
      quotient: ofNumbers(quotient),
      index: ([member]) => member,
      member: ([index]) => (this.elementsOf(sort).includes(index!) ? index : undefined),
      size: (operands) => counts(operands).length,
      sizeOfConstant: (operands) => counts(operands).length,
      total: (operands) => counts(operands).reduce((a, b) => a + b, 0),
      isMajority: (operands) => 2 * counts(operands).length > this.valuesOf(item!).length,
      isMajorityOf: (operands) => {
        const [part, whole] = operands.map((one) => [...(one as Compound).entries.keys()]);
        return part!.every((one) => whole!.includes(one)) && 2 * part!.length > whole!.length;
      },
    };
    const readItem = (access: Access) => {
      const [datum, key] = [access.operands.shift() as Compound, readKey(item!, access)];
      this.#lastItems.set(datum, key);
      return partOf(datum, key) ?? (sort === Bool ? false : 0);
    };
    const ofBox =
      box &&
      (after("weight", readItem) ??
        (box.kind === "set" ? after(`${parameters[0]!.name}.has`, readItem) : undefined) ??
        after(parameters[0]!.name, (access) => readPart(box, access.operands.shift(), access)) ??
        after("chosen", (access) =>
          readPart(box, access.operands.shift(), { ...access, names: ["0", ...access.names] }),
        ));
    const meaning =
      fixed[name] ?? [...this.#families].map(([prefix, read]) => after(prefix, read)).find(Boolean) ?? ofBox;
    if (!meaning) throw new Error(`the symbol ${name} has no intended meaning`);
    return meaning;
  }

  /** "Some process sent this message". The name gives the position, and the first axiom the whole symbol. */
  #projection(symbol: FunctionSymbol): Meaning {
    const position = Number(/(\d+)#\d+$/.exec(symbol.name)![1]);
    const whole = symbol.axioms!(symbol)[0]!.triggers[0]![0]!.symbol!;
    return (operands) =>
      this.elementsOf(whole.parameters[position]!).some((one) =>
        this.apply(whole, operands.toSpliced(position, 0, one)),
      );
  }

  /** Finds a value that satisfies the symbol's axiom, and throws if there is none. */
  #witness(symbol: FunctionSymbol, operands: Datum[]): Datum {
    const key = `${symbol.id} ${operands.map(keyOf)}`;
    if (this.#witnesses.has(key)) return this.#witnesses.get(key)!;
    const { variables, body } = definitionOf(symbol);
    const bindings = variables.map((one, at) => [one, operands[at]!] as const);
    const trying = (candidate: Datum) => {
      this.#witnesses.set(key, candidate);
      return new Evaluation(this, bindings);
    };
    const shape = shapeOfSort(symbol.sort.name);
    let found: Datum | undefined;
    if (symbol.name.startsWith("choice")) found = this.valuesOf(shape).findLast((one) => trying(one).value(body));
    else if (shape.kind === "seq") {
      // The conjuncts that hold of the empty sequence hold of each part of the wanted one.
      const closed = conjunctsOf(body).filter((part) => trying(sequence([])).value(part));
      const items = this.valuesOf(shape.item).filter((item) => closed.every(trying(sequence([item])).value));
      found = sequence(items.toSorted((a, b) => compare(a, b, shape.item)));
    } else found = this.#pointwise(shape.kind === "set" ? "set" : "bag", body, trying);
    if (found === undefined || !trying(found).value(body)) throw new Error(`no value satisfies ${symbol.name}`);
    return found;
  }

  /** Solves `∀ item: box(item) = …` by correcting the item at which it fails, until it holds. */
  #pointwise(kind: "set" | "bag", body: Term, trying: (candidate: Datum) => Evaluation): Datum | undefined {
    const entries = new Map<Datum, Datum>();
    for (;;) {
      // A copy, which is not confused with an equal operand.
      const candidate = { ...compound(kind, entries), id: -++lastCopy };
      // An evaluation remembers what it has read, so each conjunct needs its own.
      const attempts = conjunctsOf(body).map((part) => ({ part, evaluation: trying(candidate) }));
      const { evaluation } = attempts.find(({ part, evaluation }) => !evaluation.value(part)) ?? {};
      if (!evaluation) return compound(kind, entries);
      const item = this.#lastItems.get(candidate);
      if (item === undefined || entries.has(item)) return undefined;
      entries.set(item, kind === "set" || (evaluation.lastEquation.find((side) => side !== 0) ?? 0));
    }
  }
}

let lastCopy = 0;
const definitions = new WeakMap<FunctionSymbol, { readonly variables: readonly Term[]; readonly body: Term }>();
const definitionOf = (symbol: FunctionSymbol) =>
  definitions.get(symbol) ?? definitions.set(symbol, symbol.axioms!(symbol)[0]!).get(symbol)!;
