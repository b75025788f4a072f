/** Validates `operations` and the options that go with it, and lists the cases that they ask for. */
import { mismatch, unknownName } from "../../base/options/index.ts";
import type { Settings } from "../scenario/options.ts";
import type { CaseSubject } from "./outcome.ts";

export type NodeFunction = (world: never, name: string) => unknown;

/** The options as the user has given them, after the option table has validated each one. */
export interface GivenOperations {
  readonly operations: Readonly<Record<string, NodeFunction>>;
  readonly prepare?: NodeFunction | undefined;
  readonly finalRead?: NodeFunction | undefined;
  readonly idempotent?: readonly string[] | undefined;
  readonly bodies?: boolean | undefined;
  readonly ignore?: readonly string[] | undefined;
  readonly caches?: readonly string[] | undefined;
  readonly accept: readonly (readonly string[])[];
  readonly case?: readonly string[] | undefined;
}

export const prepareNode = "prepare";
export const finalReadNode = "finalRead";

/** The first thing that is wrong. */
export function operationsProblem(given: GivenOperations, settings: Settings): string | undefined {
  return problemsOf(given, settings).next().value ?? undefined;
}

function* problemsOf(given: GivenOperations, { stores, nodes }: Settings): Generator<string, void> {
  const names = Object.keys(given.operations);
  const kindOf = (name: string) => (stores.has(name) ? "store" : nodes.has(name) ? "node" : undefined);
  const reserved = [...(given.prepare ? [prepareNode, "prepared"] : []), ...(given.finalRead ? [finalReadNode] : [])];
  if (names.length === 0) yield '`operations` is empty; add one, such as `order: () => fetch("http://shop/orders")`';
  for (const [name, run] of Object.entries(given.operations)) {
    if (typeof run !== "function") yield mismatch(`operations.${name}`, run, "a function like that of a node");
    if (kindOf(name)) yield `\`${name}\` is both a ${kindOf(name)} and an operation; rename one of them`;
    if (name === "" || name.includes(",")) yield `the name of the operation \`${name}\` is empty or has a comma`;
  }
  for (const name of reserved)
    if (kindOf(name) || names.includes(name))
      yield `the option \`${name === "prepared" ? prepareNode : name}\` needs the name \`${name}\`; rename the ${kindOf(name) ?? "operation"}`;
  for (const [option, listed] of Object.entries({ idempotent: given.idempotent, accept: given.accept.flat() }))
    for (const name of listed ?? [])
      if (!names.includes(name)) yield `in \`${option}\`: ${unknownName("operation", name, names)}`;
  const roots = [...stores.keys(), ...nodes.keys(), ...names, ...(given.finalRead ? [finalReadNode] : [])];
  yield* pathProblemsOf("ignore", given.ignore, roots, "db.users.last_seen");
  yield* pathProblemsOf("caches", given.caches, [...stores.keys()], "kv.price:*");
}

function* pathProblemsOf(option: string, paths: readonly string[] | undefined, roots: string[], example: string) {
  for (const path of paths ?? [])
    if (!path.startsWith("*") && !roots.some((root) => `${path}.`.startsWith(`${root}.`)))
      yield `in \`${option}\`: ${unknownName("store", path.split(".")[0]!, roots)}; a path is like "${example}"`;
}

const pairOf = (operations: readonly string[]): CaseSubject => ({
  name: operations.join(" + "),
  kind: "pair",
  operations,
});

/** Each operation with itself comes first, because most races are of that kind. Retries are the slowest. */
export function casesOf({ operations, idempotent = [] }: GivenOperations): readonly CaseSubject[] {
  const names = Object.keys(operations);
  return [
    ...names.map((name) => pairOf([name, name])),
    ...names.flatMap((name, at) => names.slice(at + 1).map((other) => pairOf([name, other]))),
    ...names
      .filter((name) => idempotent.includes(name))
      .map((name): CaseSubject => ({ name: `${name}, retried`, kind: "retry", operations: [name] })),
  ];
}

export const isSameOperations = (one: readonly string[], other: readonly string[]): boolean =>
  String(one.toSorted()) === String(other.toSorted());

/** The case of two operations in any order, or the retry of one. */
export function caseFor(given: GivenOperations, names: readonly string[]): CaseSubject | { readonly problem: string } {
  const known = Object.keys(given.operations);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) return { problem: unknownName("operation", unknown, known) };
  return (
    casesOf(given).find(({ operations }) => isSameOperations(operations, names)) ?? {
      problem: `\`${names}\` is not retried, because \`idempotent\` does not list it`,
    }
  );
}
