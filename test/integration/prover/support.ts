/** Proves a model in this process, with the packaged solver and without the cache. */

import { resolve } from "node:path";
import { afterAll } from "vitest";
import { libraryEnvironment } from "../../../src/api/environment.ts";
import { files } from "../../../src/api/model-file.ts";
import { Supervisor } from "../../../src/base/support/index.ts";
import { parseSettings, settingTexts } from "../../../src/checker/driver/index.ts";
import { createLibrary, withTexts } from "../../../src/host/files.ts";
import { openSolver, type Solver } from "../../../src/host/solver/solver.ts";
import type { ProveOptions } from "../../../src/index.ts";
import { conclusionOf, createPaint, verdictText } from "../../../src/output/report/index.ts";
import {
  checksOfProof,
  type ProofSummary,
  type ProofTextOptions,
  proofEvidence,
  summarizeProof,
  summaryOf,
} from "../../../src/output/report/prover/index.ts";
import { type ProofJob, type ProverEnvironment, proveJob, selectProofs } from "../../../src/prover/index.ts";
import { type InductionEnvironment, induce } from "../../../src/prover/induction/index.ts";

type Options = Omit<ProveOptions, "z3" | "smt2"> &
  Pick<ProverEnvironment, "onQuery" | "onOnlyCapacity" | "findLemmas"> & {
    /** Replaces parts of the packaged solver. */
    readonly solver?: Partial<ProverEnvironment["solver"]>;
    readonly watch?: Supervisor;
    readonly induce?: Parameters<typeof proveJob>[3];
    /** Replaces the texts of the files with these paths. */
    readonly texts?: Readonly<Record<string, string>>;
  };

/** A model whose invariant is inductive only with the lemma `drawn`. */
export const tickets = `model Tickets
param Clients = 2
param Max = 3
state next: 1..Max + 1 = 1
process Client as c[1..Clients] {
  durable ticket: 0..Max = 0
  action draw when ticket = 0 ∧ next ≤ Max { ticket := next; next += 1 }
}
fault crash { total: 1 }
invariant Distinct: ∀ p, q ∈ Client: p ≠ q ∧ p.ticket > 0 → p.ticket ≠ q.ticket
terminal when True
`;
export const drawn = "lemma Drawn: ∀ p ∈ Client: p.ticket < next";

let shared: Solver | undefined;

/** One process for all tests of a worker, because it takes a second to start. */
export function solve(script: string): Promise<string> {
  shared ??= openSolver();
  return shared.solve(script);
}

export function openSession() {
  shared ??= openSolver();
  return shared.openSession();
}

/** Call it once in each test file that proves something. */
export const closeSolverAfterAll = (): void =>
  afterAll(() => {
    shared?.close();
    shared = undefined;
  });

/** `model` is the path of a .spec file, or a model's text, whose `use` paths are relative to the working folder. */
export function proofJob(model: string, { set = {}, only = [], action = [], ...choice }: Options = {}): ProofJob {
  const path = /^[^\n]*\.spec$/.test(model) ? model : "model.spec";
  const given = Object.entries({ ...choice.texts, ...(path !== model && { [path]: model }) });
  const library = createLibrary(withTexts(files, new Map(given.map(([file, text]) => [resolve(file), text]))));
  const texts = settingTexts(set);
  const settings = parseSettings(texts.set, texts.fault).value!;
  const { value, diagnostics } = selectProofs(path, library, { ...choice, only, action, settings });
  const errors = [...library.diagnostics, ...diagnostics];
  const job = value?.jobs.at(-1);
  if (job && errors.length === 0) return job;
  const lacking = value?.skipped.map(({ diagnostic }) => diagnostic) ?? [];
  throw new Error([...errors, ...lacking].map(({ message }) => message).join("\n"));
}

/** A search must not stand in for the induction, so here it does not end the induction early. */
const induceToTheEnd: typeof induce = (request, environment) =>
  induce(request, { ...environment, onFailure: undefined });

/**
 * Proves the last model of the file, and searches for lemmas only with `findLemmas`. Returns the summary, each claim's
 * status by name, the exit code and the text.
 */
export async function proveModel(model: string, options: Options = {}) {
  const { onQuery, onOnlyCapacity, findLemmas, signal } = options;
  const solver = { solve, openSession, cancel: () => shared?.cancel(), ...options.solver };
  const environment = {
    watch: options.watch ?? new Supervisor(libraryEnvironment(signal), options),
    solver,
    onQuery,
    onOnlyCapacity,
    findLemmas,
  };
  const result = await proveJob(proofJob(model, options), options, environment, options.induce ?? induceToTheEnd);
  const summary = summaryOf(result);
  const checks = checksOfProof(result, summary);
  return {
    ...summary,
    result,
    statuses: Object.fromEntries(summary.claims.map(({ name, status }) => [name, status])),
    exit: conclusionOf(checks).exit,
    text: proofText(result, summary, checks),
  };
}

/** Returns each claim's status after the induction alone. Without any search, a false claim is `unknown`. */
export async function induceAlone(
  { model, requested, available, uses, actions }: ProofJob,
  environment: Partial<InductionEnvironment> = {},
  effort = 1,
): Promise<Record<string, string>> {
  const names = requested.map(({ name }) => name);
  const { claims } = await induce(
    { model, claims: names, available, uses, actions: actions?.map(({ id }) => id), seed: 0, effort },
    { solve, instantiate: () => undefined, ...environment },
  );
  return Object.fromEntries(claims.map(({ name, status }) => [name, status]));
}

/** One of the two models of a text in which `«false|true»` marks where they differ. Only the false side may contain `|`. */
export const sideOf = (text: string, side: boolean): string => text.replace(/«([^»]*)\|([^»]*)»/g, side ? "$2" : "$1");

/** The verdict of a proof at 80 columns. */
export function proofText(result, summary: ProofSummary, checks, options: ProofTextOptions = {}): string {
  const style = { width: 80, paint: createPaint(false) };
  const evidence = proofEvidence(result, summary, { ...options, ...style });
  return verdictText(summarizeProof(result, summary, checks, options), evidence, style);
}
