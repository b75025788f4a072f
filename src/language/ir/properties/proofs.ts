/** Validates `proof` declarations, and the names after `using` and `proves`. */
import { closest, didYouMean, type Span } from "../../../base/source/index.ts";
import type { Name, ProofDeclaration, Unit } from "../../syntax/tree.ts";
import type { Declared } from "../declarations/declare.ts";
import type { Context } from "../names/context.ts";
import { noModelError } from "../program/program.ts";
import { type Adjustable, applySettings } from "../program/settings.ts";
import { isAboutAllBehaviours } from "./progress.ts";
import type { Claims } from "./properties.ts";

/** The kinds of claims, as messages name them, that each keyword accepts. */
const accepted = {
  using: ["an invariant", "a step invariant", "a lemma"],
  proves: [
    "an invariant",
    "a step invariant",
    "a lemma",
    "a refinement",
    "a temporal property",
    "`deadlock`",
    `\`${noModelError}\``,
  ],
};

const nouns = {
  invariant: "an invariant",
  "step invariant": "a step invariant",
  refinement: "a refinement",
  reachable: "a `reachable` property",
};

/** The kind of each claim, by name. */
type Kinds = ReadonlyMap<string, string>;

export function checkProofs(
  context: Context,
  unit: Unit,
  { code }: Declared,
  claims: Claims,
  adjustable: Adjustable,
): void {
  const ofLoops = code.flatMap(({ node }) => (node.kind === "loop invariant" ? [node] : []));
  const kinds: Kinds = new Map([
    [noModelError, `\`${noModelError}\``],
    ["deadlock", "`deadlock`"],
    ...ofLoops.map(({ name }) => [name.text, "a loop invariant"] as const),
    ...claims.temporal.properties.map(
      (one) => [one.name, isAboutAllBehaviours(one) ? "a temporal property" : "a possibility property"] as const,
    ),
    ...claims.properties.map(({ name, kind, isLemma }) => [name, isLemma ? "a lemma" : nouns[kind]] as const),
  ]);
  for (const { uses } of ofLoops) checkNames(context, kinds, "using", uses);
  const seen = new Set<string>();
  for (const node of unit.declarations) {
    const isForProofs = node.kind === "proof" || (node.kind === "property" && node.form === "lemma");
    if (isForProofs && unit.kind === "theory")
      context.report("property-form", node.name.span, "lemmas and proofs can be declared only in a model", {
        hint: "move it to a model that satisfies the theory",
      });
    else if (node.kind === "property" && node.uses && !isForProofs)
      context.report("property-form", node.name.span, "only a lemma can have `using`", {
        hint: `write \`proves ${node.name.text} using …\` in a \`proof\``,
      });
    else if (node.kind === "property") checkNames(context, kinds, "using", node.uses);
    else if (node.kind === "proof") {
      if (seen.has(node.name.text))
        context.report("duplicate-name", node.name.span, `the proof \`${node.name.text}\` is declared twice`);
      seen.add(node.name.text);
      applySettings(context, adjustable, node.settings);
      checkClauses(
        context,
        kinds,
        claims.properties.filter(({ span }) => isWithin(span, unit.span)),
        node,
      );
    }
  }
}

const isWithin = (part: Span, whole: Span): boolean =>
  part.source === whole.source && part.start >= whole.start && part.end <= whole.end;

/** `own` are the properties that the model does not inherit. A proof may replace the `using` of any other. */
function checkClauses(context: Context, kinds: Kinds, own: Claims["properties"], { clauses }: ProofDeclaration): void {
  const seen = new Set<string>();
  for (const { names, uses, ranks, span } of clauses) {
    checkNames(context, kinds, "proves", names);
    checkNames(context, kinds, "using", uses);
    if ((uses || ranks) && names.length > 1)
      context.report(
        "property-form",
        span,
        `a \`proves\` with \`${uses ? "using" : "decreases"}\` must name one property`,
        {
          hint: "write one `proves` for each property",
        },
      );
    else if (ranks && (kinds.get(names[0]!.text) ?? "a temporal property") !== "a temporal property")
      context.report("property-form", ranks[0]!.span, "only a temporal property can have `decreases`", {
        hint: `remove it; the proof of \`${names[0]!.text}\` needs no rank`,
      });
    for (const { text, span } of names) {
      if (seen.has(text)) context.report("duplicate-name", span, `this proof names \`${text}\` twice`);
      seen.add(text);
      const lemma = uses && own.find((property) => property.name === text && property.uses);
      if (lemma)
        context.report("property-form", span, `the lemma \`${text}\` already has its own \`using\``, {
          hint: "remove one of the two lists",
          related: [{ span: lemma.span, message: "declared here" }],
        });
    }
  }
}

function checkNames(context: Context, kinds: Kinds, word: keyof typeof accepted, names: readonly Name[] = []): void {
  const allowed = accepted[word];
  for (const { text, span } of names) {
    const kind = kinds.get(text);
    if (kind === undefined) {
      const candidates = [...kinds].flatMap(([name, its]) => (allowed.includes(its) ? [name] : []));
      context.report("unknown-name", span, `unknown property \`${text}\``, didYouMean(closest(text, candidates), span));
    } else if (!allowed.includes(kind)) {
      const what = kind === `\`${text}\`` ? kind : `\`${text}\`, which is ${kind}`;
      context.report("property-form", span, `\`${word}\` cannot name ${what}`, {
        expected: `${allowed.slice(0, -1).join(", ")} or ${allowed.at(-1)}`,
      });
    }
  }
}
