/**
 * The warnings, advice and notes of one run. Every command and library function adds them to a `WarningCollector`, and `judgeWarnings`
 * decides which of them fail the run. The lists of warnings in JSON, SARIF, MCP and the web UI are views of the collector.
 */
import { type Diagnostic, diagnosticKey, modelWarningRules, severityOf, spanKey } from "../../../base/source/index.ts";
import { distinct } from "../../../base/support/index.ts";
import { plural } from "../text/numbers.ts";
import { type Checked, type CheckSubject, fileOf, lineOf } from "./checked.ts";
import { exitCodes } from "./exit-codes.ts";

export interface WarningOrigin extends Partial<Pick<CheckSubject, "suite" | "file">> {
  /**
   * The result that lists it: that of a model's `configuration`, or the `report` on code or logs. Absent if it
   * concerns the run as a whole.
   */
  readonly listedIn?: "configuration" | "report";
  /** Set if this part of the run is strict by itself, as a system of `explore` can be. */
  readonly isStrict?: boolean;
}

/** `name`, `place` and `details` are those of the check that it becomes if it fails. */
export interface Warning extends Diagnostic, WarningOrigin, Partial<Pick<CheckSubject, "name" | "place" | "details">> {
  /** For a warning about code: the function, variable or rule that it is about. */
  readonly call?: string;
}

export class WarningCollector {
  readonly #byKey = new Map<string, Warning>();

  /** In the order in which they were added, including the accepted ones. */
  get all(): readonly Warning[] {
    return [...this.#byKey.values()];
  }

  /** Adds the warnings that their suite does not have yet, and returns them. */
  add(warnings: readonly Warning[], origin: WarningOrigin = {}): readonly Warning[] {
    return warnings.flatMap((given) => {
      const warning = { ...given, ...origin };
      const key = `${warning.file} ${warning.suite} ${warning.isStrict} ${diagnosticKey(warning)}`;
      if (this.#byKey.has(key)) return [];
      this.#byKey.set(key, warning);
      return warning;
    });
  }
}

export const openWarnings = (warnings: readonly Warning[]): readonly Warning[] =>
  warnings.filter(({ acceptance }) => !acceptance);

/** One that several configurations have counts once, even if their messages differ. */
export const acceptedWarnings = (warnings: readonly Warning[]): readonly Warning[] =>
  distinct(
    warnings.filter(({ acceptance }) => acceptance),
    ({ rule, span }) => `${rule} ${spanKey(span!)}`,
  );

/** Returns `2 accepted warnings: held-up (jobs.spec:40), no-choice (jobs.spec:12)`, or undefined if there are none. */
export function acceptedText(warnings: readonly Warning[]): string | undefined {
  const places = acceptedWarnings(warnings).map(({ rule, span }) => `${rule} (${fileOf(span!)}:${lineOf(span!)})`);
  return places.length === 0 ? undefined : `${plural(places.length, "accepted warning")}: ${places.join(", ")}`;
}

export interface Strictness {
  /** Whether advice fails too. */
  readonly strict?: boolean | undefined;
}

export interface JudgedWarnings {
  /** The given checks, followed by a violated one for each of `failing`. */
  readonly checks: readonly Checked[];
  readonly warnings: readonly Warning[];
  /** The warnings that fail the run. */
  readonly failing: readonly Warning[];
}

/** Decides which messages fail a run: every warning that is not accepted, and advice if the run is strict. */
export function judgeWarnings(
  checks: readonly Checked[],
  warnings: readonly Warning[],
  { strict }: Strictness,
): JudgedWarnings {
  const failing = openWarnings(warnings).filter((one) => {
    const severity = severityOf(one);
    return severity === "warning" || (severity === "advice" && (strict || one.isStrict));
  });
  return { checks: [...checks, ...failing.map(checkOfWarning)], warnings, failing };
}

const maxGists = 3;

/** Says what the warnings among `checks` leave untested: `Calm holds vacuously, and Clerk.complain never runs`. */
export function untestedText(checks: readonly Checked[]): string | undefined {
  const gists = [...new Set(checks.flatMap(({ gist }) => gist ?? []))];
  if (gists.length > maxGists) gists.push(`there are ${gists.splice(maxGists - 1).length} more warnings`);
  const last = gists.pop();
  return gists.length > 0 ? `${gists.join(", ")}, and ${last}` : last;
}

export function checkOfWarning(warning: Warning): Checked & { readonly verdict: "violated" } {
  const { rule, message, span, found, hint, isFoundList } = warning;
  const details = warning.details ?? (isFoundList ? () => [found, hint].filter(Boolean).join("\n") : undefined);
  const {
    suite = "input",
    file = span?.source.path ?? "",
    name = `${severityOf(warning)} ${message}`,
    place = span,
  } = warning;
  const ofRule = modelWarningRules[rule]?.gist;
  const ownGist = warning.gist ?? (span && ofRule ? `${ofRule} (line ${lineOf(span)})` : message);
  const gist = severityOf(warning) === "warning" ? ownGist : undefined;
  return {
    suite,
    file,
    name,
    place,
    details,
    gist,
    verdict: "violated",
    rule,
    reason: message,
    exit: exitCodes.warning,
  };
}
