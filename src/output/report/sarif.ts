/**
 * Formats failed and undecided checks as SARIF 2.1.0 (OASIS, 2020), which code hosts display next to the offending
 * lines. Passing checks and accepted warnings are not results, because hosts show every result as an alert, and GitHub
 * does so even with `suppressions`. Errors without a location become tool execution notifications, because some hosts
 * reject a result that has no location.
 */

import { commandLinePath, positionAt } from "../../base/source/index.ts";
import { type Checked, type CheckRule, describeRule, fileOf, type Location } from "./checks/checked.ts";
import {
  type Conclusion,
  type FailedCheck,
  isOmitted,
  isProblem,
  ruleOfProblem as ruleOf,
} from "./checks/conclusion.ts";
import { distinctNames } from "./checks/distinct-names.ts";
import { type ExitCode, exitCodes } from "./checks/exit-codes.ts";
import { checkOfWarning, openWarnings } from "./checks/warnings.ts";
import { jsonText } from "./text/escape.ts";

/** Metadata about the run. */
interface SarifRun {
  readonly version: string;
  /**
   * One word for what was checked. Hosts treat two files of the same category as the same analysis, and keep only the
   * later one.
   */
  readonly category: string;
  /** The path by which the report names a file. */
  pathOf(file: string): string;
}

/** The exit codes of runs that ended without a verdict. */
const withoutVerdict: readonly ExitCode[] = [
  exitCodes.internal,
  exitCodes.interrupted,
  exitCodes.input,
  exitCodes.usage,
];

export function sarifText({ checks, exit, warnings: all = [], failing = [] }: Conclusion, run: SarifRun): string {
  // A warning that fails the run is among the checks.
  const warnings = new Set<Checked>(
    openWarnings(all).flatMap((one) => (failing.includes(one) ? [] : checkOfWarning(one))),
  );
  const problems = [...checks, ...warnings].filter(isProblem);
  const levelOf = (check: Checked) => (check.verdict === "undecided" || warnings.has(check) ? "warning" : "error");
  const located = problems.filter(hasLocation);
  const names = distinctNames(problems);
  const ids = [...new Set(problems.map(ruleOf))].sort();
  const omitted = checks.flatMap((check) => (isOmitted(check) ? `${check.suite}: ${check.name}: ${check.reason}` : []));
  // GitHub discards the alerts of an unsuccessful run, so an error at a line of the input counts as a result.
  const hasInputAlert = exit === exitCodes.input && located.some((check) => check.verdict === "error" && check.place);
  const document = {
    $schema: "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json",
    version: "2.1.0",
    runs: [
      {
        tool: { driver: { name: "lockstep", version: run.version, rules: ids.map(descriptor) } },
        automationDetails: { id: `lockstep-${run.category}/` },
        ...(omitted.length > 0 && { properties: { notChecked: omitted } }),
        columnKind: "utf16CodeUnits",
        invocations: [
          {
            executionSuccessful: hasInputAlert || !withoutVerdict.includes(exit),
            exitCode: exit,
            toolExecutionNotifications: problems
              .filter((check) => !hasLocation(check))
              .map((check) => ({
                level: levelOf(check),
                message: { text: textOf(check) },
                associatedRule: { id: ruleOf(check), index: ids.indexOf(ruleOf(check)) },
              })),
          },
        ],
        results: located.map((check) => ({
          ruleId: ruleOf(check),
          ruleIndex: ids.indexOf(ruleOf(check)),
          level: levelOf(check),
          message: { text: textOf(check) },
          locations: [
            {
              physicalLocation: physical(check, run),
              logicalLocations: [{ fullyQualifiedName: `${check.suite}: ${check.name}` }],
            },
          ],
          // Identifies the same finding in later runs, even if lines have moved.
          partialFingerprints: {
            "checkName/v1": `${ruleOf(check)} ${run.pathOf(check.file)} ${check.suite} ${names.get(check)}`,
          },
        })),
      },
    ],
  };
  return `${jsonText(document, 2)}\n`;
}

const hasLocation = ({ file }: Checked): boolean => file !== "" && file !== commandLinePath;

/** GitHub requires all three texts, and shows `help` beside each alert. */
function descriptor(id: CheckRule): object {
  const { title, explanation } = describeRule(id);
  const [firstParagraph = title] = explanation.split("\n\n");
  return {
    id,
    shortDescription: { text: plainMessage(title) },
    fullDescription: { text: plainMessage(firstParagraph.slice(0, maxDescription)) },
    help: { text: plainMessage(explanation) },
    defaultConfiguration: { level: id === "inconclusive" ? "warning" : "error" },
  };
}

/** Below GitHub's limit of 1,024 characters, with room for doubled braces. */
const maxDescription = 900;

/** In a SARIF message, `{0}` is a placeholder (§3.11.5) and `[text](target)` is a link (§3.11.6). */
const plainMessage = (text: string): string => text.replace(/[{}]/g, "$&$&").replaceAll("](", "] (");

function textOf({ suite, reason, details }: FailedCheck): string {
  const head = suite === "input" ? reason : `${suite}: ${reason}`;
  return plainMessage(details === undefined ? head : `${head}\n\n${details()}`);
}

/** GitHub requires a region, so an item about a whole file points at its first line. */
function physical({ file, place = { file, line: 1 } }: Pick<Checked, "file" | "place">, run: SarifRun): object {
  return { artifactLocation: { uri: uriOf(run.pathOf(fileOf(place))) }, region: regionOf(place) };
}

function regionOf(place: Location): object {
  if (!("source" in place)) {
    const { line: startLine, column: startColumn, endLine, endColumn } = place;
    return { startLine, startColumn, endLine, endColumn };
  }
  const start = positionAt(place.source, place.start);
  const end = positionAt(place.source, Math.max(place.start, place.end));
  return { startLine: start.line, startColumn: start.column, endLine: end.line, endColumn: end.column };
}

/** A path as a URI reference: a relative one stays relative. */
function uriOf(path: string): string {
  const parts = path.replaceAll("\\", "/").split("/").map(encodeURIComponent);
  const joined = parts.join("/").replace(/^\.\//, "");
  return /^[A-Za-z]%3A\//.test(joined)
    ? `file:///${joined.replace("%3A", ":")}`
    : joined.startsWith("/")
      ? `file://${joined}`
      : joined;
}
