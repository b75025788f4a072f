/** Says why a run that exceeds a size of its model is undecided, and which declaration would decide it. */
import { shellQuote } from "../../../base/options/index.ts";
import { namesAt, namesInText } from "../../../base/source/index.ts";
import { declaredSizeOf, type End, type Expr, type Type } from "../../../language/ir/index.ts";
import type { ModelSource } from "../witness/instance.ts";
import { namesOf } from "./dimensions.ts";
import { growProblem } from "./grow.ts";
import { growthCandidates } from "./growth-candidates.ts";
import { limitText, namesOfEnd } from "./sized-types.ts";

/** A declared type, the domain of a choice, or the source text of a limit. */
export type ExceededSize = Type | Expr | string;

function namesOfSize(limit: ExceededSize, end: End): readonly string[] {
  if (typeof limit === "string") return namesInText(limit);
  if (!("span" in limit)) return namesOfEnd(limit, end);
  return limit.kind === "domain" && declaredSizeOf(limit.of) ? namesOfEnd(limit.of, end) : namesAt(limit.span);
}

function declarationText({ usesFlags }: ModelSource, names: readonly string[]): string {
  if (!usesFlags) return `write \`grow: [${names.map((name) => JSON.stringify(name)).join(", ")}]\``;
  return `pass \`${names.map((name) => `--grow ${shellQuote(name)}`).join(" ") || '--grow ""'}\``;
}

/** Without `grow`, the text lists every parameter that a run may outgrow, so that the next run does not stop at another. */
export function exceededSizeText(source: ModelSource, limit: ExceededSize, end: End = "high"): string {
  const exceeds = `the run exceeds ${typeof limit === "string" ? limit : limitText(limit)}`;
  if (source.grow) return `${exceeds}, which \`grow\` cannot enlarge far enough; raise that limit`;
  const words = namesOfSize(limit, end);
  const sizing = source.written.parameters
    .filter(({ boundTo }) => !boundTo?.length)
    .map(({ name }) => name)
    .filter((name) => words.some((word) => namesOf(source, name).has(word)))
    .filter((name) => growProblem([name], source.written, source) === undefined);
  const names = [...new Set([...growthCandidates(source), ...sizing])];
  const ifRule = `if it is a rule of your system, ${declarationText(source, [])}`;
  if (sizing.length === 0) {
    const others = names.length > 0 ? `, with those of ${names.join(", ")} that do the same` : "";
    return `${exceeds}; if that limit only keeps the model small, make it a parameter and list it in \`grow\`${others}; ${ifRule}`;
  }
  if (names.length === 1)
    return `${exceeds}; if ${names[0]} only keeps the model small, ${declarationText(source, names)}; ${ifRule}`;
  return `${exceeds}; if the sizes only keep the model small, ${declarationText(source, names)}, without any that is a rule of your system; if all are rules, ${declarationText(source, [])}`;
}
