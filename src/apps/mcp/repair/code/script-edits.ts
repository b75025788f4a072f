/**
 * Generates candidate edits of an implementation, in the branches that it executed on the trace to the step that the
 * model does not allow.
 */

import { closest, spanAfter, spanBefore, spanText } from "../../../../base/source/index.ts";
import type { Model } from "../../../../language/ir/index.ts";
import { breakBefore, exchange, operatorSpan, removal } from "../search/layout.ts";
import { type CandidateFix, candidateFix } from "../search/search.ts";
import { childOf, descendants, isBranch, type ScriptNode } from "./script.ts";

type Edits = Generator<CandidateFix>;

export interface ScriptHints {
  readonly model: Model;
  /** The words in the explanation of the divergence and in the model lines that it refers to. */
  readonly words: ReadonlySet<string>;
  /** The executed branches, each with the extra cost of editing it. */
  readonly branches: ReadonlyMap<ScriptNode, number>;
}

/** Groups of tokens that are easily confused. The closer two are within a group, the more likely the mix-up. */
const confusableTokens = [
  "!== === < <= >= >",
  "!= ==",
  "&& || ??",
  "+ - *",
  "+= -=",
  "true false",
  "min max",
  "some every",
  "floor ceil",
].map((group) => group.split(" "));
const maxTextLength = 80;

const textOf = (node: ScriptNode | undefined): string => (node ? spanText(node.span) : "");
const isFunction = ({ type }: ScriptNode): boolean => /Function|Method/.test(type);
const isPath = (node: ScriptNode): boolean =>
  /^(?:Identifier|(?:Optional)?MemberExpression)$/.test(node.type) &&
  !/^(?:key|id|params|property|callee|object|label)$/.test(node.key);
/** The name of a parameter without its type annotation; empty for a destructuring pattern. */
const nameOf = (node: ScriptNode): string => textOf(node).split(/[^\w$]/)[0]!;
const lastWord = (text: string): string => text.split(".").at(-1)!;

/** Returns `node` and its descendants, except nested branches (which may not have been executed) and declared names. */
const ownNodes = (node: ScriptNode): readonly ScriptNode[] => [
  node,
  ...node.children.filter((child) => !isBranch(child) && !/^(?:key|id|params)$/.test(child.key)).flatMap(ownNodes),
];

export function* editsOfScripts(hints: ScriptHints): Edits {
  for (const [branch, distance] of hints.branches)
    for (const edit of new BranchEdits(branch, hints).all()) yield { ...edit, cost: edit.cost + distance };
}

class BranchEdits {
  /** The nodes of the outermost enclosing function, and of the whole file. */
  readonly #near: readonly ScriptNode[];
  readonly #file: readonly ScriptNode[];
  /** Variables and field accesses that may be in scope. */
  readonly #terms: readonly string[];
  readonly #fields: readonly string[];

  constructor(
    readonly branch: ScriptNode,
    readonly hints: ScriptHints,
  ) {
    const around: ScriptNode[] = [];
    for (let node: ScriptNode | undefined = branch; node; node = node.parent) around.push(node);
    const home = around.findLast(isFunction) ?? branch;
    this.#near = descendants(home);
    this.#file = descendants(around.at(-1)!);
    const { model, words } = hints;
    this.#fields = model.variables.map(({ name }) => name).filter((name) => words.has(name));
    const contents = model.messages
      .flatMap(({ fields }) => fields.map(({ name }) => name))
      .filter((name) => words.has(name));
    // The first parameter of `step` and `recover` has the process's fields; the second has a message's fields.
    const given = home.children
      .filter(({ key }) => key === "params")
      .flatMap((node, at) =>
        node.type === "Identifier"
          ? ([this.#fields, ["from", ...contents], ["name"]][at] ?? []).map((field) => `${nameOf(node)}.${field}`)
          : [],
      );
    const declared = (node: ScriptNode) => node.key === "id" && node.type === "Identifier";
    this.#terms = [...new Set([...given, ...this.#texts(this.#near, (node) => isPath(node) || declared(node))])];
  }

  #texts = (nodes: readonly ScriptNode[], isWanted: (node: ScriptNode) => boolean): readonly string[] =>
    [...new Set(nodes.filter(isWanted).map(textOf))].filter((text) => text.length < maxTextLength);

  /** Text that shares a word with the explanation is cheaper. */
  #cost = (text: string): number => (text.split(/\W+/).some((word) => this.hints.words.has(word)) ? 0 : 1);

  *all(): Edits {
    const { branch } = this;
    for (const node of ownNodes(branch)) {
      yield* this.#ofOperator(node);
      yield* this.#ofValue(node);
      if (node.key === "property") yield* this.#ofSpelling(node);
      if (node.type === "ObjectExpression") yield* this.#ofObject(node);
      if (node.key === "test" && node.parent?.type !== "SwitchCase") {
        yield candidateFix(node.span, isPath(node) ? `!${textOf(node)}` : `!(${textOf(node)})`, 1.6);
        const own = node.type === "LogicalExpression" ? `(${textOf(node)})` : textOf(node);
        for (const [other, cost] of this.#conditions()) {
          for (const symbol of ["&&", "||"])
            yield candidateFix(
              node.span,
              `${symbol === node.operator ? textOf(node) : own} ${symbol} ${other}`,
              2.2 + cost,
            );
          yield candidateFix(node.span, other, (node.type === "BooleanLiteral" ? 1 : 2.6) + cost);
        }
      }
    }
    if (!/^(?:BlockStatement|SwitchCase)$/.test(branch.parent?.type ?? "")) return;
    yield* this.#ofIgnored();
    if (branch.type !== "VariableDeclaration") yield removal(branch.span, 2.5);
    if (branch.type !== "ReturnStatement") return;
    for (const [condition, cost] of this.#conditions())
      for (const value of ["undefined", ...this.#messages().map((message) => `{ send: ${message} }`)])
        yield candidateFix(
          spanBefore(branch.span),
          `if (${condition}) return ${value};${breakBefore(branch.span) ?? " "}`,
          2.8 + cost,
        );
  }

  *#ofOperator(node: ScriptNode): Edits {
    const { span, operator, children } = node;
    const [left, right] = [childOf(node, "left"), childOf(node, "right")];
    const word = operator ?? textOf(node);
    const group = confusableTokens.find((one) => one.includes(word)) ?? [];
    if (left || !operator)
      for (const [at, other] of group.entries())
        yield candidateFix(
          left ? operatorSpan(left.span, word) : span,
          other,
          0.9 + Math.abs(at - group.indexOf(word)) / 10,
        );
    if (operator && !/[=<>]/.test(operator))
      for (const kept of children) yield candidateFix(span, textOf(kept), right?.type === "NumericLiteral" ? 0.9 : 1.5);
    if (right && /[<>]/.test(word))
      for (const symbol of "+-") yield candidateFix(spanAfter(right.span), ` ${symbol} 1`, 2.2);
    const items = children.filter(({ key }) => /^(?:elements|arguments|properties)$/.test(key));
    for (const [at, item] of items.entries()) {
      if (item.key !== "arguments") yield removal(item.span, 2.2);
      const next = items[at + 1];
      if (next && (item.key !== "properties" || next.type === "SpreadElement"))
        yield exchange(item.span, next.span, 1.6);
    }
  }

  *#ofValue(node: ScriptNode): Edits {
    const { type, span, parent } = node;
    const text = textOf(node);
    const field = parent?.type === "ObjectProperty" ? textOf(childOf(parent, "key")) : undefined;
    const put = (value: string, cost: number) =>
      candidateFix(span, textOf(parent) === field ? `${field}: ${value}` : value, cost);
    if (type === "NumericLiteral") for (const by of [1, -1]) yield put(String(Number(text) + by), 1.2);
    if (type === "StringLiteral") {
      const { messages, variables, actions, processes } = this.hints.model;
      const cases = variables.map((variable) => (variable.type.kind === "variant" ? variable.type.cases : []));
      const groups = [
        ...[messages, actions, ...cases].map((group) => group.map(({ name }) => name)),
        ...processes.map(({ members }) => members),
      ];
      const related = groups.filter((group) => group.includes(text.slice(1, -1)));
      for (const name of (related.length > 0 ? related : groups).flat())
        yield put(JSON.stringify(name), 1.3 + this.#cost(name));
    }
    if (!isPath(node) && !type.endsWith("Literal") && !/^(?:\[\]|new Set\(\))$/.test(text)) return;
    const cost = this.#cost(`${field} ${text}`) / 2;
    for (const term of this.#terms) {
      const hasSameName = [field, lastWord(text), field === "to" && "from"].includes(lastWord(term));
      yield put(term, cost + (hasSameName ? 1.3 : 2.4 + this.#cost(term)));
      if (hasSameName && term !== text)
        yield put(isPath(node) ? `Math.max(${term}, ${text})` : `${term} ?? ${text}`, cost + 1.4);
    }
    if (text === "undefined") for (const message of this.#messages()) yield put(`{ send: ${message} }`, 2);
    if (field !== undefined || node.key === "init")
      for (const value of ["null", "0", "true", "false"]) yield put(value, cost + 2.3);
    if (isPath(node))
      for (const value of [`${text} + 1`, `${text} - 1`, `!${text}`, `${text} ?? 0`]) yield put(value, cost + 2);
  }

  *#ofSpelling(node: ScriptNode): Edits {
    const { variables, messages } = this.hints.model;
    const names = [...variables, ...messages.flatMap(({ fields }) => fields)].map(({ name }) => name);
    const meant = names.includes(textOf(node)) ? undefined : closest(textOf(node), names);
    if (meant) yield candidateFix(node.span, meant, 0.8);
  }

  *#ofObject(node: ScriptNode): Edits {
    const has = new Map(
      node.children.map((property) => [textOf(childOf(property, "key")), childOf(property, "value")]),
    );
    const last = node.children.at(-1);
    const add = (text: string, cost: number) =>
      last
        ? candidateFix(spanAfter(last.span), `,${breakBefore(last.span) ?? " "}${text}`, cost)
        : candidateFix(node.span, `{ ${text} }`, cost);
    const isEffect = (name: string) => /^(?:state|store|send|later)$/.test(name);
    const isStep = [...has.keys()].some(isEffect);
    const properties = this.#file.filter(({ type, parent }) => type === "ObjectProperty" && parent?.type === node.type);
    for (const text of this.#texts(properties, () => true)) {
      const [name = ""] = text.split(":");
      if (!has.has(name) && (isEffect(name) ? isStep || has.has("") : !isStep))
        yield add(text, 1.8 + this.#cost(name) + this.#cost(text));
    }
    if (isStep) {
      const [state, store] = [has.get("state"), has.get("store")];
      const changed = state?.children.filter(({ type }) => type === "ObjectProperty").map(textOf) ?? [];
      if (state && !store)
        for (const value of [...changed.map((text) => `{ ${text} }`), textOf(state)]) yield add(`store: ${value}`, 1);
      if (store && !state)
        for (const value of [textOf(store), `{ ...state, ...${textOf(store)} }`]) yield add(`state: ${value}`, 1);
      if (!has.has("send")) for (const message of this.#messages()) yield add(`send: ${message}`, 1.5);
      return;
    }
    if (last && !has.has("")) yield candidateFix(spanBefore(node.children[0]!.span), "...state, ", 2);
    const { messages } = this.hints.model;
    const message = messages.find(({ name }) => name === textOf(has.get("type")).slice(1, -1));
    for (const field of (message ? ["to", ...message.fields.map(({ name }) => name)] : this.#fields).filter(
      (name) => !has.has(name),
    ))
      for (const value of this.#valuesOf(field))
        yield add(`${field}: ${value}`, lastWord(value).startsWith(field) ? 1.4 : 2.5 + this.#cost(value) / 2);
  }

  #valuesOf(field: string): readonly string[] {
    const type = this.hints.model.variables.find(({ name }) => name === field)?.type;
    const own = this.#terms.filter((term) => lastWord(term) === field);
    if (type?.kind === "variant") return [...own, ...type.cases.map(({ name }) => `"${name}"`)];
    if (type?.kind === "int") return [...own.flatMap((term) => [`${term} + 1`, `${term} - 1`]), "0", ...this.#terms];
    return ["null", "true", "false", ...this.#terms];
  }

  /** Generates whole handlers that change one field, for an input that the code ignores. */
  *#ofIgnored(): Edits {
    const { branch, hints } = this;
    const [state, input] = branch.parent?.parent?.children.filter(({ key }) => key === "params").map(nameOf) ?? [];
    if (!state || !input || branch !== branch.parent?.children[0]) return;
    for (const { name } of hints.model.messages.filter((message) => hints.words.has(message.name)))
      for (const field of this.#fields)
        for (const value of this.#valuesOf(field)) {
          const isDurable = hints.model.variables.some((one) => one.name === field && one.storage === "durable");
          const step = `state: { ...${state}, ${field}: ${value} }${isDurable ? `, store: { ${field}: ${value} }` : ""}`;
          const text = `if (${input}.type === "${name}") return { ${step} };${breakBefore(branch.span) ?? " "}`;
          yield candidateFix(spanBefore(branch.span), text, 3);
        }
  }

  /** Returns replies with the message types that the model would have sent. */
  #messages(): readonly string[] {
    const { model, words } = this.hints;
    const termFor = (name: string) => this.#terms.find((term) => lastWord(term) === name) ?? name;
    return model.messages
      .filter(({ name }) => words.has(name))
      .map(
        ({ name, fields }) =>
          `{ ${[`type: "${name}"`, `to: ${termFor("from")}`, ...fields.map((field) => `${field.name}: ${termFor(field.name)}`)].join(", ")} }`,
      );
  }

  *#conditions(): Generator<readonly [text: string, cost: number]> {
    const { model, words } = this.hints;
    for (const text of this.#texts(
      this.#near,
      ({ type, operator = "" }) => type === "BinaryExpression" && /[=<>]/.test(operator),
    ))
      yield [text, 0.3 + this.#cost(text)];
    const terms = this.#terms.filter((term) => words.has(lastWord(term)) || lastWord(term) === "from");
    for (const [at, term] of terms.entries()) {
      const type = model.variables.find(({ name }) => name === lastWord(term))?.type;
      for (const text of [term, `!${term}`]) yield [text, 0];
      if (type?.kind === "variant")
        for (const { name } of type.cases)
          for (const symbol of ["===", "!=="]) yield [`${term} ${symbol} "${name}"`, this.#cost(name)];
      for (const other of terms.slice(at + 1))
        for (const symbol of confusableTokens[0]!.slice(0, type?.kind === "int" ? undefined : 2))
          yield [`${term} ${symbol} ${other}`, lastWord(term) === lastWord(other) ? 0 : 0.5];
    }
  }
}
