/**
 * Runs the check that a proof includes, up to a fixed number of states. An induction shows neither that the claims say
 * anything, nor that the rest of the model is right: an invariant about leaders is inductive if no node ever leads.
 */
import { type Diagnostic, diagnosticKey, type Phase, spanText } from "../../base/source/index.ts";
import {
  type CheckerSupervisor,
  checkJobBriefly,
  checksProperty,
  defaultRequest,
  isJob,
  type Job,
  type JobRequest,
  type JobResult,
  limitOf,
  selectModel,
  unsupportedFeaturesOfJobs,
  withUnusedPartsAsNotes,
  withUnusedPartsSettled,
} from "../../checker/driver/index.ts";
import {
  type Configuration,
  configurations,
  defaultConfiguration,
  expectsFailure,
  settingName,
} from "../../language/ir/index.ts";
import type { Setting } from "../../language/syntax/tree.ts";
import { type Claim, isAuxiliary } from "./claims.ts";
import type { ProofJob } from "./job.ts";
import { interpreterCost, maxMemory, quickSearch, type Search, searchOf } from "./searches.ts";

export interface DefaultCheck {
  /** The name of the `check` declaration. */
  readonly config: string;
  /** Absent if it has not run. */
  readonly result?: JobResult;
  /** Why it has not run, if that is no failure. */
  readonly omitted?: string;
  /** The limit that ended it before it had a result. */
  readonly limit?: "time" | "memory" | "interrupted";
  /** Set if it has also done the work of the proof's first search. */
  readonly search?: Search;
  /** The proof's warnings, with those that the check has added or withdrawn. */
  readonly warnings: readonly Diagnostic[];
}

/** Ends the search of a model whose states each have very many steps. */
const maxTransitions = 200 * quickSearch.states;

/** Has no value if the proof cannot pass anyway, or if the check has an error. */
export async function runDefaultCheck(proof: ProofJob, parent: CheckerSupervisor): Promise<Phase<DefaultCheck>> {
  if (proof.actions || proof.isEmpty || proof.refused.length > 0) return { diagnostics: [] };
  const { unit, origin, warnings } = proof;
  const { options, program } = origin;
  const configuration = configurationOf(proof);
  const config = configuration.name;
  const claims = [...new Set([...proof.requested, ...proof.provable.filter(isAuxiliary)])];
  // The file need not expect a claim to hold with the settings of a check that does not list it.
  const named = claims
    .filter(({ kind }) => kind !== "no model error" && kind !== "loop invariant")
    .map(({ name }) => name)
    .filter((name) => !configuration.checks || configuration.checks.includes(name));
  const only = options.only.length > 0 ? named : [];
  const settings = options.settings.filter((one) => !liftsFaultLimit(one));
  const without = (cause: Pick<DefaultCheck, "omitted" | "limit">): Phase<DefaultCheck> => {
    const own = options.only.length + settings.length > 0 ? withUnusedPartsAsNotes(warnings, proof) : warnings;
    return { value: { config, warnings: own, ...cause }, diagnostics: [] };
  };
  if (expectsFailure(configuration)) return without({ omitted: "it expects a violation" });
  if (options.only.length > 0 && only.length === 0) return without({ omitted: "it has none of the selected claims" });

  // Under a time limit, half of the time must remain for the induction.
  const watch = parent.child({ maxTime: parent.secondsLeft && parent.secondsLeft / 2 });
  try {
    await watch.pauseOrThrow();
    const select = (largeSets: boolean) =>
      watch.cancellable(() =>
        selectModel(proof.path, program, unit, config, { all: false, only, settings, largeSets }),
      );
    const packed = select(false).value?.find(isJob);
    const { value: jobs, diagnostics } = packed ? { value: [packed], diagnostics: [] } : select(true);
    const job = jobs?.find(isJob);
    if (!job) return settings.length > 0 ? without({ omitted: diagnostics[0]!.message }) : { diagnostics };
    const isCompiled = packed !== undefined && unsupportedFeaturesOfJobs([job]).length === 0;
    const limits = { maxStates: quickSearch.states, maxMemory, workers: 1 };
    const request: JobRequest = {
      ...defaultRequest,
      ...limits,
      ...(!isCompiled && { maxStates: limits.maxStates / interpreterCost, engine: "interpreter" }),
      maxTransitions,
      // A proof does not rest on a search that finds nothing, so that needs no audit.
      audit: "off",
    };
    const result = await withUnusedPartsSettled(await checkJobBriefly(job, request, watch), request, watch);
    const known = new Set(job.warnings.map(diagnosticKey));
    const { findings, limit } = result.verdict;
    const isFirstSearch = findings.length === 0 && (!limit || limit === "states") && covers(job, proof, claims);
    const value = {
      config,
      result,
      search: isFirstSearch ? searchOf(result, new Map(), false) : undefined,
      warnings: [...warnings.filter((one) => !known.has(diagnosticKey(one))), ...result.warnings],
    };
    return { value, diagnostics: [] };
  } catch (error) {
    const limit = limitOf(error);
    if (limit === undefined) throw error;
    return without({ limit });
  } finally {
    watch.clear();
  }
}

/** The check that the user has named, or the `default` one, or else the first that expects no failure. */
function configurationOf({ unit, configuration, origin }: ProofJob): Configuration {
  const all = configurations(unit);
  const named = origin.options.config === undefined ? undefined : all.find(({ span }) => span === configuration.span);
  const standard = defaultConfiguration(all);
  if (named || standard.name === "default") return named ?? standard;
  return all.find((one) => !one.family && !expectsFailure(one)) ?? standard;
}

/** `--fault crash.total=any` is for the induction. In a check, crashes that never end would stop all progress. */
const liftsFaultLimit = (setting: Setting): boolean =>
  /\.(?:total|atOnce)$/.test(settingName(setting)) && spanText(setting.value.span) === "any";

/** Whether the check has the settings of the proof's default size, and evaluates all these claims. */
function covers(job: Job, proof: ProofJob, claims: readonly Claim[]): boolean {
  const textOf = (settings: readonly Setting[]) =>
    String(settings.map((one) => `${settingName(one)}=${spanText(one.value.span)}`).sort());
  const properties = [...job.model.properties, ...job.model.behaviours.properties];
  const isEvaluated = ({ name, kind }: Claim): boolean =>
    kind === "no deadlock"
      ? checksProperty("deadlock", job)
      : kind === "no model error" || kind === "loop invariant" || properties.some((one) => one.name === name);
  return textOf(job.settings) === textOf(proof.settings) && claims.every(isEvaluated);
}
