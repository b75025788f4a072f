/** Reports invalid edits in a variant and invalid references to other models, each with a hint. */
import { closest, didYouMean, type RuleId, replace, type Span, spanBefore } from "../../../base/source/index.ts";
import type { Edit, Name, Unit } from "../../syntax/tree.ts";
import type { Reporter } from "./reporter.ts";
import {
  type DeclarationSlot,
  kindOf,
  type ModelPart,
  nameSpan,
  partName,
  partsIn,
  targetName,
} from "./variant-parts.ts";

/** A declaration of the base, and the index of its slot. */
export interface Found {
  readonly at: number;
  readonly part: ModelPart;
}

export class VariantErrors {
  readonly #reporter: Reporter;
  /** The names in text that the parser skipped, which are not reported as missing. */
  readonly #skippedNames: ReadonlySet<string>;

  constructor(reporter: Reporter, skippedNames: ReadonlySet<string>) {
    this.#reporter = reporter;
    this.#skippedNames = skippedNames;
  }

  /** Reports a cycle of `from` clauses and includes. */
  cycle({ text, span }: Name, chain: readonly string[], relation: "from" | "include"): void {
    const names = [...chain.slice(chain.indexOf(text)), text];
    if (relation === "from")
      this.#reporter.report("variant", span, `\`${text}\` is a variant of itself`, { found: names.join(" from ") });
    else this.#reporter.report("include", span, `\`${text}\` includes itself`, { found: names.join(" → ") });
  }

  unknownModel(
    { text, span }: Name,
    models: ReadonlyMap<string, Unit>,
    theories: ReadonlyMap<string, Unit>,
    relation: "from" | "include",
  ): void {
    const isTheory = theories.has(text);
    const [rule, role, instead] =
      relation === "from"
        ? (["variant", "the base of a variant", `write \`satisfies ${text}\` in the model instead`] as const)
        : (["include", "included", "remove the `include`; `use` already imports a theory's names"] as const);
    const message = isTheory ? `\`${text}\` is a theory, but only a model can be ${role}` : `unknown model \`${text}\``;
    const hint = isTheory ? instead : 'import the models of another file with `use "that.spec"`';
    this.#missing(text, span, message, models.keys(), hint, rule);
  }

  /**
   * Finds the targets of `edit`: all declarations with its name, preferring those of the same kind. Reports an error if
   * there are none.
   */
  find(edit: Edit<ModelPart>, slots: readonly DeclarationSlot[], owner: string): readonly Found[] {
    const name = edit.kind === "replace" ? partName(edit.by) : targetName(edit.target);
    const kind = edit.kind === "replace" ? kindOf(edit.by) : undefined;
    const span = nameSpan(edit.kind === "replace" ? edit.by : edit.target, edit.span);
    if (kind === "check" || kind === "proof" || kind === "run") {
      const hint = `remove \`replace\`; the ${kind === "proof" ? "proofs" : "checks and runs"} of ${owner} are not inherited`;
      this.#reporter.report("variant", span, `there is no ${kind} to replace`, { hint });
      return [];
    }
    if (name === undefined) {
      const hint = "remove `replace` to add it to the declarations of the base";
      this.#reporter.report("variant", span, `\`${kind}\` declarations have no name, so they cannot be replaced`, {
        hint,
      });
      return [];
    }
    const found = findNamed(slots, name, kind);
    const kinds = [...new Set(found.map(({ part }) => kindOf(part)))];
    if (found.length === 0) {
      const names = partsIn(slots).flatMap((part) => partName(part) ?? []);
      this.#missing(name, span, `${owner} has no \`${name}\` to ${edit.kind}`, names, insideProcessHint(name, slots));
    }
    if (kinds.length < 2) return found;
    const hint = "give them different names in the base model";
    this.#reporter.report("variant", span, `${owner} has several declarations named \`${name}\`: ${kinds.join(", ")}`, {
      hint,
    });
    return [];
  }

  /** Reports that there is no process or task with this name to reopen. */
  nothingToReopen(
    word: "process" | "task",
    { text, span }: Name,
    slots: readonly DeclarationSlot[],
    owner: string,
  ): void {
    const names = partsIn(slots).flatMap((part) => (kindOf(part) === word ? (partName(part) ?? []) : []));
    const hint = `to add a new ${word}, declare it as usual${word === "process" ? ": `process Name as n[1..3] { … }`" : ""}`;
    this.#missing(text, span, `${owner} has no ${word} \`${text}\` to reopen`, names, hint);
  }

  changedTwice(edit: Edit<ModelPart>, first: Edit<ModelPart>): void {
    const name = edit.kind === "replace" ? partName(edit.by) : targetName(edit.target);
    const related = [{ span: first.span, message: "first changed here" }];
    this.#reporter.report("variant", edit.span, `\`${name}\` is changed twice`, { related });
  }

  /** Reports a new declaration whose name the base already uses. */
  alreadyDeclared(part: ModelPart, known: ModelPart, owner: string): void {
    const name = partName(part);
    const isProcess = kindOf(part) === "process" && kindOf(known) === "process";
    const hint = isProcess
      ? `write \`process ${name} { … }\` without \`as\` to reopen it, or use \`replace\` to redefine it`
      : "write `replace` to change it";
    const fix = isProcess ? undefined : replace(spanBefore(part.span), "replace ");
    const related = [{ span: nameSpan(known, known.span), message: "declared here" }];
    this.#reporter.report("variant", nameSpan(part, part.span), `${owner} already declares \`${name}\``, {
      hint,
      fix,
      related,
    });
  }

  #missing(
    name: string,
    span: Span,
    message: string,
    names: Iterable<string>,
    otherwise?: string,
    rule: RuleId = "variant",
  ): void {
    if (this.#skippedNames.has(name.slice(name.lastIndexOf(" ") + 1))) return;
    const near = closest(name, names);
    this.#reporter.report(rule, span, message, didYouMean(near, span, name) ?? { hint: otherwise });
  }
}

/** All declarations with this name, restricted to those of `kind` if there are any. */
export function findNamed(slots: readonly DeclarationSlot[], name: string, kind: string | undefined): readonly Found[] {
  const all = slots.flatMap(({ now }, at) => now.flatMap((part) => (partName(part) === name ? [{ at, part }] : [])));
  const alike = all.filter(({ part }) => kindOf(part) === kind);
  return alike.length > 0 ? alike : all;
}

/** A hint for a name that is declared inside a process, and so must be edited there. */
function insideProcessHint(name: string, slots: readonly DeclarationSlot[]): string | undefined {
  for (const part of partsIn(slots)) {
    if (!("kind" in part) || part.kind !== "process" || !part.body.some((inner) => partName(inner) === name)) continue;
    return `it is declared in ${part.name.text}; wrap the change in \`process ${part.name.text} { … }\``;
  }
  return undefined;
}
