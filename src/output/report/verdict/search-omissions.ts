/** What the check of one configuration leaves out: the model's own omissions, and those of its search. */

import type { WrittenPart } from "../../../base/support/index.ts";
import type { RunResult, Verdict } from "../../../checker/counterexample/index.ts";
import {
  checksProperty,
  type Family,
  type GrowthTrial,
  type Job,
  type JobResult,
  type Simulation,
} from "../../../checker/driver/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import { accountOmissions, isLeftOutPart, untakenOmissions } from "../checks/account.ts";
import { type Checked, type Omission, omissions } from "../checks/checked.ts";
import { plural } from "../text/numbers.ts";
import { raisedText } from "./growth-checks.ts";
import { exclusionReasons, modelOmissions } from "./model-omissions.ts";
import type { Untested } from "./pass-scope.ts";

export function omissionsOfJob(job: Job): readonly Checked[] {
  const suite = { suite: job.name, file: job.path };
  const { excluded } = job.model;
  return [
    ...omissions(suite, [excluded && !checksProperty("deadlock", job) && ["deadlock", exclusionReasons[excluded.by]]]),
    ...modelOmissions(job.model, suite),
  ];
}

/** What a scenario that runs without a search leaves out, unless it has failed. */
export const omissionsOfScenario = (job: Job, { failure, isCut }: RunResult): readonly Checked[] =>
  failure && !isCut ? [] : omissionsOfJob(job);

export function omissionsOfResult({ job, verdict, simulation, expectation, growth }: JobResult): readonly Checked[] {
  const suite = { suite: job.name, file: job.path };
  const isViolated = verdict.findings.length > 0;
  // If the expected violation was found, there is no need to mention that the other properties were skipped.
  const excluded = isViolated && job.model.excluded?.by === "expect" ? undefined : job.model.excluded;
  const proofs = isViolated && expectation?.met !== true ? 0 : (job.proofsNotRun?.length ?? 0);
  const own = omissions(suite, auditOmissions(verdict));
  const atLargerSizes = (growth?.trials ?? []).flatMap((trial) =>
    omissions(suite, omissionsOfTrial(trial))
      .filter(({ name }) => !own.some((one) => one.name === name))
      .map((one) => ({ ...one, name: `${one.name} for ${raisedText(trial)}`, label: undefined })),
  );
  return [
    ...omissionsOfJob({ ...job, model: { ...job.model, excluded } }),
    ...own,
    ...atLargerSizes,
    ...omissions(suite, [
      ...(simulation && !isViolated ? temporalOmissions(job.model, verdict, simulation) : []),
      ...untakenOmissions(simulation && !isViolated ? untakenActions(job.model, simulation) : []),
      job.skippedRuns > 0 &&
        !verdict.fromScenario && [
          plural(job.skippedRuns, "scenario"),
          "with other settings, a scenario runs only with `--scenario`",
        ],
      // A search of a model that has a `proof` must not be mistaken for that proof.
      proofs === 1 && ["the model's proof", "it needs the command `prove`"],
      proofs > 1 && [`the model's ${proofs} proofs`, "they need the command `prove --all`"],
    ]),
  ];
}

/** The properties that hold without having been tested. */
export const untestedChecks = (job: Job, { cannotFail = [], vacuous = [] }: Untested): readonly Checked[] =>
  [...job.model.properties, ...job.model.behaviours.properties].flatMap(({ name, kind, span }): readonly Checked[] => {
    const subject = { suite: job.name, file: job.path, name: `${kind} ${name}`, label: name, place: span };
    const omitted = (reason: string, brief: string) => [{ ...subject, verdict: "not checked" as const, reason, brief }];
    if (cannotFail.includes(name)) return omitted("cannot be false at these sizes", "that cannot be false");
    return vacuous.includes(name) ? omitted("vacuous at these sizes", "vacuous") : [];
  });

/** The unused parts that are no warning, such as those of a component or of a narrowed run. */
export function omissionsOfUnused(result: Pick<JobResult, "job" | "warnings"> & Untested): readonly Checked[] {
  const { job, warnings, vacuous = [] } = result;
  const parts = warnings
    .flatMap((one): readonly WrittenPart[] => (isLeftOutPart(one) ? [{ ...one.part!, status: "left out" }] : []))
    .filter((part) => !vacuous.some((name) => part.name === `a premise of ${name}`));
  return omissions({ suite: job.name, file: job.path }, accountOmissions(parts));
}

/** With a fixed capacity, for example, a fourth replica may keep every vote from arriving, so that nothing commits. */
const omissionsOfTrial = ({ pass, unmetClaims = [] }: GrowthTrial): readonly Omission[] =>
  pass
    ? [
        ...auditOmissions(pass.verdict),
        unmetClaims.length > 0 && [
          unmetClaims.join(", "),
          `${unmetClaims.length > 1 ? "not all" : "not"} met there, so that size may need a larger capacity or bound`,
        ],
      ]
    : [];

/** One item for the model's other configurations, if it has any. */
export function unselectedConfigurations({ name, path, otherConfigurations }: Job | Family): readonly Checked[] {
  const names = otherConfigurations.map((one) => one.name);
  const subject = `${names.length === 1 ? "configuration" : "configurations"} ${names.join(", ")}`;
  const summary = { reason: plural(names.length, "other configuration"), isNote: true } as const;
  return omissions({ suite: name, file: path }, [names.length > 0 && [subject, "not selected", { summary }]]);
}

export const untakenActions = (model: Model, { taken }: Simulation): readonly string[] =>
  model.actions.filter((_action, at) => taken[at] === 0).map(({ name }) => name);

const temporalOmissions = (
  { behaviours }: Model,
  { properties }: Verdict,
  { sampled }: Simulation,
): readonly Omission[] =>
  behaviours.properties
    .filter(({ name }) => properties.every((one) => one.name !== name || one.verdict === "unknown"))
    .map(({ name }) => [
      name,
      sampled ? "walks with sampled ranges cannot judge fairness" : "walks cannot decide temporal properties",
    ]);

const auditSubject = "the engine's work";
export const auditOff: Omission = [auditSubject, "with `--audit off`, a bug in it goes unnoticed"];

/** Says why a result was not audited, unless it is a violation that the interpreter has replayed. */
function auditOmissions({ audit, findings, properties }: Verdict): readonly Omission[] {
  if (findings.length > 0 && properties.every(({ verdict }) => verdict !== "holds")) return [];
  if (audit?.off) return [auditOff];
  const isEmpty = audit?.states === 0 || audit?.graphStates === 0;
  if (isEmpty) return [[auditSubject, "no state of the audit was within the interpreter's limits"]];
  return (audit?.skippedClaims ?? []).map((name) => [
    `${auditSubject} on ${name}`,
    "its audit exceeds the interpreter's limits",
  ]);
}
