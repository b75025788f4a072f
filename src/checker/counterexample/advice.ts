/** Hints for counterexamples whose cause is more likely the way the model is written than the design. */
import { spanKey, spanText } from "../../base/source/index.ts";
import { allCodeIn, isExpr, type Model, mentions, variesWithState } from "../../language/ir/index.ts";
import type { Failure, Machine } from "../interpreter/index.ts";
import { lastState, type Trace } from "./behaviours/trace.ts";
import { oneLine } from "./text/expressions.ts";

/** For a run that has duplicated a message, and ends with a send that a full network blocks. */
export function blockingDuplicatesAdvice(trace: Trace, machine: Machine): string | undefined {
  if (!trace.steps.some(({ label }) => label.action.kind === "duplication")) return undefined;
  const { stopped = [] } = machine.expand(lastState(trace), undefined, { explainsCuts: true });
  return stopped.some(({ full }) => full?.overflow === "block" && full.maxDuplicates > 0)
    ? "the messages that a duplicate causes need room too; unless the real sender waits for room, remove `overflow block`"
    : undefined;
}

/** For a missing value in a formula such as `□ ∀ i ∈ 1..len(log): ◇ log[i] ∈ published`, which reads `log[i]` in other states. */
export function movingDomainAdvice({ rule, span }: Failure, { behaviours }: Model): string | undefined {
  if (rule !== "missing") return undefined;
  for (const quantifier of allCodeIn(behaviours.properties.map(({ written }) => written?.()))) {
    if (quantifier.kind !== "quantifier") continue;
    const temporal = allCodeIn(quantifier.body).filter(({ kind }) => kind === "temporal");
    const failing = allCodeIn(temporal)
      .filter(isExpr)
      .find((one) => spanKey(one.span) === spanKey(span));
    const binder =
      failing &&
      quantifier.binders.find(({ local, domain }) => variesWithState(domain) && mentions(failing, new Set([local.id])));
    if (!binder) continue;
    const [name, text, domain] = [binder.local.name, oneLine(spanText(span)), oneLine(spanText(binder.domain.span))];
    return `\`${text}\` is also read in states where \`${name}\` is not in \`${domain}\`; to keep its value, put \`forall value in {${text}}:\` before the temporal operator, and use \`value\` after it`;
  }
  return undefined;
}
