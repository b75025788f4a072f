/** Reads the functions that stand for the parts of a value, such as `log.at.term(i)`, from a concrete value. */
import { valuesOf } from "../../../src/prover/encoding/quantifiers.ts";
import { mapValues, type Shape } from "../../../src/prover/encoding/shapes.ts";
import { expect, fieldOf, payloadOf, type Value } from "../../../src/prover/encoding/values.ts";
import { Int, literal, type Term } from "../../../src/prover/logic/index.ts";
import { type Compound, caseOf, compound, type Datum, integersFrom, partOf, sequence } from "./data.ts";

/** What is left of the name of a symbol, and of its arguments. Reading consumes both. */
export interface Access {
  readonly names: string[];
  readonly operands: Datum[];
}

const soleMemberOf = ({ isMember, sort, bounds }: Extract<Shape, { kind: "scalar" }>) =>
  isMember && sort === Int && bounds!.low === bounds!.high ? (bounds!.low.value as number) : undefined;

function readCase({ cases }: Extract<Shape, { kind: "sum" }>, { names }: Access) {
  const name = cases.size > 1 ? names.shift() : undefined;
  return [...cases].find(([, one]) => name === undefined || one.name === name)!;
}

export function readKey(shape: Shape, access: Access): Datum {
  if (shape.kind === "scalar") return soleMemberOf(shape) ?? access.operands.shift()!;
  if (shape.kind === "product")
    return compound(
      "product",
      mapValues(shape.fields, (field) => readKey(field, access)),
    );
  if (shape.kind === "sum") {
    const [tag, one] = readCase(shape, access);
    return compound("sum", [[tag, readKey(one.shape, access)]]);
  }
  const box = access.operands.shift()!;
  return typeof box === "number" ? datumOfListed(valuesOf(shape)[box]!, shape) : box;
}

/** Undefined if the value has no such part, so that the function may have any value. */
export function readPart(shape: Shape, datum: Datum | undefined, access: Access): Datum | undefined {
  if (shape.kind === "scalar" || shape.kind === "never") return datum;
  const { names, operands } = access;
  if (shape.kind === "sum") {
    const actual = datum === undefined ? undefined : caseOf(datum)[0];
    if (names[0] === "tag#0") return actual;
    if (names[0] === "is#0") return actual === [...shape.cases.keys()][1];
    const [tag, one] = readCase(shape, access);
    return readPart(one.shape, partOf(datum, tag), access);
  }
  const name = names.shift()!;
  if (shape.kind === "product") return readPart(shape.fields.get(name)!, partOf(datum, name), access);
  if (name === "box") return datum;
  if (shape.kind === "map") {
    if (name === "keys") names.shift();
    const value = partOf(datum, readKey(shape.key, access));
    return name === "keys" ? value !== undefined : readPart(shape.value, value, access);
  }
  if (name === "len") return (datum as Compound | undefined)?.entries.size ?? 0;
  if (shape.kind === "seq") return readPart(shape.item, partOf(datum, operands.shift()!), access);
  return partOf(datum, readKey(shape.item, access)) ?? (shape.kind === "set" ? false : 0);
}

/** An instance identifies a collection by its position in `valuesOf`, whose values consist of literals. */
function datumOfListed(value: Value, shape: Shape): Datum {
  const constant = (term: Term) => term.value as Datum;
  const entries = (key: Shape, at: (key: Value) => Datum) =>
    valuesOf(key).map((one) => [datumOfListed(one, key), at(one)] as const);
  switch (shape.kind) {
    case "never":
    case "scalar":
      return constant(expect("term", value));
    case "product":
      return compound(
        "product",
        mapValues(shape.fields, (field, name) => datumOfListed(fieldOf(value, name), field)),
      );
    case "sum": {
      const [tag] = expect("sum", value).arms.keys();
      return compound("sum", [[tag!, datumOfListed(payloadOf(value, tag!), shape.cases.get(tag!)!.shape)]]);
    }
    case "seq": {
      const { at, length } = expect("seq", value);
      return sequence(
        integersFrom(1, length.value as number).map((one) => datumOfListed(at(literal(one)), shape.item)),
      );
    }
    case "map":
      return compound(
        "map",
        entries(shape.key, (key) => datumOfListed(expect("map", value).at(key), shape.value)),
      );
    default:
      return compound(
        shape.kind,
        entries(shape.item, (item) =>
          constant(value.kind === "bag" ? value.count(item) : expect("set", value).has(item)),
        ),
      );
  }
}
