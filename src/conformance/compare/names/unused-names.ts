/** Finds the names in a definition that had no effect in a whole search or simulation. */
import { actionNamedBy } from "../../../base/log/index.ts";
import { closest } from "../../../base/source/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import { labelsOf, missingArgumentOf } from "../../../traces/matching/index.ts";
import { type NodeContext, type Processes, type Protocol, ruleNamesOf } from "../../protocol/definition/index.ts";
import { everyInput, resolveReadings, type TypedData } from "../../protocol/runtime/index.ts";
import { comparedVariables, uncomparedBy } from "../code/compared-fields.ts";
import { nodesOf } from "../code/membership.ts";
import { requestTypesOf } from "../code/requests.ts";
import { ignoredKeys, ignoredName, type NameWarning } from "./ignored-name.ts";
import { definitionOwner, namesIn, type Use } from "./name-recorder.ts";

/** The code of one node, with the names that the nodes of its type have used. */
interface UsedCode {
  readonly model: Model;
  readonly owner: string;
  readonly code: Processes[string];
  readonly me: NodeContext;
  /** The input types that Lockstep or the model can give to the code. */
  readonly modelInputs: readonly string[];
  used(use: Use): readonly string[];
}

/** `protocol` is the definition as it was written, and `uses` are those of a `NameRecorder`. */
export function unusedNameWarnings(
  model: Model,
  { processes, workload, commands, goal, sequences = [] }: Omit<Protocol, "model">,
  uses: readonly string[],
): readonly NameWarning[] {
  const yielded = namesIn(uses, definitionOwner, "yielded");
  const hasOtherInputs = commands !== undefined || (workload !== undefined && yielded.length === 0);
  const nodes = nodesOf(model, processes).map(({ code: owner, me }): UsedCode => {
    const code = processes[owner]!;
    const modelInputs = modelInputsOf(model, [owner, ...(code.also ?? [])]);
    return { model, owner, code, me, modelInputs, used: (use) => namesIn(uses, owner, use) };
  });
  const warnings = [
    ...nodes.flatMap((node) => [
      ...absentVariables(node),
      ...unusedReadings(node, hasOtherInputs),
      ...unreadReadings(node),
      ...misspeltRules(node),
      ...misspeltInputs(node),
      ...missingArguments(node),
    ]),
    ...misspeltLabels(labelsOf(sequences), nodes),
    ...misspeltRequests(goal?.requests ?? [], nodes, "the goal's `requests`"),
    ...ignoredKeys(
      Object.fromEntries(yielded.map((key) => [key, true])),
      ["to", "request", "within"],
      "an object that the `workload` yields",
    ),
    ...namesIn(uses, definitionOwner, "ruleless").map((name) =>
      ignoredName(
        name,
        `\`${name}\` checks nothing, because it does not return an object of rules`,
        [],
        `write \`${name}: () => ({ "name of the rule": (…) => … })\`, and return \`{}\` if no rule applies`,
      ),
    ),
  ];
  return [...new Map(warnings.map((one) => [one.message, one])).values()];
}

const modelInputsOf = ({ actions, messages }: Model, kinds: readonly string[]): readonly string[] => [
  ...actions.flatMap(({ name, kind, process }) =>
    kind === "action" && process && kinds.includes(process.name) ? name : [],
  ),
  ...messages.flatMap(({ name, to }) => (to.kinds.some((kind) => kinds.includes(kind.name)) ? name : [])),
  ...["start", "restart", "round", "disconnect"],
];

/** An absent value counts as `None`, so an `Option` under another name would agree with a model that does nothing. */
function* absentVariables({ model, owner, code, me, used }: UsedCode): Generator<NameWarning> {
  for (const kind of Object.keys(me.names))
    for (const { name, type } of comparedVariables(model, kind, uncomparedBy(model, code))) {
      if (type.kind !== "option") continue;
      const key = [`${kind}.${name}`, name].find((one) => code.shows?.[one]);
      const warning = (cause: string, hint: string): NameWarning => ({
        rule: "absent-variable",
        call: `${kind}.${name}`,
        message: `${kind}.${name} always counts as \`None\`, because ${cause}`,
        hint,
      });
      if (key === undefined && !used("state").includes(name)) {
        const field = closest(name, used("state"));
        yield warning(
          `the state of ${owner} never has a field \`${name}\``,
          `map it with \`shows: { ${name}: (state) => ${field ? `state.${field}` : "…"} }\`, or set it to \`null\` in \`recover\``,
        );
      } else if (key !== undefined && used("unshown").includes(key) && !used("shown").includes(key))
        yield warning(
          "its function in `shows` only returns `undefined`",
          "check the names that the function reads, and return `null` for `None`",
        );
    }
}

/** `hasOtherInputs` says that clients which did not run may send further inputs. Only a likely typo is reported then. */
function* unusedReadings(
  { owner, code, me, modelInputs, used }: UsedCode,
  hasOtherInputs: boolean,
): Generator<NameWarning> {
  const known = [...modelInputs, ...used("input"), ...ruleNamesOf(code.step)];
  for (const type of Object.keys(resolveReadings(code.readings, me)))
    if (type !== everyInput && !known.includes(type) && (!hasOtherInputs || closest(type, known)))
      yield ignoredName(
        type,
        `the \`readings\` of ${owner} for \`${type}\` were not tried, because no input has that type`,
        known,
        `use the type of an input, or "${everyInput}" for all inputs`,
      );
}

/** A reading may be needed only beyond the bounds, so it is reported only if the code looks for another field in vain. */
function* unreadReadings({ owner, code, me, used }: UsedCode): Generator<NameWarning> {
  const absent = used("read").filter((field) => !used("given").includes(field));
  if (absent.length === 0) return;
  for (const field of Object.values(resolveReadings(code.readings, me)).flatMap((fields) => Object.keys(fields)))
    if (used("given").includes(field) && !used("read").includes(field))
      yield ignoredName(
        field,
        `${owner} never uses its reading \`${field}\`, but reads \`${closest(field, absent) ?? absent[0]}\`, which no input has`,
        absent,
        "give the reading the name that the code uses, or remove it",
      );
}

/** Reports a rule that was never called, if an input with a similar name has no rule. */
function* misspeltRules({ owner, code, modelInputs, used }: UsedCode): Generator<NameWarning> {
  const rules = ruleNamesOf(code.step);
  const withoutRule = used("input").filter((type) => !rules.includes(type));
  for (const name of rules)
    if (!modelInputs.includes(name) && !used("input").includes(name))
      yield* likelyTypo(
        name,
        `the rule \`${name}\` of ${owner} is never called, because no input has that type`,
        withoutRule,
      );
}

function* misspeltInputs(node: UsedCode): Generator<NameWarning> {
  const { owner, code, me, modelInputs, used } = node;
  yield* misspeltRequests((code.inputs?.(me) ?? []) as readonly TypedData[], [node], `the \`inputs\` of ${owner}`);
  const type = code.detector?.(me.name).type;
  if (type !== undefined && !modelInputs.includes(type) && !used("handled").includes(type))
    yield* likelyTypo(
      type,
      `the \`detector\` of ${owner} returns \`${type}\`, which is not an action of the model`,
      modelInputs,
    );
}

function* missingArguments({ model, owner, code, me }: UsedCode): Generator<NameWarning> {
  const inputs = (code.inputs?.(me) ?? []) as readonly TypedData[];
  const actions = model.actions.filter(({ kind, process }) => kind === "action" && process && process.name in me.names);
  const names = actions.map(({ name }) => name);
  for (const type of requestTypesOf(inputs, me) ?? []) {
    const action = actions.find(({ name }) => name === actionNamedBy(type, names));
    const requests = inputs.filter((one) => one.type === type);
    const missing = action && missingArgumentOf(requests, action, Object.entries(me.names).flat());
    if (!missing) continue;
    const { parameter, fields } = missing;
    const isReportedAsTypo = action.name === type && requests.some((one) => closest(parameter, Object.keys(one)));
    if (!isReportedAsTypo)
      yield ignoredName(
        parameter,
        `\`${type}\` in the \`inputs\` of ${owner} has \`${fields.join("`, `")}\` but no \`${parameter}\`, so it matches ${action.name} with any \`${parameter}\``,
        [],
        `add the field \`${parameter}\` to the request; if the node chooses the value, write \`${parameter}: undefined\``,
      );
  }
}

/** A label may name a timer that fires only beyond the bounds, so only a likely typo is reported. */
function misspeltLabels(labels: readonly string[], nodes: readonly UsedCode[]): readonly NameWarning[] {
  const known = nodes.flatMap(({ code, modelInputs, used }) => [
    ...modelInputs,
    ...used("input"),
    ...ruleNamesOf(code.step),
  ]);
  return labels
    .filter((label) => !known.includes(label))
    .flatMap((label) =>
      likelyTypo(label, `the label \`${label}:\` in \`sequences\` is not the type of any input`, known),
    );
}

/** Reports the requests that `nodes` always ignore, and the fields that miss a parameter of the requested action. */
function* misspeltRequests(
  requests: readonly { readonly type: string }[],
  nodes: readonly UsedCode[],
  where: string,
): Generator<NameWarning> {
  const known = nodes.flatMap(({ code, modelInputs, used }) => [
    ...modelInputs,
    ...used("handled"),
    ...ruleNamesOf(code.step),
  ]);
  const arrived = nodes.flatMap(({ used }) => used("input"));
  const actions = nodes.flatMap(({ model, me }) =>
    model.actions.filter(({ process }) => process && process.name in me.names),
  );
  for (const { type, ...fields } of requests) {
    if (arrived.includes(type) && !known.includes(type))
      yield* likelyTypo(type, `\`${type}\` in ${where} is not an input of the model, and the code ignores it`, known);
    const parameters = actions.find(({ name }) => name === type)?.parameters.map(({ local }) => local.name) ?? [];
    const missing = parameters.filter((name) => !(name in fields));
    for (const field of Object.keys(fields))
      if (![...parameters, "from", "to", "once"].includes(field))
        yield* likelyTypo(field, `\`${field}\` in ${where} is not a parameter of the action ${type}`, missing);
  }
}

/** For a name that correct code may have: warns only if one of the `candidates` is similar. */
const likelyTypo = (name: string, message: string, candidates: readonly string[]): readonly NameWarning[] =>
  closest(name, candidates) ? [ignoredName(name, message, candidates, "")] : [];
