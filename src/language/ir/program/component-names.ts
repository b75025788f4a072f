/** Relates the names that are written in a component or its includer to the full names in the expanded model. */
import { cover, type Diagnostic, type Span, spanText } from "../../../base/source/index.ts";
import { isRecord } from "../../../base/support/index.ts";
import type { Declaration, Expression, FairAtom, RunTarget } from "../../syntax/tree.ts";
import type { Parameter } from "../model/model.ts";

export const componentsIn = (declarations: readonly Declaration[]): ReadonlySet<string> =>
  new Set(declarations.flatMap((node) => (node.kind === "include" ? node.name.text : [])));

/**
 * Turns each `X.name` in an includer's text into one name, where the parser has read a field or a process's action.
 * Nodes without such a name are not copied.
 */
export function joinQualifiedNames<Tree>(components: ReadonlySet<string>, tree: Tree): Tree {
  const visit = (part: unknown): unknown => {
    if (!(Array.isArray(part) || isRecord(part)) || "text" in part) return part;
    const entries = Object.entries(part);
    const values = entries.map(([key, inner]) => (key === "span" ? inner : visit(inner)));
    const isSame = entries.every(([, inner], at) => inner === values[at]);
    if (Array.isArray(part)) return isSame ? part : values;
    const node = isSame ? part : Object.fromEntries(entries.map(([key], at) => [key, values[at]]));
    return joined(components, node as Node);
  };
  return components.size === 0 ? tree : (visit(tree) as Tree);
}

type Node = Expression | FairAtom | RunTarget;

function joined(components: ReadonlySet<string>, node: Node): object {
  if (node.kind === "field" && "object" in node) {
    const { object, field, on, span } = node;
    const isQualified = !on && object.kind === "name" && !object.span.component && components.has(object.name);
    return isQualified ? { kind: "name", name: `${object.name}.${field.text}`, span } : node;
  }
  if ("process" in node && node.process && node.kind !== "on" && components.has(node.process.text)) {
    const name = { text: `${node.process.text}.${node.name.text}`, span: cover(node.process.span, node.name.span) };
    return { ...node, process: undefined, name };
  }
  return node;
}

/** The full name that a top-level declaration of `name` at `span` would have. */
export const qualifiedAt = (name: string, { component }: Span): string =>
  component && !name.includes(".") ? `${component.name}.${name}` : name;

/** The full names that the case `name` at `span` has in the types that declare it. */
export const caseNamesAt = (name: string, { component }: Span): readonly string[] =>
  component?.sharedCases.get(name) ?? [name];

/** The same if the type is known. That may be a theory's, which has its own `Committed` beside the component's. */
export const caseNamesInType = (name: string, span: Span): readonly string[] => [
  ...caseNamesAt(name, span),
  ...(span.component ? [name.slice(name.lastIndexOf(".") + 1)] : []),
];

/** Adds the `include` to an error in a component, since its `with` is the likely cause. */
export function withInclude(error: Diagnostic): Diagnostic {
  const component = error.span?.component;
  if (!component) return error;
  const include = { span: component.span, message: `${component.model} is included here, as \`${component.name}\`` };
  return { ...error, related: [...(error.related ?? []), include] };
}

export const qualifiedWord = /[\p{L}_][\p{L}\p{M}\p{Nd}_]*(?:\.[\p{L}_][\p{L}\p{M}\p{Nd}_]*)*/gu;

/** The full names that the words at `span` may refer to. `Log.Peers.size` may mean `Log`, `Log.Peers` or itself. */
export function namesWrittenAt(span: Span, parameters: readonly Parameter[]): readonly string[] {
  const { component } = span;
  const words =
    spanText(span)
      .replace(/\/\/.*/g, "")
      .match(qualifiedWord) ?? [];
  return words.flatMap((word) => {
    const parts = word.split(".");
    const paths = parts.map((_, at) => parts.slice(0, at + 1).join("."));
    // `Terms.MaxTerm` is listed as `MaxTerm` if that is unambiguous.
    const imported = parameters.flatMap(({ name, isImported }) =>
      isImported && (parts.includes(name) || paths.includes(name)) ? name : [],
    );
    if (!component) return parameters.some(({ name }) => name === word) ? [word, ...imported] : [...paths, ...parts];
    const own = paths.flatMap((path) => component.names.get(path) ?? []);
    return own.length > 0 ? own : imported;
  });
}
