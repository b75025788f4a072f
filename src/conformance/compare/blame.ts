/** Finds the statement of the model that is responsible for a difference between the code and the model. */
import { type Span, spanText } from "../../base/source/index.ts";
import {
  type Envelope,
  equal,
  type Machine,
  type State,
  type Step,
  type Value,
} from "../../checker/interpreter/index.ts";
import {
  type Action,
  blocksOf,
  conjunctsOf,
  type Expr,
  isFixed,
  type Stmt,
  type Variable,
} from "../../language/ir/index.ts";
import { retake } from "./model/retake.ts";

export interface Blame {
  /** The statement's text, on one line and shortened. */
  readonly text: string;
  readonly span: Span;
  /** The action or procedure that contains it. */
  readonly within: string;
  /** If the steps do not execute the statement: the condition that keeps them from it, such as "`a = b` is false". */
  readonly obstacle?: { readonly text: string; readonly span: Span };
}

/** A statement, with the statements that enclose it, outermost first. */
interface Occurrence {
  readonly statement: Stmt;
  readonly enclosing: readonly Stmt[];
  readonly action: Action;
}

const maxQuoted = 60;

function quoted(span: Span): string {
  const text = spanText(span).replace(/\s+/g, " ");
  return `\`${text.length > maxQuoted ? `${text.slice(0, maxQuoted - 1).trimEnd()}…` : text}\``;
}

function occurrencesIn(action: Action, isWanted: (statement: Stmt) => boolean): readonly Occurrence[] {
  const search = (statements: readonly Stmt[], enclosing: readonly Stmt[]): readonly Occurrence[] =>
    statements.flatMap((statement) =>
      isWanted(statement)
        ? [{ statement, enclosing, action }]
        : blocksOf(statement).flatMap((block) => search(block, [...enclosing, statement])),
    );
  return search(action.body, []);
}

const nameOf = (action: Action, enclosing: readonly Stmt[]): string =>
  enclosing.findLast((one) => one.kind === "call")?.procedure.name ?? action.name;

/** Names an action or procedure so that it can follow "in". */
export const containerText = (name: string): string => name.replace(/^on /, "the handler of ");

const blameOf = ({ statement: { span }, enclosing, action }: Occurrence): Blame => ({
  text: quoted(span),
  span,
  within: nameOf(action, enclosing),
});

const writes = (variable: Variable) => (statement: Stmt) =>
  statement.kind === "assign" && statement.place.root.variable.id === variable.id;

/** Returns the distinct statements of these actions that write the variable. */
export function writersOf(variable: Variable, actions: readonly Action[]): readonly Blame[] {
  const all = actions.flatMap((action) => occurrencesIn(action, writes(variable))).map(blameOf);
  return all.filter(({ span }, at) => all.findIndex((other) => other.span === span) === at);
}

/**
 * Returns the statement that last writes the variable in these steps. If they do not write it, returns the one in their
 * actions that they come closest to executing, ignoring those that assign a constant other than `wanted`. If the last
 * write assigns such a constant, a later statement of its action that could have overridden it is preferred.
 */
export function blameVariable(
  machine: Machine,
  before: State,
  steps: readonly Step[],
  variable: Variable,
  wanted: Value | undefined,
): Blame | undefined {
  const runs = steps.map((step, at) => ({
    ...replay(machine, steps[at - 1]?.target ?? before, step),
    occurrences: occurrencesIn(step.label.action, writes(variable)),
  }));
  const mayHelp = ({ statement }: Occurrence) => {
    const isWhole = statement.kind === "assign" && statement.place.path.length === 0;
    const constant = isWhole && isFixed(statement.value) ? machine.value(statement.value, before) : undefined;
    return constant === undefined || wanted === undefined || equal(constant, wanted);
  };
  let overriding: readonly Occurrence[] | undefined;
  for (const { executed, occurrences } of runs.toReversed()) {
    const last = executed.findLast(writes(variable));
    const at = occurrences.findIndex(({ statement }) => statement === last);
    if (at < 0) continue;
    const found = occurrences[at]!;
    const isSkipped = ({ statement }: Occurrence) => !executed.includes(statement);
    overriding = mayHelp(found) ? [] : occurrences.slice(at).filter(isSkipped).filter(mayHelp);
    if (overriding.length === 0) return blameOf(found);
    break;
  }
  const missed = runs.flatMap(({ executed, values, falsified, occurrences }) =>
    occurrences
      .filter((one) => overriding?.includes(one) ?? mayHelp(one))
      .map((occurrence) => {
        const first = occurrence.enclosing.findIndex((one) => !executed.includes(one));
        return { occurrence, values, falsified, reached: first < 0 ? occurrence.enclosing.length : first };
      }),
  );
  const [nearest] = missed.sort((one, other) => other.reached - one.reached);
  if (!nearest) return undefined;
  const { occurrence, values, falsified, reached } = nearest;
  const branch = occurrence.enclosing[reached - 1];
  if (branch?.kind !== "if") return blameOf(occurrence);
  const isTrue = values.get(branch.condition) === true;
  // Each iteration of a loop may fail on another conjunct, and any of them may be the one that the code has passed.
  const isRepeated = occurrence.enclosing.slice(0, reached).some(({ kind }) => kind === "for");
  const failed = conjunctsOf(branch.condition).filter((one) =>
    isRepeated ? falsified.has(one) : values.get(one) === false,
  );
  const causes = isTrue || failed.length === 0 ? [branch.condition] : isRepeated ? failed : failed.slice(0, 1);
  const text = causes.map(({ span }) => quoted(span)).join(" or ");
  const within = nameOf(occurrence.action, occurrence.enclosing.slice(0, reached));
  return {
    ...blameOf(occurrence),
    obstacle: { text: `${text} is ${isTrue} in ${containerText(within)}`, span: causes[0]!.span },
  };
}

/** Returns the statement that sends the first of the steps' messages for which `isWrong` holds. */
export function blameMessage(
  machine: Machine,
  before: State,
  steps: readonly Step[],
  isWrong: (envelope: Envelope) => boolean,
): Blame | undefined {
  for (const [at, step] of steps.entries()) {
    const wrong = step.sent.find(({ envelope }) => isWrong(envelope))?.envelope;
    if (!wrong) continue;
    const { executed } = replay(machine, steps[at - 1]?.target ?? before, step);
    const isSend = (one: Stmt) => one.kind === "send" && one.message === wrong.message && executed.includes(one);
    const [found] = occurrencesIn(step.label.action, isSend);
    return found && blameOf(found);
  }
  return undefined;
}

/**
 * Takes a step again, and records the statements that it executes, the last value of each expression, and the
 * expressions that were ever false.
 */
function replay(machine: Machine, state: State, { label }: Step) {
  const executed: Stmt[] = [];
  const values = new Map<Expr, Value>();
  const falsified = new Set<Expr>();
  const evaluated = (expr: Expr, value: Value) => {
    values.set(expr, value);
    if (value === false) falsified.add(expr);
  };
  machine.watch({ evaluated, executed: (one) => executed.push(one) });
  try {
    retake(machine, state, label);
  } finally {
    machine.watch(undefined);
  }
  return { executed, values, falsified };
}
