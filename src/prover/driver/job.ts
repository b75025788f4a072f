/** Defines a job: one proof of one model, which can be extended with lemmas. */
import type { Diagnostic, Phase } from "../../base/source/index.ts";
import type { RequestedNames } from "../../checker/driver/index.ts";
import type {
  Action,
  Configuration,
  Expr,
  Library,
  Model,
  Program,
  ProofConfiguration,
} from "../../language/ir/index.ts";
import type { Expression, Setting, Unit } from "../../language/syntax/tree.ts";
import type { Claims } from "./claims.ts";

/** Values of arbitrary parameters. The others keep those of the default size. */
export type Values = ReadonlyMap<string, number>;

/** One proof of one model. */
export interface ProofJob extends Claims {
  readonly path: string;
  /** The display name: `Raft`, `Raft (crashes)`. */
  readonly name: string;
  /** The `proof` or `check` declaration. */
  readonly configuration: Pick<Configuration, "name" | "span" | "settings">;
  /** Lowered for a proof, at the default size. */
  readonly model: Model;
  /** The bounds that no size is known to lift. */
  readonly fixedBounds: readonly Expr[];
  /** Set if only the steps of these actions are tried. */
  readonly actions?: readonly Action[];
  /** The faults that the model declares, but that a budget of 0 removes. */
  readonly disabledFaults: readonly string[];
  readonly warnings: readonly Diagnostic[];
  /** The model's declarations, with those that it inherits. */
  readonly unit: Unit;
  /** The settings of the declaration and of the user. */
  readonly settings: readonly Setting[];
  /** The `decreases` lists of the declaration, by claim. */
  readonly ranks: ReadonlyMap<string, readonly Expression[]>;
  readonly origin: Origin;
  /** Set if `withLemmas` returned this job. */
  readonly variant?: Variant;
  /** The same proof of a variant that also has and claims these lemmas. Refuses whatever could narrow the proof. */
  withLemmas(lemmas: Lemmas): Phase<ProofJob>;
  /**
   * Lowers the model at one size. Undefined if that does not compile. Only the interpreter supports `largeSets`.
   * `linearizable` can be evaluated only in the properties that `searched` names.
   */
  instantiate(values: Values, largeSets: boolean, searched?: ReadonlySet<string>): Model | undefined;
  /** The options with which `check` explores the model that `instantiate` returns. */
  checkOptions(values: Values, instance: Model): { readonly config?: string; readonly settings: readonly string[] };
}

/** A linked file with one variant. */
export interface VariantFile {
  readonly text: string;
  readonly library: Library;
  readonly program: Program;
  readonly proof: ProofConfiguration;
}

/** Where a job comes from. */
export interface Origin {
  readonly library: Library;
  readonly program: Program;
  /** What the user has asked for, beyond the file. */
  readonly options: Pick<RequestedNames, "config" | "only" | "settings">;
  /** Lowers a variant with the job's own settings, and selects these claims. */
  likeJob(file: VariantFile, only: readonly string[]): Phase<ProofJob>;
  /** Lowers a variant as `prove` does without options. */
  asWritten(file: VariantFile): Phase<ProofJob>;
}

/** Additions to a model that only serve its proof. */
export interface Lemmas {
  /** The text of `lemma` declarations, and of `process` blocks with the ghosts, `after`s and defines that they need. */
  readonly declarations: string;
  /** The `using` lists for claims of the model itself, by name. Each replaces the claim's own list. */
  readonly uses: ReadonlyMap<string, readonly string[]>;
}

/** What a job has that `withLemmas` returned. */
export interface Variant {
  /** The whole file. */
  readonly text: string;
  /** The new declarations, formatted. */
  readonly declarations: string;
  /** The names of the new lemmas. */
  readonly lemmas: readonly string[];
  /** The `using` lists of the model's own claims. */
  readonly uses: Lemmas["uses"];
  /** The file to save beside the model. It claims only what is `proved`, and needs no options for the same scope. */
  textToSave(proved: readonly string[]): Phase<string>;
}
