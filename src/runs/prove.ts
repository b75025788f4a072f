/** The plan of `prove`: selects the proofs, runs each with its check, and judges and saves it. Entry points only present the result. */

import {
  type Diagnostic,
  diagnosticKey,
  EnvironmentError,
  type Phase,
  reportableDiagnostics,
} from "../base/source/index.ts";
import type { TimeLimit } from "../base/support/index.ts";
import {
  type CheckerEnvironment,
  type CheckerSupervisor,
  type NameMatches,
  parseSettings,
  type RequestedNames,
  skippedWarning,
  unknownNames,
  withUnusedPartsAsNotes,
} from "../checker/driver/index.ts";
import { createLibrary, expandPaths, type Files } from "../host/files.ts";
import type { Host } from "../host/host.ts";
import { saveOutput } from "../host/outputs.ts";
import {
  allHold,
  type Checked,
  type JudgedWarnings,
  judgedFields,
  judgeWarnings,
  type Strictness,
  undecidedByStop,
  type Warning,
  type WithCheckLists,
  type WithSummary,
} from "../output/report/index.ts";
import {
  checksOfDefaultCheck,
  checksOfProof,
  counterexampleOf,
  leavesUsesOpen,
  type ProofFile,
  type ProofSummary,
  type ProofTextOptions,
  summarizeProof,
  summaryOf,
} from "../output/report/prover/index.ts";
import {
  type DefaultCheck,
  type ProofJob,
  type ProofRequest,
  type ProofResult,
  type ProverEnvironment,
  proveJob,
  runDefaultCheck,
  selectProofs,
} from "../prover/index.ts";
import { checkOfSkipped } from "./check/index.ts";
import { notSingleError } from "./jobs.ts";
import { findLemmas, queryWriter, solverFor } from "./proofs.ts";
import { savedFields, saveProof } from "./save-proof.ts";

export interface ProveRequest extends TimeLimit, ProofRequest, Strictness, Pick<RequestedNames, "model" | "config"> {
  readonly paths: readonly string[];
  readonly set: readonly string[];
  readonly fault: readonly string[];
  readonly only: readonly string[];
  readonly action: readonly string[];
  readonly all?: boolean;
  readonly z3?: string;
  readonly smt2?: string;
  readonly save?: boolean;
  /** Whether the input must select exactly one proof, as for a library call. */
  readonly isSingle?: boolean;
}

export interface ProveEnvironment {
  /** Where the models are read. It may have a text that is not saved. */
  readonly files: Files & Pick<Host, "list">;
  /** Where proofs and queries are written. */
  readonly host: Pick<Host, "kind" | "read" | "write" | "writeAll" | "destinationOf">;
  readonly variables: NodeJS.ProcessEnv;
  readonly watch: CheckerSupervisor;
  /** The environment that shows the progress of one proof. */
  progressOf?(job: ProofJob): CheckerEnvironment;
  onSelected?(selection: ProofSelection): void;
  onErrors?(errors: readonly Diagnostic[]): void;
  onOnlyCapacity?(job: ProofJob): void;
  onProof?(proof: JudgedProof): void;
  /** The commands or calls that the verdict of a proof offers. */
  wordingOf(proof: Pick<JudgedProof, "result" | "check" | "summary" | "saving">): ProofTextOptions;
}

export interface ProofSelection {
  readonly jobs: readonly ProofJob[];
  /** The messages about requested names that some of the models lack. */
  readonly warnings: readonly Warning[];
  /** An item for each of those models. */
  readonly notRequested: readonly Checked[];
  /** The partial proofs in the folders. */
  readonly skippedFiles: readonly string[];
}

export interface JudgedProof extends JudgedWarnings {
  /** The same as `checks`, without the warnings that fail the proof. */
  readonly unjudged: readonly Checked[];
  readonly result: ProofResult;
  /** Absent after a violation of a claim, which comes first. */
  readonly check?: DefaultCheck;
  readonly summary: ProofSummary;
  /** The result as plain data. Unlike that of `summary`, its verdict is not `proved` if a warning or the check fails the proof. */
  readonly record: ProofSummary & WithSummary & WithCheckLists & { readonly file: string };
  readonly wording: ProofTextOptions;
  /** Present with `save`. */
  readonly saving?: Phase<ProofFile>;
}

export interface ProveRun extends ProofSelection {
  readonly proofs: readonly JudgedProof[];
  /** Errors in the input, a missing solver, and outputs that could not be written. */
  readonly errors: readonly Diagnostic[];
  /** The solver's version. Absent if there is nothing to prove, or no solver. */
  readonly solver?: string;
  /** The checks of the whole run, before `warnings` are judged. */
  readonly checks: readonly Checked[];
}

/** Loading has the whole time limit, and so has each proof. */
export async function runProve(request: ProveRequest, environment: ProveEnvironment): Promise<ProveRun> {
  const { files, host, variables, watch } = environment;
  const { value: selection, diagnostics } = select(request, environment);
  const { jobs } = selection;
  const errors: Diagnostic[] = [];
  const fail = (more: readonly Diagnostic[]): void => {
    errors.push(...more);
    environment.onErrors?.(more);
  };
  const opened = jobs.length > 0 ? solverFor(request.z3, files.packageFolder, variables) : undefined;
  fail([...diagnostics, ...(opened?.diagnostics ?? [])]);
  environment.onSelected?.(selection);

  const solver = opened?.value;
  const proofs: JudgedProof[] = [];
  const checks: Checked[] = [];
  let unwritten: Diagnostic | undefined;
  const saveQuery = (path: string, text: string): void => {
    unwritten ??= saveOutput("query", text, path, host);
  };
  const onQueryOf = request.smt2 === undefined ? undefined : queryWriter(request.smt2, saveQuery);
  try {
    for (const job of solver ? jobs : []) {
      // The first proof starts even after an interrupt, so that `save` writes its partial proof.
      if (watch.limit && job !== jobs[0]) {
        checks.push({
          suite: job.name,
          name: "all claims",
          file: job.path,
          ...undecidedByStop({ limit: "interrupted" }),
        });
        continue;
      }
      const prover: ProverEnvironment = {
        watch: watch.child(request, environment.progressOf?.(job)),
        solver: solver!,
        findLemmas,
        onQuery: onQueryOf?.(job),
        onOnlyCapacity: () => environment.onOnlyCapacity?.(job),
      };
      const { value: check, diagnostics: invalid } = await runDefaultCheck(job, prover.watch);
      if (invalid.length > 0) {
        fail(invalid.filter((one) => !errors.some((known) => diagnosticKey(known) === diagnosticKey(one))));
        continue;
      }
      const proof = await proveAndJudge(job, check, request, prover, environment);
      checks.push(...proof.unjudged);
      proofs.push(proof);
      environment.onProof?.(proof);
    }
  } catch (error) {
    if (!(error instanceof EnvironmentError)) throw error;
    fail([error.diagnostic]);
  } finally {
    solver?.close();
  }
  // An unfinished proof keeps its exit code, even if it cannot be saved.
  const unsaved = proofs.flatMap(({ summary, saving }) => (summary.verdict === "proved" && saving?.diagnostics) || []);
  fail([...(unwritten ? [unwritten] : []), ...unsaved]);
  return {
    ...selection,
    proofs,
    errors,
    solver: solver?.version,
    checks: [...checks, ...selection.notRequested],
    warnings: [...selection.warnings, ...proofs.flatMap(({ warnings }) => warnings)],
  };
}

async function proveAndJudge(
  job: ProofJob,
  check: DefaultCheck | undefined,
  request: ProveRequest,
  prover: ProverEnvironment,
  { host, wordingOf }: ProveEnvironment,
): Promise<JudgedProof> {
  const ofCheck = check ? checksOfDefaultCheck(check, job) : [];
  const failsCheck = ofCheck.some(({ verdict }) => verdict === "violated");
  const result = await proveJob(job, request, { ...prover, firstSearch: check?.search, failsCheck });
  const plain = summaryOf(result);
  const shown = result.violation || result.searches[0]?.emptiness ? undefined : check;
  const searched = shown?.result;
  const isComplete = ofCheck.every(({ verdict }) => verdict === "holds");
  const summary: ProofSummary = searched
    ? { ...plain, check: { config: shown.config, states: searched.verdict.statistics.states, isComplete } }
    : plain;

  const found = check?.warnings ?? job.warnings;
  const settled = check?.result && leavesUsesOpen(check.result) ? withUnusedPartsAsNotes(found, job) : found;
  const origin = { suite: job.name, file: job.path, listedIn: "configuration" } as const;
  const warnings = (result.violation ? [] : settled).map((one): Warning => ({ ...one, ...origin }));
  const unjudged = [...checksOfProof(result, plain), ...(shown ? ofCheck : [])];
  const judged = judgeWarnings(unjudged, warnings, request);
  const isProved = summary.verdict === "proved";
  const ofProof = isProved && !allHold(judged.checks) ? "not proved" : summary.verdict;
  const proof = { result, check: shown, summary, ...(request.save && { saving: saveProof(result, isProved, host) }) };
  const wording = { ...wordingOf(proof), check: searched, saves: request.save };
  const record = {
    ...{ file: job.path, ...summary, verdict: (shown && counterexampleOf(shown)?.verdict) ?? ofProof },
    ...savedFields(proof.saving?.value),
    ...judgedFields(judged),
    summary: summarizeProof(result, summary, judged.checks, wording),
  };
  return { ...judged, ...proof, unjudged, record, wording };
}

type Selected = { readonly value: ProofSelection; readonly diagnostics: readonly Diagnostic[] };

function select(request: ProveRequest, { files, watch }: ProveEnvironment): Selected {
  const nothing = (diagnostics: readonly Diagnostic[]) => ({
    value: { jobs: [], warnings: [], notRequested: [], skippedFiles: [] },
    diagnostics,
  });
  const { value: settings, diagnostics } = parseSettings(request.set, request.fault);
  if (!settings) return nothing(diagnostics);
  const expanded = expandPaths(files, request.paths);
  const errors = new Set(expanded.diagnostics);
  const library = createLibrary(files);
  const loading = watch.child(request);
  const jobs: ProofJob[] = [];
  const matches: NameMatches[] = [];
  for (const path of expanded.files) {
    const before = library.diagnostics.length;
    const selected = loading.cancellable(() => selectProofs(path, library, { ...request, settings }));
    const found = reportableDiagnostics(library.diagnostics.slice(before), selected.diagnostics);
    for (const error of found) errors.add(error);
    if (found.length > 0 || !selected.value) continue;
    jobs.push(...selected.value.jobs);
    matches.push(selected.value);
  }
  const unknown = unknownNames(matches, request, jobs.length > 0);
  if (unknown.length > 0) return nothing([...errors, ...unknown]);
  if (request.isSingle && jobs.length !== 1)
    return nothing(errors.size > 0 ? [...errors] : [notSingleError(request.paths[0]!, jobs)]);
  const skipped = matches.flatMap((one) => one.skipped);
  const value = {
    jobs,
    warnings: skipped.map(skippedWarning),
    notRequested: skipped.map((one) => ({
      ...checkOfSkipped(one, "all claims"),
      ...(!one.isPartial && { summary: { label: one.model, reason: "a requested name is missing" } }),
    })),
    skippedFiles: expanded.skipped,
  };
  return { value, diagnostics: [...errors] };
}
