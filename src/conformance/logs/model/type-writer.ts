/**
 * The types of a model in TypeScript, for mappings: names of actions, variables, messages, processes and parameters as
 * unions of texts, and the `Mapping` that is made of them. A mapping that names what the model does not have does not
 * compile against it.
 */
import type { Model } from "../../../language/ir/index.ts";

export function mappingTypes(model: Model, path: string): string {
  const variables = model.variables.filter(
    ({ process, storage, role }) => process && storage !== "ghost" && role === "field",
  );
  const processes = model.processes.map(({ members: [first = ""], single }) =>
    single ? JSON.stringify(first) : `\`${first.replace(/\d+$/, "")}\${number}\``,
  );
  // A line break in the name of a file would end the comment.
  const shown = path.replace(/[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu, "·");
  return `// The names of the model ${model.name} (${shown}), for mappings. Written by \`check types --mapping\`: do not edit.

/** The model's actions, as a log names its events: \`timeout\`, \`on Vote\`. */
export type Action = ${union(model.actions.filter(({ kind }) => events.has(kind)))};
/** Variables of its processes. */
export type Variable = ${union(variables)};
/** Its messages. */
export type Message = ${union(model.messages)};
/** Its processes. */
export type Process = ${processes.join(" | ") || "never"};
/** Its parameters. */
export type Parameter = ${union(model.parameters)};

/** It stands for nothing in the model; the reason is shown with the verdict. */
export interface Ignored {
  readonly ignore: string;
}

/** Names of a log, on the left, by those of the model. What is not mentioned has the same name in both. */
export interface Mapping {
  /** One action, several that are one event, or none. */
  readonly events?: Readonly<Record<string, Action | readonly Action[] | Ignored>>;
  /** Variables in \`set\` and \`pre\`. */
  readonly variables?: Readonly<Record<string, Variable | Ignored>>;
  /** Messages. */
  readonly messages?: Readonly<Record<string, Message>>;
  /** Nodes. */
  readonly nodes?: Readonly<Record<string, Process>>;
  /** Actions that may happen without an event, each with the reason. */
  readonly silent?: Readonly<Partial<Record<Action, string>>>;
  /** How many silent steps may lie between two events. */
  readonly silentAtMost?: number;
  /** Values of parameters that only bound an exploration, to begin with. */
  readonly bounds?: Readonly<Partial<Record<Parameter, number>>>;
}
`;
}

const events = new Set<Model["actions"][number]["kind"]>(["action", "step", "handler", "tick"]);

/** Each name once, sorted. */
function union(named: readonly { readonly name: string }[]): string {
  const texts = [...new Set(named.map(({ name }) => name))].sort().map((name) => JSON.stringify(name));
  return texts.join(" | ") || "never";
}
