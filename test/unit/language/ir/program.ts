/** Test helpers that compile model text in memory and return its diagnostics or its typed model. */

import { type Diagnostic, positionAt } from "../../../../src/base/source/index.ts";
import { configurations, link, lower, type Model } from "../../../../src/language/ir/index.ts";
import { parse, type Setting } from "../../../../src/language/syntax/index.ts";
import { verified } from "../../../fuzz/lowering/verifier.ts";

export interface LineDiagnostic extends Pick<Diagnostic, "rule" | "message" | "expected" | "found" | "hint"> {
  readonly line: number;
}

const withLine = (diagnostic: Diagnostic): LineDiagnostic => ({
  ...diagnostic,
  line: diagnostic.span ? positionAt(diagnostic.span.source, diagnostic.span.start).line : 0,
});

function lowerAll(
  text: string,
  settings?: readonly Setting[],
): { readonly models: Model[]; readonly told: LineDiagnostic[] } {
  const parsed = parse({ path: "test.spec", text });
  if (!parsed.value || parsed.diagnostics.length > 0) return { models: [], told: parsed.diagnostics.map(withLine) };
  const file = parsed.value;
  const linked = link("test.spec", {
    resolve: (use) => use,
    load: (path) => (path === "test.spec" ? { file, failed: false } : undefined),
  });
  const diagnostics = linked.diagnostics.map(withLine);
  const models: Model[] = [];
  const program = linked.value;
  for (const unit of program?.units ?? []) {
    if (!program) break;
    const phase = lower(program, unit, settings ?? configurations(unit)[0]?.settings ?? []);
    diagnostics.push(...phase.diagnostics.map(withLine));
    if (phase.value) models.push(verified(phase.value));
  }
  return { models, told: diagnostics };
}

/** All diagnostics for `text`. */
export const diagnose = (text: string): LineDiagnostic[] => lowerAll(text).told;

/** The last model in `text`. Throws if there are any diagnostics. */
export function modelOf(text: string): Model {
  const { models, told: diagnostics } = lowerAll(text);
  const model = models.at(-1);
  if (!model || diagnostics.length > 0)
    throw new Error(
      `invalid model: ${JSON.stringify(diagnostics, (key, value) => (key === "span" ? undefined : value), 2)}`,
    );
  return model;
}
