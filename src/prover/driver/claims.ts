/** Decides which claims a proof is asked for, and which of the model's properties it leaves out. */
import { closest, type Diagnostic, type Phase, type Span } from "../../base/source/index.ts";
import { conditionsOf } from "../../checker/counterexample/index.ts";
import {
  isAboutAllBehaviours,
  type Model,
  noModelError,
  type ProofConfiguration,
  propertyUsesHistory,
} from "../../language/ir/index.ts";
import { type ClaimResult, provableClaimsOf } from "../induction/index.ts";

export type Claim = Pick<ClaimResult, "name" | "kind" | "span">;

/** Something that `check` decides, and that a proof does not claim. */
export interface Omission {
  readonly name: string;
  readonly span?: Span;
  /** Set if no proof can claim it: what it is, such as "a possibility property". */
  readonly unprovable?: string;
}

export interface Claims {
  /** The safety claims of the model, and the claims of progress that are requested. */
  readonly provable: readonly Claim[];
  readonly requested: readonly Claim[];
  /** The names of the claims, other than lemmas, that a proof may assume if it also proves them. */
  readonly available: readonly string[];
  readonly uses: ReadonlyMap<string, readonly string[]>;
  readonly notRequested: readonly Omission[];
  /** What was requested, but cannot be proved by induction. */
  readonly refused: readonly Omission[];
  /** Whether nothing names a claim, and the model has no property, lemma or loop invariant to prove. */
  readonly isEmpty: boolean;
  /** Whether nothing names a claim, and the lemmas and loop invariants are claimed without what they serve. */
  readonly hasOnlyLemmas: boolean;
}

/** Whether a claim exists only for the sake of others. */
export const isAuxiliary = ({ kind }: Claim): boolean => kind.endsWith("lemma") || kind === "loop invariant";

/** What no proof claims by default. */
const omissionsIn = ({ properties, behaviours }: Model, provable: readonly Claim[]): readonly Omission[] => [
  ...properties.flatMap(({ name, kind, span }) =>
    kind === "reachable" ? [{ name, span, unprovable: "a `reachable` property" }] : [],
  ),
  ...behaviours.properties.map((one) => ({
    name: one.name,
    span: one.span,
    unprovable: isAboutAllBehaviours(one) ? undefined : "a possibility property",
  })),
  ...properties.flatMap((property) =>
    property.kind === "refinement" && conditionsOf(property).length > 0
      ? [{ name: `the fairness of ${property.name}`, span: property.span, unprovable: "the fairness of a refinement" }]
      : [],
  ),
  provable.some(({ name, kind }) => name === "deadlock" && kind !== "no deadlock")
    ? { name: "deadlock", unprovable: "the absence of deadlocks while another claim has that name" }
    : { name: "deadlock" },
  ...(behaviours.timelock ? [{ name: "timelock", unprovable: "the absence of timelocks" }] : []),
];

/** The model errors that only a search for other properties than `claims` can meet, since it runs a history's monitor. */
function monitorErrorsIn(model: Model, claims: readonly Claim[]): readonly Omission[] {
  const properties = [...model.properties, ...model.behaviours.properties];
  return model.histories.flatMap((history) => {
    const users = properties.filter((one) => propertyUsesHistory(one, history, model)).map(({ name }) => name);
    if (users.length === 0 || claims.some(({ name }) => users.includes(name))) return [];
    const unprovable = "the absence of errors in the arguments, responses and object of a history";
    return [{ name: `model errors in the history ${history.name}`, span: history.span, unprovable }];
  });
}

/** `proves` is the list of a `proof` declaration, and `checks` that of a `check`. */
export function claimsOf(
  model: Model,
  { proves, checks }: { readonly proves?: ProofConfiguration["claims"]; readonly checks?: readonly string[] },
  only: readonly string[],
): Phase<Claims> {
  const provable = provableClaimsOf(model);
  const omissions = omissionsIn(model, provable).filter(
    ({ name, unprovable }) => unprovable || !provable.some((one) => one.name === name),
  );
  const names = [...provable, ...omissions].map(({ name }) => name).filter((name) => !name.includes(" "));
  const unknown = only.filter((wanted) => !names.includes(wanted));
  if (unknown.length > 0) return { diagnostics: unknown.map((name) => unknownClaim(name, names, model)) };
  const among = <Item extends { readonly name: string }>(items: readonly Item[], wanted: readonly string[]) =>
    items.filter(({ name }) => !name.includes(" ") && wanted.includes(name));
  const listed = proves?.map(({ name }) => name) ?? (checks && [...checks, noModelError]);
  const configured = provable.filter((claim) => !listed || isAuxiliary(claim) || listed.includes(claim.name));
  const requested = only.length > 0 ? among(provable, only) : configured;
  const refused = among(omissions, only.length > 0 ? only : proves ? listed! : []);
  const fullNames = (wanted: readonly string[]) =>
    wanted.flatMap((one) => among(provable, [one]).map(({ name }) => name));
  const uses = (proves ?? []).flatMap(({ name, uses }) =>
    uses ? fullNames([name]).map((full) => [full, fullNames(uses)] as const) : [],
  );
  const claimsNoError = requested.some(({ kind }) => kind === "no model error");
  // Lemmas serve the proof of a temporal property, or of what `checks` lists, so they do not make up for leaving that out.
  const hasTemporal = model.behaviours.properties.some(isAboutAllBehaviours);
  const isGoal = (claim: Claim): boolean =>
    isAuxiliary(claim) ? (checks ? checks.includes(claim.name) : !hasTemporal) : claim.kind !== "no model error";
  const lacksGoal = only.length === 0 && !proves && !requested.some(isGoal);
  const value = {
    provable,
    requested,
    available: provable
      .filter((claim) => !isAuxiliary(claim) && (configured.includes(claim) || requested.includes(claim)))
      .map(({ name }) => name),
    uses: new Map(uses),
    notRequested: [
      ...provable.filter((claim) => !isAuxiliary(claim) && !requested.includes(claim)),
      ...omissions.filter((item) => !refused.includes(item)),
      ...(claimsNoError ? monitorErrorsIn(model, [...configured, ...requested]) : []),
    ],
    refused,
    isEmpty: lacksGoal && !requested.some(isAuxiliary),
    hasOnlyLemmas: lacksGoal && requested.some(isAuxiliary),
  };
  return { value, diagnostics: [] };
}

export function onlyLemmasWarning({ requested, notRequested }: Claims): Diagnostic {
  const lemma = requested.find(isAuxiliary)!;
  const goal = notRequested.find(({ unprovable }) => !unprovable);
  return {
    rule: "only-lemmas",
    span: goal?.span ?? lemma.span,
    message: `the proof claims only lemmas or loop invariants${goal ? `, and passes even if \`${goal.name}\` fails` : ""}`,
    gist: "it claims only lemmas",
    hint: "name what you want to prove after `proves`, or with `--only`; that may be a lemma",
  };
}

function unknownClaim(name: string, names: readonly string[], model: Model): Diagnostic {
  const near = closest(name, names);
  return {
    rule: "unknown-property",
    message: `${model.name} has no property or lemma \`${name}\``,
    expected: [
      ...new Set(
        [...provableClaimsOf(model), ...omissionsIn(model, []).filter((one) => !one.unprovable)].map((one) => one.name),
      ),
    ].join(", "),
    hint: near && `did you mean \`${near}\`?`,
  };
}
