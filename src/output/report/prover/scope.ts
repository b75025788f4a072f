/** Describes the systems and runs that a proof covers, in plain words. */
import { namesInText, qualifiedText } from "../../../base/source/index.ts";
import { oneLine } from "../../../checker/counterexample/index.ts";
import {
  allCodeIn,
  type Expr,
  type Fault,
  type Model,
  type Progress,
  parametersIn,
  type Size,
  showSize,
  symmetricTypesIn,
} from "../../../language/ir/index.ts";
import { boundsOnProgress, type ProofJob } from "../../../prover/index.ts";
import { faultNouns, nounsOfFault } from "../text/fault-names.ts";
import { plural } from "../text/numbers.ts";
import { type InferredQuorum, quorumFields } from "../verdict/inferred-quorums.ts";

/** What a proof covers. */
export interface ProofScope {
  /** The parameters that may have any value. */
  readonly arbitrary: readonly string[];
  /** The conditions on those parameters, such as `Servers ≥ 1`. */
  readonly assumptions: readonly string[];
  /** The parameters that follow from them, such as `Nodes = 3 * F + 1`. */
  readonly computed: readonly string[];
  /** The parameters that keep one value. `reason` says why, if the model forces that. */
  readonly fixed: readonly { readonly name: string; readonly value: string; readonly reason?: string }[];
  /** The process types and member types that have the same number of members in every instance. */
  readonly fixedTypes: readonly { readonly name: string; readonly members: number }[];
  /** Each fault with its limits, such as `any number of crashes` or `no partitions`. */
  readonly faults: readonly string[];
  /** Whether the model has networks whose declared capacity the proof lifts. */
  readonly anyCapacity: boolean;
  /** The `bound` clauses and constraints. The proof covers only the runs that they do not cut. */
  readonly bounds: readonly string[];
  /** The parts of those that no parameter moves, such as `deposits < 2`. Absent if there are none. */
  readonly fixedBounds?: readonly string[];
  /** If a temporal property or `deadlock` is claimed: the fairness that its proof assumes, such as `weak Client.enter`. */
  readonly fairness?: readonly string[];
  /** Set if a temporal property may hold only because of `bounds`: `progress assumes that Client.ask stays within a bound`. */
  readonly caveat?: string;
  /** The axioms that the model exempts itself from, and the parts that a variant removes. */
  readonly exemptions: readonly string[];
  /** The wholes that `isQuorum(S)` has inferred for computed sets of integers. Absent if there are none. */
  readonly inferredQuorums?: readonly InferredQuorum[];
}

export function scopeOf(job: ProofJob): ProofScope {
  const { model, disabledFaults } = job;
  const sizes = model.sizes!;
  const unused = new Set(model.parameters.flatMap(({ name, isUnused }) => (isUnused ? name : [])));
  const conditions = sizes.assumptions
    .map(({ condition }) => condition)
    .filter((condition) => !parametersIn(condition).every((name) => unused.has(name)));
  const assumed = new Set(conditions.flatMap(parametersIn));
  const parameters = sizes.parameters.filter(({ name }) => !unused.has(name) || assumed.has(name));
  const memberTypes = [
    ...model.processes.filter(({ single }) => !single),
    ...symmetricTypesIn([model.variables, model.messages, model.actions, model.properties]),
  ];
  const fixedTypes = memberTypes.filter((type) => parametersIn(sizes.boundsOf(type)?.high ?? 0).length === 0);
  const arbitrary = parameters.filter(({ kind }) => kind === "arbitrary").map(({ name }) => name);
  // A structured value is shown as it is written, as in `param Ids = 1..N`.
  const varies = (shown: string) =>
    parameters.some(({ name, kind }) => kind !== "fixed" && namesInText(shown).includes(name));
  const fixedBounds = job.fixedBounds.map(({ span }) => oneLine(qualifiedText(span)));
  const { actions, constraints } = boundsOnProgress(model);
  const bounded = new Set([...actions.map(({ name }) => name), ...(constraints.length > 0 ? ["the state"] : [])]);
  const stay = bounded.size > 1 ? "stay" : "stays";
  return {
    arbitrary,
    assumptions: [
      ...strongest(conditions).map(showSize),
      ...(arbitrary.length > 0 && mayLackInitialState(model) ? ["an initial state exists"] : []),
    ],
    computed: parameters.flatMap((one) => {
      if (one.kind === "computed") return `${one.name} = ${showSize(one.formula)}`;
      return one.kind === "fixed" && varies(one.shown) ? `${one.name} = ${one.shown}` : [];
    }),
    fixed: parameters.flatMap((one) =>
      one.kind === "fixed" && !varies(one.shown)
        ? { name: one.name, value: one.shown, ...(one.reason && { reason: one.reason }) }
        : [],
    ),
    fixedTypes: [...new Map(fixedTypes.map(({ name, members }) => [name, { name, members: members.length }])).values()],
    faults: [
      ...model.faults.map((fault) => faultText(fault, model)),
      ...disabledFaults.map((kind) => `no ${kind === "attacker" ? kind : nounsOf(kind as Fault["kind"])[1]}`),
    ],
    anyCapacity: model.networks.some(({ capacity, handshake }) => capacity !== undefined && !handshake),
    bounds: boundsOf(model),
    ...(fixedBounds.length > 0 && { fixedBounds }),
    ...(model.progress && { fairness: fairnessOf(model.progress) }),
    ...(bounded.size > 0 && { caveat: `progress assumes that ${[...bounded].join(", ")} ${stay} within a bound` }),
    exemptions: [
      ...model.exceptions.map((item) => `except ${item.axiom} of ${item.theory}: ${item.because}`),
      ...model.removed.map((item) => `without ${item.name} of ${item.model}: ${item.because}`),
    ],
    ...quorumFields(model),
  };
}

/** Only a fair `restart` or `heal` matters for a deadlock. */
function fairnessOf({ properties, fairness }: Progress): readonly string[] {
  const assumed = fairness.filter(
    ({ steps }) =>
      properties.length > 0 || steps.some(({ action }) => action.kind === "restart" || action.kind === "heal"),
  );
  return [...new Set(assumed.map(({ strength, name }) => `${strength} ${name}`))];
}

/** A proof says nothing about a size without an initial state, and does not show that every size has one. */
function mayLackInitialState({ initially, variables }: Model): boolean {
  const hasItem = (set: Expr): boolean => {
    // Lowering wraps the set in a comprehension that checks each item.
    if (set.kind === "setOf") return !set.where && set.binders.every(({ domain }) => hasItem(domain));
    if (set.kind === "set") return set.items.length > 0;
    return set.kind === "domain" || (set.kind === "builtin" && set.name === "subsets");
  };
  const choices = variables.filter(({ role, initial }) => role === "field" && initial.mode === "choice");
  return initially.length > 0 || !choices.every(({ initial }) => hasItem(initial.value));
}

/** Omits each lower bound that another one implies. */
function strongest(conditions: readonly Size[]): readonly Size[] {
  const bounds = conditions.map((condition) => {
    if (typeof condition !== "object" || !("operator" in condition)) return undefined;
    const { operator, operands } = condition;
    const [left, right] = operands;
    if ((operator !== ">=" && operator !== ">") || typeof right !== "number") return undefined;
    const [term, offset] = withoutOffset(left!);
    return { of: showSize(term), least: (operator === ">" ? right + 1 : right) - offset, isPlain: offset === 0 };
  });
  return conditions.filter((_, at) => {
    const own = bounds[at];
    const implies = (other: typeof own, index: number) => {
      if (!own || other?.of !== own.of) return false;
      if (other.least !== own.least) return other.least > own.least;
      return other.isPlain === own.isPlain ? index < at : other.isPlain;
    };
    return !bounds.some(implies);
  });
}

/** Splits `N + 1` into `N` and 1. */
function withoutOffset(size: Size): readonly [term: Size, offset: number] {
  if (typeof size !== "object" || !("operator" in size)) return [size, 0];
  const [term, offset] = size.operands;
  if ((size.operator !== "+" && size.operator !== "-") || typeof offset !== "number") return [size, 0];
  return [term!, size.operator === "+" ? offset : -offset];
}

const nounsOf = (kind: Fault["kind"]): readonly [one: string, many: string] =>
  kind === "attacker" ? ["forgery by an attacker", "forgeries by an attacker"] : faultNouns[kind];

function faultText(fault: Fault, { sizes, processes, messages, byzantine, behaviours }: Model): string {
  const { kind, who, dropsReplies, isPermanent, targets = fault.of } = fault;
  const { total, atOnce } = sizes!.ofFault(kind);
  const [one, many] = kind === "attacker" ? nounsOf(kind) : nounsOfFault(kind, fault.isPartial);
  const atMost = (limit: Size | undefined) => {
    if (typeof limit === "number") return `at most ${plural(limit, one, many)}`;
    return limit === undefined ? `any number of ${many}` : `at most ${showSize(limit)} ${many}`;
  };
  const restriction = (words: string, names: readonly string[], all: readonly { readonly name: string }[]) =>
    all.every(({ name }) => names.includes(name)) ? [] : [`${words} ${names.join(", ") || "nothing"}`];
  const declared = messages.filter(({ isNotice }) => !isNotice);
  const isOnMessages = kind === "loss" || kind === "duplication" || kind === "attacker";
  const forged = byzantine?.forges.map(({ name }) => name) ?? [];
  const details =
    kind === "byzantine"
      ? [
          ...restriction(forged.length > 0 ? "forging only" : "forging", forged, declared),
          ...(byzantine?.remarks ?? []),
        ]
      : [
          ...(atOnce === undefined ? [] : [`at most ${showSize(atOnce)} at once`]),
          ...(isPermanent ? ["without restart"] : []),
          ...(kind === "partition" && behaviours.crossing ? ["no effect on `sent`"] : []),
          ...(dropsReplies ? [`drops ${dropsReplies.join(", ")}`] : []),
        ];
  return [
    who ? `the ${many} ${who}` : atMost(kind === "byzantine" ? atOnce : total),
    ...restriction("of", targets, isOnMessages ? declared : processes),
    ...(details.length === 0 ? [] : [`(${details.join(", ")})`]),
  ].join(" ");
}

function boundsOf({ actions, constraints }: Model): readonly string[] {
  const cuts = allCodeIn(actions).filter((code) => code.kind === "require" && code.cuts);
  return [
    ...new Set([
      ...actions.flatMap(({ bound }) => (bound ? `bound ${oneLine(qualifiedText(bound.span))}` : [])),
      ...constraints.map(({ span }) => `constraint ${oneLine(qualifiedText(span))}`),
      ...cuts.map(({ span }) => `${oneLine(qualifiedText(span))} has a value left`),
    ]),
  ];
}
