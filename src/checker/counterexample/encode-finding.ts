/** Turns a finding into the ITF document that a replay reads. */
import { encodeTrace, type ItfDocument, type TraceOrigin } from "./itf/document.ts";
import { type Finding, findingKind, isWitness } from "./verdict.ts";

/** Encodes the trace of a finding, and returns it with its whole origin. Undefined if the finding has no trace. */
export function encodeFinding(
  finding: Finding,
  source: Omit<TraceOrigin, "kind" | "property">,
): { readonly document: ItfDocument; readonly origin: TraceOrigin } | undefined {
  const kind = findingKind(finding);
  if (!("trace" in finding) || !finding.trace || kind === "holds" || kind === "inconclusive") return undefined;
  const property =
    finding.kind === "error" ? finding.failure.rule : finding.kind === "deadlock" ? undefined : finding.property.name;
  const origin: TraceOrigin = { ...source, kind: isWitness(finding) ? "witness" : kind, ...(property && { property }) };
  return { document: encodeTrace(finding.trace, origin, finding.kind === "error" ? finding.label : undefined), origin };
}
