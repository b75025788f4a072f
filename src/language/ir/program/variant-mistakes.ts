/** What can be wrong with the edits of a variant: each is told with the way out. */
import { before, closest, didYouMean, replace, type Span } from "../../../base/source/index.ts";
import type { Edit, Name, Unit } from "../../syntax/tree.ts";
import type { Reporter } from "./reporter.ts";
import { kindOf, type ModelPart, nameSpan, type Passage, partName, partsIn, targetName } from "./variant-parts.ts";

/** A part of the base, and the number of its passage. */
export interface Found {
  readonly at: number;
  readonly part: ModelPart;
}

export class VariantMistakes {
  constructor(
    private readonly reporter: Reporter,
    /** Names that stand in what the parser left out: nothing is said about them. */
    private readonly unread: ReadonlySet<string>,
  ) {}

  /** A variant can't be `from` itself. */
  circle(base: Name, chain: readonly string[]): void {
    const found = [...chain.slice(Math.max(0, chain.indexOf(base.text))), base.text].join(" from ");
    this.reporter.report("variant", base.span, `\`${base.text}\` is a variant of itself`, { found });
  }

  unknownBase({ text, span }: Name, models: ReadonlyMap<string, Unit>, theories: ReadonlyMap<string, Unit>): void {
    const isTheory = theories.has(text);
    const message = isTheory
      ? `\`${text}\` is a theory, and only models have variants`
      : `there is no model \`${text}\``;
    const hint = isTheory ? `a model says \`satisfies ${text}\`` : '`use "that.spec"` brings in the models of a file';
    this.missing(text, span, message, models.keys(), hint);
  }

  /** What `edit` is about: all parts of its name, of its own kind if there are such. */
  find(edit: Edit<ModelPart>, passages: readonly Passage[], owner: string): readonly Found[] {
    const name = edit.kind === "replace" ? partName(edit.by) : targetName(edit.target);
    const kind = edit.kind === "replace" ? kindOf(edit.by) : undefined;
    const span = nameSpan(edit.kind === "replace" ? edit.by : edit.target, edit.span);
    if (kind === "check" || kind === "run") {
      const hint = `write it without \`replace\`: those of ${owner} are not inherited`;
      this.reporter.report("variant", span, `there is no ${kind} to replace`, { hint });
      return [];
    }
    if (name === undefined) {
      const hint = "leave out `replace`: it is added to those of the base";
      this.reporter.report("variant", span, `\`${kind}\` has no name by which it could be replaced`, { hint });
      return [];
    }
    const found = findNamed(passages, name, kind);
    const kinds = [...new Set(found.map(({ part }) => kindOf(part)))];
    if (found.length === 0) {
      const names = partsIn(passages).flatMap((part) => partName(part) ?? []);
      this.missing(name, span, `${owner} has no \`${name}\` to ${edit.kind}`, names, elsewhere(name, passages));
    }
    if (kinds.length < 2) return found;
    const hint = "give them different names there";
    this.reporter.report("variant", span, `${owner} has several \`${name}\`: ${kinds.join(", ")}`, { hint });
    return [];
  }

  /** There is no process or task of this name to open again. */
  closed(word: "process" | "task", { text, span }: Name, passages: readonly Passage[], owner: string): void {
    const names = partsIn(passages).flatMap((part) => (kindOf(part) === word ? (partName(part) ?? []) : []));
    const hint = `a new one is written as always${word === "process" ? ": `process Name as n[1..3] { … }`" : ""}`;
    this.missing(text, span, `${owner} has no ${word} \`${text}\` to open again`, names, hint);
  }

  twice(edit: Edit<ModelPart>, first: Edit<ModelPart>): void {
    const name = edit.kind === "replace" ? partName(edit.by) : targetName(edit.target);
    const related = [{ span: first.span, message: "first here" }];
    this.reporter.report("variant", edit.span, `\`${name}\` is changed twice`, { related });
  }

  /** Something new is called like something that is there. */
  taken(part: ModelPart, known: ModelPart, owner: string): void {
    const name = partName(part);
    const isProcess = kindOf(part) === "process" && kindOf(known) === "process";
    const hint = isProcess
      ? `\`process ${name} { … }\`, without \`as\`, opens it again; \`replace\` puts another one in its place`
      : "write `replace` to change it";
    const fix = isProcess ? undefined : replace(before(part.span), "replace ");
    const related = [{ span: nameSpan(known, known.span), message: "here" }];
    this.reporter.report("variant", nameSpan(part, part.span), `${owner} has \`${name}\` already`, {
      hint,
      fix,
      related,
    });
  }

  private missing(name: string, span: Span, message: string, names: Iterable<string>, otherwise?: string): void {
    if (this.unread.has(name.slice(name.lastIndexOf(" ") + 1))) return;
    const near = closest(name, names);
    this.reporter.report("variant", span, message, didYouMean(near, span, name) ?? { hint: otherwise });
  }
}

/** All parts of that name; of several kinds, those of `kind` if there are such. */
export function findNamed(passages: readonly Passage[], name: string, kind: string | undefined): readonly Found[] {
  const all = passages.flatMap(({ now }, at) => now.flatMap((part) => (partName(part) === name ? [{ at, part }] : [])));
  const alike = all.filter(({ part }) => kindOf(part) === kind);
  return alike.length > 0 ? alike : all;
}

/** Names in a process are changed there. */
function elsewhere(name: string, passages: readonly Passage[]): string | undefined {
  for (const part of partsIn(passages)) {
    if (!("kind" in part) || part.kind !== "process" || !part.body.some((inner) => partName(inner) === name)) continue;
    return `it is in ${part.name.text}: write \`process ${part.name.text} { … }\` around the change`;
  }
  return undefined;
}
