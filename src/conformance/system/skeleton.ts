/** Writes a definition with `system` for a model. Each function throws until the user has filled it in. */
import type { Model, Type, Variable } from "../../language/ir/index.ts";
import { propertyKey, quoted, TypeText, union } from "../compare/index.ts";
import {
  canHoldEvents,
  compatibleAnswers,
  declaredVariables,
  looksLikeAnswer,
  shortestName,
} from "./model-interface.ts";
import { actionsOfKey, argumentFields, type Outline, outlineOf } from "./outline.ts";

/** `path` leads from the definition to the model, which must be drivable. */
export function systemSkeleton(model: Model, declaredFaults: readonly string[], path: string): string {
  const outline = outlineOf(model, declaredFaults);
  const keys = new Set(model.actions.map((action) => shortestName(action, model.actions)));
  const parameters = model.parameters.map(({ name }) => name).join(", ");
  const called = model.actions.filter(({ urgent }) => !urgent);
  const likely = compatibleAnswers(
    outline.answers.filter((one) => looksLikeAnswer(one, called, model)),
    called,
  );
  const answers = outline.answers.map(
    (one) =>
      `${likely.includes(one) ? "" : "// "}${quoted(shortestName(one, declaredVariables(model)))}, // ${typeComment(one.type)}`,
  );
  const lines = [
    `// Returns a new system for each run.${parameters && ` parameters: ${parameters}`}`,
    'start: async (parameters) => todo("start"),',
    "// stop: async (system) => system.close(),",
    "",
    "// An action is also called while the model disables it. The system must then change nothing, and the handler",
    "// must not throw.",
    "actions: {",
    ...indented([...keys].flatMap((key) => handlerLines(key, model))),
    ...indented(
      outline.unusedHandlers.flatMap((key) => [
        "// Not called: the fault has a budget of 0, or no process to affect.",
        `// ${handler(key, true)}`,
      ]),
    ),
    "},",
    "",
    "// If the system does not show a variable, move its name to `uncompared`.",
    "shows: async (system) => ({",
    ...indented(shownLines(outline)),
    "}),",
    "uncompared: [],",
    "",
    "// The handler of an action that assigns one of these variables must return its value. Remove any that is no answer.",
    ...(answers.length > 0 ? ["answers: [", ...indented(answers), "],"] : ["answers: [],"]),
    ...declaredVariables(model)
      .filter(canHoldEvents)
      .slice(0, 1)
      .flatMap(({ name }) => [
        "// To compare callbacks, pass each to `emit`, which `start` then gets as its second argument.",
        `// events: ${quoted(name)},`,
      ]),
    "",
    "// Calls overlap if a handler waits. `unknown` accepts the errors after which a call may still take effect.",
    '// unknown: (error) => error.name === "TimeoutError",',
  ];
  return [
    "// Replace each call of `todo`. `npx lockstep explain system` describes this file.",
    '/** @import { SystemDefinition } from "lockstep" */',
    "",
    "/** @type {SystemDefinition} */",
    "export default {",
    ...indented([`model: ${quoted(path)},`, "system: {", ...indented(lines), "},"]),
    "};",
    "",
    "function todo(name) {",
    `  throw new Error(\`replace todo("\${name}") in the definition\`);`,
    "}\n",
  ].join("\n");
}

function handlerLines(key: string, model: Model): readonly string[] {
  const actions = actionsOfKey(key, model);
  const fields = argumentFields(actions[0]!, model);
  const isUrgent = actions.every(({ urgent }) => urgent);
  return [
    ...(isUrgent ? ["// Urgent: without a handler, the system must take this action by itself."] : []),
    ...(actions[0]!.kind === "tick" ? ["// Advances the system's clock by one tick."] : []),
    ...(fields.length > 0 ? [`// args: ${typeComment({ kind: "record", fields })}`] : []),
    `${isUrgent ? "// " : ""}${handler(key, fields.length > 0)}`,
  ];
}

const handler = (key: string, hasArguments: boolean): string =>
  `${propertyKey(key)}: async (system${hasArguments ? ", args" : ""}) => todo(${quoted(key)}),`;

function shownLines({ flat, nested }: Outline): readonly string[] {
  const lines = (variables: readonly Variable[], prefix: string) =>
    variables.map(({ name, type }) => `${propertyKey(name)}: todo(${quoted(prefix + name)}), // ${typeComment(type)}`);
  return [
    ...lines(flat, ""),
    ...nested.flatMap(({ process, variables }) =>
      process.members.flatMap((member) => [
        `${propertyKey(member)}: {`,
        ...indented(lines(variables, `${member}.`)),
        "},",
      ]),
    ),
  ];
}

/** Types for a reader, who has no generated declarations to refer to. */
class CommentText extends TypeText {
  override of(type: Type): string {
    if (type.kind === "map") return `map from ${this.of(type.key)} to ${this.of(type.value)}`;
    return type.kind === "process" ? union(type.kinds.flatMap(({ members }) => members.map(quoted))) : super.of(type);
  }
}

const typeComment = (type: Type): string => new CommentText(() => "string").of(type).replaceAll("readonly ", "");
const indented = (lines: readonly string[]): readonly string[] => lines.map((line) => line && `  ${line}`);
