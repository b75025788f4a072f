/** Writes the file of a variant that adds lemmas to a model, with a `proof` and a `check` that repeat a job's settings. */
import { qualifiedText, spanText } from "../../base/source/index.ts";
import { override } from "../../checker/driver/index.ts";
import {
  configurations,
  defaultConfiguration,
  expectsFailure,
  importedParameters,
  settingName,
} from "../../language/ir/index.ts";
import { parse, print } from "../../language/syntax/index.ts";
import type { Expression, Setting } from "../../language/syntax/tree.ts";
import { isProgress } from "../induction/index.ts";
import { type Claim, isAuxiliary } from "./claims.ts";
import type { ProofJob } from "./job.ts";

export interface VariantParts {
  readonly name: string;
  readonly declarations: string;
  /** The claims of the base that the proof lists. */
  readonly claims: readonly Claim[];
  /** The names of the new lemmas. */
  readonly lemmas: readonly string[];
  readonly uses: ReadonlyMap<string, readonly string[]>;
  /** Whether to replace the declared values of arbitrary parameters with the job's. A `proof` could only fix them. */
  readonly replacesDefaults?: boolean;
  /** Whether the user is going to add lemmas. */
  readonly isPartial?: boolean;
}

type ClaimParts = Omit<VariantParts, "name" | "declarations">;

export const useOf = (path: string): string => `./${path.split(/[\\/]/).at(-1)}`;

/** Formats a variant's declarations, by default as `fmt` does. Text with a syntax error stays as it is. */
export function formatDeclarations(declarations: string, width?: number): string {
  const { value, diagnostics } = parse({ path: "", text: `model B from A\n${declarations}\n` });
  return (value && diagnostics.length === 0 ? print(value, { width }).replace(/^.*\n/, "") : declarations).trim();
}

/** The text is not formatted. It ends with the `proof` and the `check`. */
export function variantText(job: ProofJob, parts: VariantParts): string {
  return [
    `use ${JSON.stringify(useOf(job.path))}`,
    "",
    `/// A proof of ${job.model.name}${parts.isPartial ? "" : ", with lemmas that `lockstep prove` found"}.`,
    `model ${parts.name} from ${job.model.name}`,
    "",
    ...(parts.replacesDefaults ? replacedDefaults(job) : []),
    parts.declarations,
    "",
    proofDeclaration(job, parts),
    "",
    checkDeclaration(job, parts),
    "",
  ].join("\n");
}

/** Whether the proof can do without `proves`. Only then does it also claim the properties that are added later. */
export const needsNoList = (job: ProofJob, claims: readonly Claim[], uses = job.uses): boolean =>
  uses.size === 0 && claims.length === job.provable.length && !claims.some(isProgress);

export function proofDeclaration(job: ProofJob, parts: ClaimParts, name = "default"): string {
  const { claims, uses } = parts;
  const listOf = (word: string, items: readonly string[] = []) =>
    items.length > 0 ? ` ${word} ${items.join(", ")}` : "";
  const hintsOf = (claim: Claim) =>
    listOf("using", uses.get(claim.name)) + listOf("decreases", job.ranks.get(claim.name)?.map(rankText));
  const plain = claims.filter((claim) => !isAuxiliary(claim) && !hintsOf(claim)).map((claim) => claim.name);
  const clauses = [
    ...claims.filter(hintsOf).map((claim) => claim.name + hintsOf(claim)),
    ...(plain.length > 0 ? [plain.join(", ")] : []),
  ];
  const checked = checkedNames(job, parts);
  // A proof without `proves` would claim everything.
  if (clauses.length === 0 && checked.length > 0) clauses.push(checked.join(", "));
  const fixed = job.settings.filter((setting) => !isArbitrary(setting, job));
  return [
    `proof ${name} { ${fixed.map((setting) => settingText(setting)).join(", ")} }`,
    ...(needsNoList(job, claims, uses) ? [] : clauses).map((clause) => `  proves ${clause}`),
  ].join("\n");
}

function checkDeclaration(job: ProofJob, parts: ClaimParts): string {
  // A list would leave out the lemmas that the user adds.
  const checked = parts.isPartial && expectsAllToHold(job) ? [] : checkedNames(job, parts);
  const list = checked.length > 0 ? `checks ${checked.join(", ")}` : "";
  return `check default { ${checkSettings(job).join(", ")} } ${list} expect holds`;
}

function expectsAllToHold({ unit, configuration }: ProofJob): boolean {
  const all = configurations(unit);
  const check = all.find(({ span }) => span === configuration.span) ?? defaultConfiguration(all);
  return !check.checks && !expectsFailure(check);
}

const checkedNames = (job: ProofJob, { claims, lemmas }: ClaimParts): readonly string[] => [
  ...claims.filter((claim) => isCheckable(claim, job)).map((claim) => claim.name),
  ...lemmas,
];

/** `checks` cannot name the other kinds, and would also check the fairness of a refinement, which is not proved. */
const isCheckable = ({ name, kind }: Claim, { notRequested }: ProofJob): boolean =>
  kind !== "loop invariant" &&
  kind !== "no model error" &&
  !notRequested.some((one) => one.name === `the fairness of ${name}`);

/** The rank keeps its column, on which a bulleted list in it depends. */
function rankText({ span }: Expression): string {
  const lineStart = span.source.text.lastIndexOf("\n", span.start) + 1;
  return `\n${span.source.text.slice(lineStart, span.start).replace(/\S/gu, " ")}${spanText(span)}`;
}

const settingText = (setting: Setting, value = spanText(setting.value.span)): string =>
  `${settingName(setting)} = ${value}`;

function isArbitrary(setting: Setting, { model, unit }: ProofJob): boolean {
  const written = settingName(setting);
  const name = importedParameters(unit).find(({ qualifiedName }) => qualifiedName === written)?.name ?? written;
  return model.sizes!.parameters.some((one) => one.name === name && one.kind === "arbitrary");
}

/** The sizes of the base's default check, with the job's settings. A fault without a limit may occur once. */
function checkSettings(job: ProofJob): readonly string[] {
  const { unit, settings, configuration, model } = job;
  const checks = configurations(unit);
  const isCheck = checks.some(({ span }) => span === configuration.span);
  const sizes = isCheck ? [] : defaultConfiguration(checks).settings.filter((setting) => isArbitrary(setting, job));
  return override(sizes, settings).map((setting) => {
    const [kind, limit] = settingName(setting).split(".");
    const fault = model.faults.find((one) => one.kind === kind);
    const isLifted = fault && (limit === "total" || limit === "atOnce") && fault[limit] === undefined;
    return settingText(setting, isLifted ? "1" : undefined);
  });
}

const replacedDefaults = (job: ProofJob): readonly string[] =>
  job.unit.declarations.flatMap((node) => {
    if (node.kind !== "param") return [];
    const setting = job.settings.find((one) => settingName(one) === node.name.text && isArbitrary(one, job));
    const type = node.type ? `: ${qualifiedText(node.type.span)}` : "";
    return setting ? `replace param ${node.name.text}${type} = ${spanText(setting.value.span)}` : [];
  });
