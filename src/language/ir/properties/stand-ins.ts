/**
 * Checks the includes of specifications: models that another model refines. A check of the includer says
 * something about that implementation only if the includer behaves like a caller (see `callers.ts`), and leaves the
 * specification every step that it has in the refinement, where it has no faults.
 */
import type { Phase, Span } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import type { Declaration, Expression, IncludeDeclaration, MappingDeclaration, Unit } from "../../syntax/tree.ts";
import type { TypeSubstitution } from "../declarations/declare.ts";
import type { Action, Model, Variable } from "../model/model.ts";
import { allCodeIn, observesOnly } from "../model/traversal.ts";
import type { ProcessKind, ProcessType } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import { implementationsOf, nestedImplementationsOf, originOf, refinementsOf } from "../program/implementations.ts";
import { isPartOf } from "../program/includes.ts";
import type { Program } from "../program/program.ts";
import { settingName } from "../program/settings.ts";
import { deliveryProblemOf } from "./abstract-messages.ts";
import { callerProblemOf, sentBy } from "./callers.ts";
import { type OtherSide, observationsIn, writtenCodeOf } from "./observations.ts";

/** A process of a specification that a system replaces. It counts as a caller even if it sends nothing. */
export interface Replaced {
  readonly specification: Unit;
  readonly name: string;
}

/** Lowers another model with its defaults, and with these options of `lower`. */
export type LowerAlone = (
  unit: Unit,
  options: { readonly given?: TypeSubstitution; readonly replaced?: Replaced },
) => Phase<Model>;

interface StandIn extends OtherSide {
  readonly node: IncludeDeclaration;
  /** The specification, lowered on its own. */
  readonly alone: Model;
  /** The processes of `alone` that the includer replaces. */
  readonly replaced: readonly ProcessKind[];
  /** `text` continues "Spec stands in for Implementation". */
  readonly report: (span: Span, text: string, hint: string) => void;
}

const specifications = new WeakMap<Unit, Model | undefined>();

/** The steps of a model, at its default sizes. */
const loweredSpecification = (unit: Unit, lowerAlone: LowerAlone): Model | undefined =>
  cached(specifications, unit, () => lowerAlone(unit, { given: { types: new Map(), kinds: new Map() } }).value);

/**
 * The names of the processes of `specification` that each model which refines it must treat as callers: its callers
 * that send a message, `replaced`, and the processes that are mapped to such a one further up a chain of refinements.
 *
 * A system and an implementation both judge a caller at the default sizes of the specification's origin. Otherwise
 * `send Put { key: 1 }` could make a caller for the system, but not for a refinement with two keys.
 */
export function callersOf(
  program: Program,
  specification: Unit,
  lowerAlone: LowerAlone,
  replaced?: Replaced,
  below: readonly Unit[] = [],
): readonly string[] {
  if (below.includes(specification)) return [];
  const origin = originOf(program, specification);
  const hasMessages = origin.declarations.some(({ kind }) => kind === "message");
  const alone = hasMessages ? loweredSpecification(origin, lowerAlone) : undefined;
  const own = alone?.processes.filter((kind) => sentBy(alone.messages, kind)[0] && !callerProblemOf(alone, kind));
  return [
    ...(own ?? []).map(({ name }) => name),
    ...(replaced && originOf(program, replaced.specification) === origin ? [replaced.name] : []),
    ...[...new Set([specification, origin])].flatMap((unit) =>
      refinementsOf(program, unit).flatMap(({ node, target }) =>
        callersOf(program, target, lowerAlone, replaced, [...below, specification]).flatMap((name) =>
          namesMappedTo(unit, node, name),
        ),
      ),
    ),
  ];
}

/** The name in `unit` of the abstract process `name`, and the names that this is an alias of. */
function namesMappedTo({ declarations }: Unit, { mapping }: MappingDeclaration, name: string): readonly string[] {
  const nameIn = (value?: Expression): string =>
    value?.kind === "paren" ? nameIn(value.inner) : value?.kind === "name" ? value.name : name;
  const names = new Set([nameIn(mapping.find((one) => one.name.text === name && !one.part)?.value)]);
  for (const alias of names)
    for (const node of declarations)
      if (node.kind === "type" && node.name.text === alias && node.definition?.kind === "namedType")
        names.add(node.definition.name.text);
  return [...names];
}

/** The names in `unit` of the messages of the models that it refines, and of its stand-ins. */
export function specifiedMessagesOf(program: Program, { declarations }: Unit): ReadonlySet<string> {
  const messagesOf = (model: string, prefix: string): readonly string[] =>
    program.models.get(model)?.declarations.flatMap((one) => (one.kind === "message" ? prefix + one.name.text : [])) ??
    [];
  return new Set(
    declarations.flatMap((node) => {
      if (node.kind === "refines") return messagesOf(node.target.text, "");
      const isStandIn = node.kind === "include" && implementationsOf(program, node.model.text).length > 0;
      return isStandIn ? messagesOf(node.model.text, `${node.name.text}.`) : [];
    }),
  );
}

/** `model` is the lowered `unit`. */
export function checkStandIns(
  context: Context,
  program: Program,
  unit: Unit,
  names: Names,
  model: Model,
  lowerAlone: LowerAlone,
): void {
  const includes = unit.declarations.filter((node) => node.kind === "include");
  const isInStandIn = (kind: ProcessKind): boolean =>
    includes.some(
      (node) => kind.name.startsWith(`${node.name.text}.`) && implementationsOf(program, node.model.text).length > 0,
    );
  for (const node of includes) {
    const specification = program.models.get(node.model.text);
    const implementations = implementationsOf(program, node.model.text);
    const alone = specification && implementations[0] && loweredSpecification(specification, lowerAlone);
    if (!specification || !alone) continue;
    const prefix = `${node.name.text}.`;
    const reason = `${alone.name} stands in for ${implementations[0]!.name.text}`;
    const standIn: StandIn = {
      node,
      alone,
      replaced: alone.processes.filter(({ name }) => !model.processes.some((one) => one.name === prefix + name)),
      hasProcess: ({ name }) => name.startsWith(prefix),
      hasVariable: ({ process, name }) => (process?.name ?? name).startsWith(prefix),
      hasAction: ({ process, name }) => (process?.name ?? name).startsWith(prefix),
      report: (span, text, hint) => context.report("refinement", span, `${reason}, ${text}`, { hint }),
    };
    const before = context.diagnostics.length;
    const checks = [
      () => checkReplaced(standIn, program, specification, lowerAlone),
      () => checkUnedited(standIn, unit, model),
      () => checkFaults(standIn, model, isInStandIn),
      () => checkMessages(standIn, names),
      () => checkClocks(standIn, model),
      () => checkCommonParts(standIn, program, unit, model),
      () => checkObservations(context, standIn, model),
    ];
    // One mistake often breaks the later rules too.
    for (const check of checks) if (context.diagnostics.length === before) check();
  }
}

function checkReplaced(standIn: StandIn, program: Program, specification: Unit, lowerAlone: LowerAlone): void {
  const { node, alone, replaced, report } = standIn;
  const origin = loweredSpecification(originOf(program, specification), lowerAlone) ?? alone;
  for (const kind of replaced) {
    const { name } = kind;
    const span = node.settings?.find((one) => settingName(one) === name)?.span ?? node.span;
    const original = origin.processes.find((one) => one.name === name);
    const problem = callerProblemOf(alone, kind) ?? (original && callerProblemOf(origin, original));
    if (problem)
      report(
        span,
        `which is checked only with what ${name} does there: ${problem}`,
        `make ${name} stand for any user: give it no fields, and for each of its messages an action without a guard that only sends it, with any fields to any receiver`,
      );
    // The implementation's own check cannot know that a process which only receives is meant as a caller.
    else if (sentBy(alone.messages, kind).length === 0)
      for (const unit of implementationsOf(program, node.model.text))
        for (const { rule, message, hint } of lowerAlone(unit, { replaced: { specification, name } }).diagnostics)
          if (rule === "refinement")
            report(span, `but in ${unit.name.text}, ${message.replace(" here ", " ")}`, hint ?? "");
  }
}

/** The name that a declaration declares, or attaches code to. */
const subjectOf = (node: Declaration): string | undefined =>
  node.kind === "after" ? node.target.name.text : "name" in node ? node.name?.text : undefined;

/** Reports what a variant has changed in the specification, apart from its claims. */
function checkUnedited({ node, alone, replaced, report }: StandIn, { declarations }: Unit, { actions }: Model): void {
  const { text } = node.name;
  const isClaim = ({ kind }: Declaration) => kind === "property" || kind === "loop invariant";
  const edit = declarations
    .filter((one) => one.kind !== "include" && subjectOf(one)?.startsWith(`${text}.`))
    .flatMap((one): readonly Declaration[] => (one.kind === "process" ? one.body : [one]))
    .find((one) => !isClaim(one) && !isPartOf(text, one.span));
  const isKept = ({ process, span }: Action) =>
    (process && replaced.includes(process)) ||
    actions.some((one) => one.span.start === span.start && isPartOf(text, one.span));
  const lost = alone.actions.find((one) => (one.kind === "action" || one.kind === "handler") && !isKept(one));
  if (edit || lost)
    report(
      edit?.span ?? node.span,
      `so a variant cannot ${edit ? `change \`${text}\`` : `remove its \`${lost!.name}\``}`,
      `edit a variant of ${alone.name} instead, include that, and check that the implementation refines it`,
    );
}

function checkFaults(
  { node, hasProcess, report }: StandIn,
  { faults, processes }: Model,
  isInStandIn: (kind: ProcessKind) => boolean,
): void {
  for (const { kind, of, members, span } of faults) {
    const affected = processes.filter(
      (one) => of.includes(one.name) && (!members || one.members.some((member) => members.includes(member))),
    );
    const inside = affected.find(hasProcess);
    if (!inside) continue;
    const others = affected.filter((one) => !isInStandIn(one)).map(({ name }) => name);
    const remedy = others.length > 0 ? `write \`of: {${others.join(", ")}}\`` : "remove it";
    report(
      span,
      `so \`fault ${kind}\` cannot affect its ${inside.name}`,
      `${remedy}, and declare the faults of \`${node.name.text}\` in the implementation; its messages can already be delayed for any time`,
    );
  }
}

function checkMessages({ node, alone, replaced, hasProcess, report }: StandIn, names: Names): void {
  const callersIn = ({ kinds }: ProcessType) => kinds.filter((kind) => replaced.includes(kind));
  const usersIn = ({ kinds }: ProcessType) => kinds.filter((kind) => !hasProcess(kind));
  const ends: (readonly [ProcessType, ProcessType])[] = [];
  for (const message of alone.messages) {
    const own = names.messages.get(`${node.name.text}.${message.name}`);
    if (!own) continue;
    const problem = deliveryProblemOf(names, own);
    if (problem) {
      report(node.span, `and has the message ${own.name}, ${problem.text}`, problem.hint);
      return;
    }
    ends.push([message.from, own.from], [message.to, own.to]);
  }
  const callers = new Set(ends.flatMap(([end]) => callersIn(end)));
  const users = new Set(ends.flatMap(([, end]) => usersIn(end)));
  const list = (kinds: ReadonlySet<ProcessKind>) => `{${[...kinds].map(({ name }) => name).join(", ")}}`;
  if (callers.size !== users.size || ends.some(([there, here]) => callersIn(there).length !== usersIn(here).length))
    report(
      node.span,
      `so its users ${list(users)} must replace its callers ${list(callers)} one for one`,
      `write \`from\` and \`to\` in each message of ${alone.name}, and give it one caller for each process type that uses it`,
    );
}

/** Time is common to a whole model, but an implementation need not tick when its specification does. */
function checkClocks({ hasVariable, hasAction, report }: StandIn, { variables, actions }: Model): void {
  const timed = (isInside: boolean) =>
    variables.find((one) => one.role === "timer" && hasVariable(one) === isInside) ??
    actions.find((one) => one.urgent && hasAction(one) === isInside);
  const outside = timed(false);
  if (outside && timed(true))
    report(
      outside.span,
      "and depends on time, but a refinement does not keep two clocks in step",
      "replace its timers and urgent actions by actions that can happen at any moment",
    );
}

/** A model has one sequence of rounds and one attacker. They would link an implementation to the rest of the system. */
function checkCommonParts({ node, report }: StandIn, program: Program, { declarations }: Unit, model: Model): void {
  const { text } = node.name;
  const isApart = ({ name }: IncludeDeclaration) =>
    !`${name.text}.`.startsWith(`${text}.`) && !text.startsWith(`${name.text}.`);
  const others = declarations.flatMap((one) =>
    one.kind === "include" && isApart(one) ? nestedImplementationsOf(program, one.model.text) : [],
  );
  const hasRounds = (unit: Unit) =>
    unit.declarations.some((one) => one.kind === "network" && one.discipline === "synchronous");
  const hasAttacker = (unit: Unit) =>
    unit.declarations.some((one) => one.kind === "fault" && one.fault.text === "attacker");
  const hasOtherRounds = model.variables.some(({ role }) => role === "round") || others.some(hasRounds);
  const hasOtherAttacker = model.attacker !== undefined || others.some(hasAttacker);
  for (const unit of nestedImplementationsOf(program, node.model.text)) {
    const common =
      (hasOtherRounds && hasRounds(unit) && "rounds") || (hasOtherAttacker && hasAttacker(unit) && "attacker");
    if (common)
      report(
        node.span,
        `but ${unit.name.text} and the rest of the system would share their ${common}`,
        `include ${unit.name.text} itself, so that they are checked together`,
      );
  }
}

function checkObservations(context: Context, standIn: StandIn, model: Model): void {
  const { node, hasProcess, hasAction, hasVariable, report } = standIn;
  const { text } = node.name;
  const initialValuesOf = (variables: readonly Variable[]) => variables.map(({ initial }) => initial.value);
  const isWritten = ({ role }: Variable) => role === "field" || role === "timer";
  const fields = model.variables.filter(isWritten);
  const ownFields = fields.filter((one) => !hasVariable(one));
  const outside = [
    writtenCodeOf(model.actions.filter((one) => !hasAction(one))),
    initialValuesOf(ownFields.filter(({ storage }) => storage !== "ghost")),
    model.initially.filter(({ span }) => !isPartOf(text, span)),
  ];
  const observers = [
    outside,
    initialValuesOf(ownFields),
    model.properties.flatMap(({ kind, formula, span }) =>
      kind === "reachable" || isPartOf(text, span) ? [] : formula,
    ),
  ];
  const ghostWrites = allCodeIn(outside).filter(
    (code) => code.kind === "assign" && hasVariable(code.place.root.variable),
  );
  const ofOutside = [
    ...observationsIn(context, outside, standIn, observesOnly),
    ...observationsIn(context, ghostWrites, standIn),
    // The mapping gives the variables a meaning in the real system, but not the faults or the actions.
    ...observationsIn(context, observers, { hasProcess, hasAction, hasVariable: () => false }),
  ];
  const inside = [writtenCodeOf(model.actions.filter(hasAction)), initialValuesOf(fields.filter(hasVariable))];
  const ofInside = observationsIn(context, inside, {
    hasProcess: (kind) => !hasProcess(kind),
    hasAction: (action) => !hasAction(action),
    hasVariable: () => false,
  });
  const advice = `ask ${text} with a message; only properties, assertions and ghost updates may read its variables`;
  for (const { what, span, hint = advice } of new Map(ofOutside.map((one) => [one.span, one])).values())
    report(span, `so code outside \`${text}\` cannot ${what}`, hint);
  for (const { what, span, hint = advice } of ofInside) report(span, `so it cannot ${what}`, hint);
}
