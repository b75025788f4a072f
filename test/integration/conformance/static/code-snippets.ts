/** Helpers that check code snippets against a small model in which `x`, `z` and `items` are durable and `y` is not. */

import { positionAt } from "../../../../src/base/source/index.ts";
import { checkCode } from "../../../../src/conformance/static/check-code.ts";
import { type CodeNames, defaultNames } from "../../../../src/conformance/static/names.ts";
import { modelOf } from "../../../unit/language/ir/program.ts";

const spec = `model Tiny
message M from P to P
process Client as c { volatile x: 0..1 = 0  action rest { x := 0 } }
process P as p[1..2] {
  durable x: 0..1 = 0
  durable z: 0..1 = 0
  durable items: Seq<0..1, 2> = []
  volatile y: 0..1 = 0
  action act { x := 1; z := 1; y := 1 }
  on M { y := 0 }
}
`;

const model = modelOf(spec);

/** Returns the findings located in the snippet, including those about trace points, as `rule line: message`. */
export function tracePointFindings(code: string, names: Partial<CodeNames> = {}): readonly string[] {
  const source = { path: "snippet.ts", text: code };
  const { findings } = checkCode([{ source, isChecked: true }], model, { ...defaultNames, ...names });
  return findings.flatMap(({ rule, span, message }) =>
    span?.source === source ? [`${rule} ${positionAt(source, span.start).line}: ${message}`] : [],
  );
}

/** Returns the errors and the durability findings as `rule line`. Findings about trace points are omitted. */
export function durabilityFindings(code: string, names: Partial<CodeNames> = {}, library = ""): readonly string[] {
  const source = { path: "snippet.ts", text: code };
  const report = checkCode(
    [
      { source, isChecked: true },
      { source: { path: "library.ts", text: library }, isChecked: false },
    ],
    model,
    { ...defaultNames, ...names },
  );
  return [...report.errors, ...report.durability.diagnostics].map(({ rule, span }) =>
    span ? `${rule} ${positionAt(span.source, span.start).line}` : rule,
  );
}

/** Returns the sorted line numbers of the changes that the findings refer to. */
export function causes(code: string): readonly number[] {
  const source = { path: "snippet.ts", text: code };
  const { durability } = checkCode([{ source, isChecked: true }], model, defaultNames);
  const lines = durability.diagnostics.flatMap(({ related = [] }) =>
    related.flatMap(({ span, message }) => (/ changes?$/.test(message) ? [positionAt(source, span.start).line] : [])),
  );
  return [...new Set(lines)].sort((one, other) => one - other);
}

/** Returns the rules of the durability findings, and `unknown` for each write whose type decides the verdict. */
export function writeVerdicts(code: string, path = "snippet.ts", names: Partial<CodeNames> = {}): readonly string[] {
  const { errors, durability } = checkCode([{ source: { path, text: code }, isChecked: true }], model, {
    ...defaultNames,
    ...names,
  });
  return [
    ...[...errors, ...durability.diagnostics].map(({ rule }) => rule),
    ...durability.unknownWrites.map(() => "unknown"),
  ];
}

/** Returns what the analysis could not follow, as `variable: reason`. */
export function unfollowed(code: string): readonly string[] {
  const { durability } = checkCode(
    [{ source: { path: "snippet.ts", text: code }, isChecked: true }],
    model,
    defaultNames,
  );
  return durability.unfollowed.map(({ variable, reason }) => `${variable}: ${reason}`);
}
