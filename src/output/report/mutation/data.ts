/** The result of a mutation as plain data, for JSON, the library and the text report. */
import { positionAt, type Span } from "../../../base/source/index.ts";
import type { Mutation } from "../../../checker/mutation/index.ts";

/** The result of mutating one model. Field names match those of `check --mutate --json`. */
export interface MutationResult {
  readonly model: string;
  readonly file: string;
  /** The selected configurations that hold. An edit is noticed if one of them fails. */
  readonly configs: readonly string[];
  /** The properties that cannot be false, and the parts that are never needed. */
  readonly weakProperties: readonly (MutationFinding & {
    readonly property: string;
    readonly kind: "cannot-fail" | "conclusion" | "alternative";
  })[];
  /** The properties for which that is undecided. */
  readonly undecidedProperties: readonly string[];
  readonly edits: readonly MutationEdit[];
  /** The other configurations or larger sizes, with the verdict of the unedited model. Survivors are retried where it holds. */
  readonly retries: readonly {
    readonly config: string;
    /** A raised parameter, such as `Clients=3`. */
    readonly set?: string;
    readonly verdict: "holds" | "violated" | "undecided";
    readonly failure?: MutationFailure;
  }[];
  /** Present if the mutation ended early. */
  readonly limit?: "time" | "interrupted";
  readonly seconds: number;
  /** The part of `seconds` that the retries took. */
  readonly retrySeconds: number;
}

/** A place in a model that a mutation reports. */
export interface MutationFinding {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly message: string;
  /** The reason in the `// lockstep-ignore` comment that accepts it. */
  readonly accepted?: string;
}

/** One edit of a model's rules, and what the check makes of it. */
export interface MutationEdit extends MutationFinding {
  readonly kind: "condition" | "quorum" | "durable" | "statement" | "comparison" | "alternative" | "send" | "fairness";
  /** The edited declaration, such as `Server.on Request`. */
  readonly declaration: string;
  /** `survived`: all selected configurations pass. `invalid`: the edited model does not compile. */
  readonly verdict: "noticed" | "survived" | "undecided" | "invalid";
  /** The first failure. A survivor has one if a retry has noticed it. */
  readonly noticedBy?: MutationFailure & { readonly config: string; readonly set?: string };
  /**
   * How a survivor changes the steps. `unknown`: the first states have no new step. `same-counts`: likewise, and the
   * numbers of states and steps are the original's. Absent for fairness.
   */
  readonly effect?: "new-step" | "fewer-steps" | "unchanged" | "same-counts" | "unknown";
  /** A shortest path that ends with a new step. */
  readonly path?: {
    readonly config: string;
    /** If there are several initial states, the values that identify its own, such as `n1.active = True`. */
    readonly initial?: readonly string[];
    readonly steps: readonly string[];
  };
  /** The limit that left it or its retry undecided, such as `states`, `time`, or the model's own `capacity`. */
  readonly limit?: string;
}

/** What makes a check fail. */
export interface MutationFailure {
  readonly kind: "property" | "scenario" | "assertion" | "deadlock" | "error";
  /** The name of the property or scenario. */
  readonly name?: string;
  /** The message of an error that is only an exceeded capacity, such as a full network. */
  readonly capacity?: string;
  /** The place and the message of any other model error. */
  readonly error?: MutationFinding;
}

const placeOf = ({ source, start }: Span) => ({ file: source.path, ...positionAt(source, start) });
const setupOf = ({ config, set }: Mutation["retries"][number]["setup"]) => ({ config, ...(set && { set }) });

export const mutationData = (mutation: Mutation): MutationResult => ({
  model: mutation.job.model.name,
  file: mutation.job.path,
  configs: mutation.configs,
  weakProperties: mutation.weak.map(({ property, kind, message, span, acceptance }) => ({
    property,
    kind,
    message,
    ...placeOf(span),
    ...(acceptance && { accepted: acceptance.reason }),
  })),
  undecidedProperties: mutation.undecidedProperties,
  edits: mutation.mutants.map(({ edit, verdict, noticed, comparison, limit, acceptance }) => ({
    kind: edit.kind,
    declaration: edit.owner,
    message: `${edit.owner} ${edit.text}`,
    ...placeOf(edit.span),
    verdict,
    ...(noticed && { noticedBy: { ...noticed.objection, ...setupOf(noticed.setup) } }),
    ...(comparison && { effect: comparison.effect }),
    ...(comparison?.effect === "new-step" && { path: { config: comparison.config, ...comparison.path } }),
    ...(limit && { limit }),
    ...(acceptance && { accepted: acceptance.reason }),
  })),
  retries: mutation.retries.map(({ setup, outcome }) => ({
    ...setupOf(setup),
    ...(outcome.kind === "fails"
      ? { verdict: "violated" as const, failure: outcome.objection }
      : { verdict: outcome.kind === "passes" ? ("holds" as const) : ("undecided" as const) }),
  })),
  ...(mutation.limit && { limit: mutation.limit }),
  seconds: mutation.seconds,
  retrySeconds: mutation.retrySeconds,
});
