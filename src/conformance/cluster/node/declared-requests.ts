/**
 * Checks a client's request against the definition's `requests`, so that a node stores only what it can apply and send.
 *
 * A malformed request that reached a replicated log would fail on every node, and again at every start. The check comes
 * before `step`, so it adds no branches to the code that lock-step explores.
 */
import { truncate } from "../../../base/support/index.ts";
import type { RequestShape, RequestShapes, Requests } from "../../protocol/definition/index.ts";
import { dataSize, isRecord, type TypedData, wrapThrown } from "../../protocol/runtime/index.ts";
import type { System, SystemNode } from "./system.ts";

/** The maximum length of a client name. */
export const maxNameLength = 200;
/** A state wraps a request in further levels, and `canonicalText` rejects more than 100. */
const maxDepth = 80;

class Mismatch extends Error {}

export class DeclaredRequests {
  readonly #shapes: ReadonlyMap<string, RequestShape>;
  readonly #isInput: (type: string) => boolean;
  readonly #maxSize: number;

  /** Throws an `ImplementationError` if `requests` throws. */
  constructor(requests: Requests, system: System, { me, kinds }: SystemNode, maxMessageSize: number) {
    try {
      const declared = requests(shapesFor(system), me);
      const unknown = Object.keys(declared).find((kind) => !Object.hasOwn(me.nodes, kind));
      if (unknown !== undefined) throw new Error(`the model has no process type \`${unknown}\``);
      this.#shapes = new Map(kinds.flatMap((kind) => Object.entries(declared[kind] ?? {})));
    } catch (problem) {
      throw wrapThrown(me.name, problem, "requests");
    }
    this.#isInput = (type) =>
      system.outside.correspondents(type).receivers.some((name) => system.nodeCalled(name)?.me === me);
    this.#maxSize = maxMessageSize / 2;
  }

  /** Returns the request as the code gets it, or the reason to refuse it. */
  read<Request extends TypedData>(request: Request): Request | string {
    const { type, from } = request;
    const shape = this.#shapes.get(type) ?? (this.#isInput(type) ? {} : undefined);
    if (!shape) return `there is no request ${quoted(type)} for this node`;
    try {
      requireStorable(request, 0);
      const accepted = { ...(match(shape, request, "") as Request), type, from };
      const size = dataSize(accepted);
      if (size <= this.#maxSize) return accepted;
      return `\`${type}\` has ${size} bytes, and the limit is ${this.#maxSize}; send less, or restart every node with a larger \`--max-data\``;
    } catch (problem) {
      if (problem instanceof Mismatch) return `invalid ${type}: ${problem.message}`;
      throw problem;
    }
  }
}

function requireStorable(value: unknown, depth: number): void {
  if (typeof value === "number" && !Number.isFinite(value)) throw new Mismatch("a number is too large");
  if (typeof value !== "object" || value === null) return;
  if (depth > maxDepth) throw new Mismatch(`it is nested more than ${maxDepth} levels deep`);
  for (const [name, item] of Object.entries(value)) {
    // `immutable` recognizes its collections by such fields.
    if (name.startsWith("@@__IMMUTABLE")) throw new Mismatch(`the field name ${quoted(name)} is reserved`);
    requireStorable(item, depth + 1);
  }
}

const quoted = (value: unknown): string => truncate(JSON.stringify(value), 40);

const satisfying =
  <Value>(what: string, isValid: (value: unknown) => boolean) =>
  (value: unknown, path: string): Value => {
    if (isValid(value)) return value as Value;
    throw new Mismatch(`\`${path}\` must be ${what}, but is ${value === undefined ? "missing" : quoted(value)}`);
  };

const isScalar = (value: unknown): boolean => value !== undefined && typeof value !== "object";
const isName = (value: unknown): boolean => isScalar(value) && String(value).length <= maxNameLength;
const asObject = satisfying<Record<string, unknown>>("an object", isRecord);
const asList = satisfying<readonly unknown[]>("a list", Array.isArray);
const oneOf = (values: readonly unknown[]): RequestShape =>
  satisfying(`one of ${values.map(quoted).join(", ")}`, (value) => values.includes(value));

function match(shape: RequestShape, value: unknown, path: string): unknown {
  if (typeof shape === "function") return shape(value, path);
  const given = asObject(value, path);
  const fields: Record<string, unknown> = {};
  for (const [name, inner] of Object.entries(shape)) {
    const field = match(inner, given[name], path ? `${path}.${name}` : name);
    if (field !== undefined) fields[name] = field;
  }
  return fields;
}

const shapesFor = (system: System): RequestShapes => ({
  any: satisfying("a value", (value) => value !== undefined),
  text: satisfying("a string", (value) => typeof value === "string"),
  boolean: oneOf([true, false]),
  number: satisfying("a number", Number.isFinite),
  scalar: satisfying("a string, a number or a boolean", isScalar),
  name: satisfying(`a name of at most ${maxNameLength} characters`, isName),
  client: satisfying(
    `a string of at most ${maxNameLength} characters that names no node`,
    (value) => typeof value === "string" && isName(value) && !system.nodeCalled(value),
  ),
  integer: (min = 0, max = Number.MAX_SAFE_INTEGER) =>
    satisfying(
      `an integer from ${min} to ${max}`,
      (value) => Number.isInteger(value) && Number(value) >= min && Number(value) <= max,
    ),
  oneOf,
  list: (item) => (value, path) => asList(value, path).map((one, at) => match(item, one, `${path}[${at}]`)),
  table: (item) => (value, path) =>
    Object.fromEntries(
      Object.entries(asObject(value, path)).map(([key, one]) => [key, match(item, one, `${path}[${quoted(key)}]`)]),
    ),
  cases(field, cases) {
    const tagShape = { [field]: oneOf(Object.keys(cases)) };
    return (value, path) => {
      const tag = match(tagShape, value, path) as Record<string, string>;
      return { ...tag, ...(match(cases[tag[field]!]!, value, path) as object) };
    };
  },
  nullable: (shape) => (value, path) => (value === null ? null : match(shape, value, path)),
  optional: (shape, otherwise) => (value, path) => (value === undefined ? otherwise : match(shape, value, path)),
});
