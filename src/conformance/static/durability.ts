/**
 * Checks that durable variables are persisted before the messages that depend on them are sent, and that no entry point
 * returns with an unpersisted change. Every function is analysed from a clean state, along all its paths and through
 * the functions that it calls.
 *
 * The analysis is conservative. It does not evaluate conditions, except for local boolean flags and comparisons of a
 * variable with its previous value, and it assumes that every message depends on every earlier change. Each finding is
 * a path for the user to review; a change that need not be persisted can be annotated with `// not durable: reason`.
 */
import { type CallExpression, Node, SyntaxKind } from "ts-morph";
import type { Diagnostic, Span } from "../../base/source/index.ts";
import type { Model, Type } from "../../language/ir/index.ts";
import { isCallbackStyle } from "./callback-style.ts";
import { calleeNamedBy, calleeOf, declarationOf, type FunctionNode, isFunction, nameOf } from "./calls.ts";
import type { Codebase } from "./code.ts";
import { type CodeNames, isNamed } from "./names.ts";
import {
  initialPathState,
  mapPaths,
  type PathState,
  type PathStates,
  pathStatesOf,
  type Waypoint,
} from "./path-state.ts";
import { isChained, isMap, resultKindOf } from "./promises.ts";
import { SideEffects } from "./side-effects.ts";
import { unfollowedAt } from "./unfollowed.ts";
import { StatementWalker } from "./walk-statements.ts";

export interface Durability {
  readonly diagnostics: readonly Diagnostic[];
  /** The model's durable variables that the code changes somewhere. */
  readonly changed: readonly string[];
  /** The durable variables that the code never changes under the expected name, and that were therefore not checked. */
  readonly unseen: readonly string[];
  /** The number of distinct call sites. */
  readonly sends: number;
  readonly persists: number;
  /** Changes annotated with `// not durable`. */
  readonly excuses: readonly { readonly span: Span; readonly reason: string }[];
  /** The writes that would have to be awaited if they returned a promise, which their types do not tell. */
  readonly unknownWrites: readonly {
    readonly name: string;
    readonly span: Span;
    /** Set if the doubt is not about its type, but about whether anything waits for its callback or its promise. */
    readonly isAsynchronous: boolean;
  }[];
  /** The places at which the analysis loses track of a durable variable of the model, or has to guess. */
  readonly unfollowed: readonly { readonly variable: string; readonly span: Span; readonly reason: string }[];
}

/** The maximum number of path steps to show. */
const maxSteps = 12;

export function checkDurability(code: Codebase, model: Model, names: CodeNames): Durability {
  const durable = durableNames(model, names);
  const effects = new SideEffects(names, durable, ownedNames(model, names), compoundNames(model, names));
  /** For each call site and each change, the first path on which that change is still unpersisted there. */
  const sent = new Map<Node, Causes>();
  const left = new Map<Node, Causes>();
  const unawaited = new Set<Node>();
  const unknownWrites = new Set<CallExpression>();
  const assumed: { readonly call: Node; readonly name: string }[] = [];
  const excuses = new Map<Node, string>();
  const seen = { sends: new Set<Node>(), persists: new Set<Node>(), changed: new Set<string>() };
  const unfollowed: Durability["unfollowed"][number][] = [];
  const isRestoring = (node: Node) =>
    node.getAncestors().some((one) => isFunction(one) && names.restore.includes(nameOf(one)));
  /** The functions that persist. Which data they write is taken on trust. */
  const writers = new Set<Node>();
  const addUnfollowed = (node: Node, variables: Iterable<string>, reason: string) => {
    for (const name of new Set(variables))
      if (!isRestoring(node) && !node.getAncestors().some((one) => writers.has(one)))
        unfollowed.push({ variable: durable.get(name)!, span: code.spanOf(node), reason });
  };
  const keep = (found: Map<Node, Causes>, at: Node, paths: PathStates) => {
    const known = found.get(at) ?? new Map<string, PathState>();
    // Prefer paths with more changes, so that one path can report all of them.
    const longest = [...paths.values()].sort((one, other) => other.changed.size - one.changed.size);
    for (const path of longest) for (const cause of path.changed.keys()) known.set(cause, known.get(cause) ?? path);
    found.set(at, known);
  };

  const walker = new StatementWalker({
    effects,
    send: (call: CallExpression, paths: PathStates) => keep(sent, call, paths),
    reportUnawaited: (call) => void unawaited.add(call),
    reportUnknown: (call) => void unknownWrites.add(call),
    reportAssumedItem(call, written) {
      const isNew = (name: string) => !assumed.some((one) => one.call === call && one.name === name);
      for (const name of written) if (isNew(name)) assumed.push({ call, name });
    },
    isTracePoint(call) {
      const callee = calleeOf(call);
      return callee !== undefined && isNamed(names.trace, callee.name, callee.receivers);
    },
    isExcused(node) {
      if (isRestoring(node)) return true;
      const reason = reasonAt(node);
      if (reason !== undefined) excuses.set(node, reason);
      return reason !== undefined;
    },
  });

  const functions = code.project
    .getSourceFiles()
    .filter((file) => code.isChecked(file))
    .flatMap((file) => file.getDescendants().filter(isFunction));
  const called = calledFunctions(code);
  const files = code.project.getSourceFiles().filter(code.isChecked);
  for (const file of files) count(file);
  for (const node of files.flatMap((file) => file.getDescendants())) {
    const lost = unfollowedAt(node, effects, names);
    if (lost) addUnfollowed(node, lost.names, lost.reason);
  }
  // Analyse entry points first, because their paths give the most context.
  const isEntry = (fn: FunctionNode) => !called.has(fn);
  for (const fn of [...functions.filter(isEntry), ...functions.filter((item) => !isEntry(item))]) {
    const reached = walker.enter(fn, pathStatesOf([initialPathState]));
    const unwritten = (path: PathState): PathState => ({
      ...path,
      changed: new Map([...path.changed].filter(([, change]) => !change.isBeingWritten)),
    });
    if (isEntry(fn)) keep(left, fn, mapPaths(reached, unwritten));
  }
  for (const [fn, pending] of walker.skipped) addUnfollowed(fn, pending, "unpersisted at a recursive or too deep call");
  for (const { call, name } of assumed) addUnfollowed(call, [name], "not written if this list is empty");
  /** A change that is reported at a send is not reported again at the function's end. */
  const reported = new Set([...sent.values()].flatMap((causes) => [...causes.keys()]));
  const hasCheckedChange = (path: PathState) => [...path.changed.values()].some(({ node }) => code.isChecked(node));
  const changed = [...durable].filter(([name]) => seen.changed.has(name)).map(([, modelName]) => modelName);
  return {
    diagnostics: [
      ...[...unawaited].filter(code.isChecked).map(unawaitedDiagnostic),
      ...[...sent].flatMap(([at, causes]) =>
        pathsOf(causes)
          .filter((path) => code.isChecked(at) || hasCheckedChange(path))
          .map((path) => describe("sent-before-durable", path, at)),
      ),
      ...[...left].flatMap(([at, causes]) =>
        pathsOf(new Map([...causes].filter(([cause]) => !reported.has(cause))))
          .filter(hasCheckedChange)
          .map((path) => describe("left-not-durable", path, at)),
      ),
    ],
    changed,
    unseen: [...durable.values()].filter((name) => !changed.includes(name)),
    sends: seen.sends.size,
    persists: seen.persists.size,
    excuses: [...excuses].map(([node, reason]) => ({ span: code.spanOf(node), reason })),
    unknownWrites: [...unknownWrites].map((call) => ({
      name: calleeOf(call)?.name ?? call.getExpression().getText(),
      span: code.spanOf(call),
      isAsynchronous:
        isCallbackStyle(call) ||
        isChained(call) ||
        (calleeOf(call)?.declaration !== undefined && resultKindOf(call) === "promise"),
    })),
    unfollowed,
  };

  function unawaitedDiagnostic(call: Node): Diagnostic {
    return {
      rule: "unawaited-persist",
      span: code.spanOf(call),
      message: "this write to durable storage is not awaited",
      hint: "await it before sending anything",
    };
  }

  function describe(rule: Diagnostic["rule"], path: PathState, at: Node): Diagnostic {
    const changes = [...path.changed.values()].sort((one, other) => one.at - other.at);
    const [first] = changes;
    const locations = [...new Set(changes.map(({ node }) => node))].map((node) => {
      const here = changes.filter((change) => change.node === node);
      return {
        node,
        text: `${listed(here.map(({ name }) => shownName(name)))} ${here.length > 1 ? "change" : "changes"}`,
        at: here[0]?.at ?? 0,
      };
    });
    const waypoints = path.steps.flatMap((step, index): readonly Waypoint[] => [
      ...locations.filter((location) => location.at === index),
      ...(index >= (first?.at ?? 0) || step.kind === "call" ? [step] : []),
    ]);
    waypoints.push(...locations.filter((location) => location.at >= path.steps.length));
    const names = [...new Set(changes.map(({ name }) => shownName(name)))];
    const are = `${listed(names)} ${names.length > 1 ? "are" : "is"} durable`;
    return {
      rule,
      span: code.spanOf(rule === "sent-before-durable" ? at : (first?.node ?? at)),
      message:
        rule === "sent-before-durable"
          ? `${messageName(at)} may be sent before ${are}`
          : `\`${nameOf(at)}\` may return before ${are}`,
      hint: "persist the change first, or annotate it with `// not durable: REASON` if that is unnecessary",
      related: waypoints.slice(-maxSteps).map(({ node, text }) => ({ span: code.spanOf(node), message: text })),
    };
  }

  function shownName(name: string): string {
    const variable = durable.get(name) ?? name;
    return variable === name ? `\`${name}\`` : `\`${name}\` (the model's \`${variable}\`)`;
  }

  function count(file: Node): void {
    for (const node of file.getDescendants()) {
      for (const name of effects.changedBy(node)) seen.changed.add(name);
      if (!Node.isCallExpression(node)) continue;
      const mapped = isMap(node) ? calleeNamedBy(node.getArguments()[0]!) : undefined;
      const callee = mapped && effects.kindOf(mapped) === "persist" ? mapped : calleeOf(node);
      const kind = callee && effects.kindOf(callee);
      if (kind === "send") seen.sends.add(node);
      if (kind === "persist") seen.persists.add(node);
      if (kind === "persist" && callee?.declaration) writers.add(callee.declaration);
    }
  }
}

type Causes = Map<string, PathState>;

/** Returns the distinct paths, each restricted to the changes that it was chosen to report. */
function pathsOf(causes: ReadonlyMap<string, PathState>): readonly PathState[] {
  return [...new Set(causes.values())].map((path) => ({
    ...path,
    changed: new Map([...path.changed].filter(([cause]) => causes.get(cause) === path)),
  }));
}

/** Maps the code's name for each durable variable to the model's name. */
function durableNames(model: Model, names: CodeNames): ReadonlyMap<string, string> {
  const durable = model.variables.filter(({ storage, role }) => storage === "durable" && role === "field");
  return new Map(durable.map(({ name }) => [names.variables.get(name) ?? name, name]));
}

function compoundNames(model: Model, names: CodeNames): ReadonlySet<string> {
  const compound = model.variables.filter(({ storage, type }) => storage === "durable" && hasParts(type));
  return new Set(compound.map(({ name }) => names.variables.get(name) ?? name));
}

function hasParts(type: Type): boolean {
  if (type.kind === "option") return hasParts(type.item);
  if (type.kind === "variant") return type.cases.some(({ fields }) => fields.length > 0);
  return ["seq", "set", "bag", "map", "record", "tuple"].includes(type.kind);
}

function ownedNames(model: Model, names: CodeNames): ReadonlyMap<string, ReadonlySet<string>> {
  const codeName = (name: string) => names.variables.get(name) ?? name;
  return new Map(
    model.processes.map((process) => {
      const own = model.variables.filter((one) => one.process === process && one.storage === "durable");
      return [process.name.toLowerCase(), new Set(own.map(({ name }) => codeName(name)))];
    }),
  );
}

/**
 * Returns the functions that are called within the project. The others are entry points, such as event handlers called
 * by a runtime.
 */
function calledFunctions(code: Codebase): ReadonlySet<Node> {
  const called = new Set<Node>();
  for (const file of code.project.getSourceFiles())
    for (const node of file.getDescendants()) {
      if (Node.isCallExpression(node)) {
        const declaration = calleeOf(node)?.declaration;
        if (declaration) called.add(declaration);
        // A closure is analysed where it appears. A function passed by name may be a handler, so it counts as called
        // only in an iteration.
        for (const argument of node.getArguments()) {
          const given = isFunction(argument) ? argument : isIteration(node) ? declarationOf(argument) : undefined;
          if (given) called.add(given);
        }
      }
    }
  return called;
}

const iterations: ReadonlySet<string> = new Set("map forEach filter some every find flatMap reduce sort".split(" "));

const isIteration = (call: CallExpression): boolean => iterations.has(calleeOf(call)?.name ?? "");

const listed = (texts: readonly string[]): string =>
  texts.length < 2 ? (texts[0] ?? "") : `${texts.slice(0, -1).join(", ")} and ${texts.at(-1)}`;

/** Returns the reason in a `// not durable: presumed abort` comment after the statement or on the lines above it. */
function reasonAt(node: Node): string | undefined {
  const statement = node.getFirstAncestor((item) => Node.isStatement(item) && !Node.isBlock(item)) ?? node;
  const comments = [...statement.getLeadingCommentRanges(), ...statement.getTrailingCommentRanges()];
  for (const comment of comments) {
    const reason = /^\/[/*]+\s*not durable:\s*(.+?)\s*(\*\/)?$/s.exec(comment.getText())?.[1];
    if (reason !== undefined) return reason;
  }
  return undefined;
}

/** Names the message in a call such as `send({ type: "Vote" })`, if the call spells it out. */
function messageName(call: Node): string {
  const literal = call
    .getDescendantsOfKind(SyntaxKind.PropertyAssignment)
    .find((property) => ["type", "kind", "message"].includes(property.getName()))
    ?.getInitializer();
  if (literal && Node.isStringLiteral(literal)) return `\`${literal.getLiteralText()}\``;
  const callee = Node.isCallExpression(call) ? calleeOf(call) : undefined;
  return `the message passed to \`${callee?.name ?? "this call"}\``;
}
