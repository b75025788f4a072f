/** Extracts a model's configurations from its `check`, `proof` and `run` declarations. */
import { closest, didYouMean } from "../../../base/source/index.ts";
import type { CheckDeclaration, Name, Unit } from "../../syntax/tree.ts";
import type { Configuration, ProofConfiguration, Scenario } from "./program.ts";
import type { Reporter } from "./reporter.ts";
import { type Adjustable, settingName } from "./settings.ts";

/**
 * The configurations in declaration order. A model with no checks, or only families, also gets one named `default` with
 * no settings.
 */
export function configurations(unit: Unit): readonly Configuration[] {
  const declared = unit.declarations.flatMap((node): Configuration[] => {
    if (node.kind !== "check") return [];
    const { name, family, settings, checks, outcomes, span } = node;
    return [{ name: name.text, family, settings, checks: checks?.map(({ text }) => text), outcomes, span }];
  });
  if (declared.some(({ family }) => !family)) return declared;
  return [{ name: "default", settings: [], outcomes: [], span: unit.name.span }, ...declared];
}

/** The declared proofs, in order. */
export function proofsOf(unit: Unit): readonly ProofConfiguration[] {
  return unit.declarations.flatMap((node): ProofConfiguration[] => {
    if (node.kind !== "proof") return [];
    const claims = node.clauses.flatMap(({ names, uses, ranks }) =>
      names.map(({ text }) => ({
        name: text,
        ...(uses && { uses: uses.map((used) => used.text) }),
        ...(ranks && { ranks }),
      })),
    );
    return [{ name: node.name.text, settings: node.settings, ...(claims.length > 0 && { claims }), span: node.span }];
  });
}

/** The declared scenarios, in order. */
export function scenariosOf(unit: Unit): readonly Scenario[] {
  const standard = defaultConfiguration(configurations(unit)).name;
  return unit.declarations.flatMap((node): Scenario[] => {
    if (node.kind !== "run") return [];
    const { name, configuration, settings = [], span } = node;
    return [{ name: name.text, configuration: configuration?.text ?? standard, settings, span }];
  });
}

/** The configuration to use if none is named. */
export function defaultConfiguration(all: readonly Configuration[]): Configuration {
  const single = all.filter(({ family }) => !family);
  return single.find(({ name }) => name === "default") ?? single[0]!;
}

/** Returns the configuration that a scenario names, or reports that there is none. */
export function findConfiguration(
  reporter: Reporter,
  all: readonly Configuration[],
  { text, span }: Name,
): Configuration | undefined {
  const found = all.find(({ name }) => name === text);
  const names = all.map(({ name }) => name);
  if (!found)
    reporter.report("unknown-name", span, `unknown configuration \`${text}\``, {
      expected: names.join(", "),
      ...didYouMean(closest(text, names), span),
    });
  return found;
}

/**
 * The properties listed after `expect violates`, plus `deadlock` if that is also expected. Undefined if there is no
 * `violates`.
 */
export function expectedViolations({ outcomes }: Configuration): readonly string[] | undefined {
  const names = outcomes.flatMap((one) => (one.kind === "violates" ? one.properties.map(({ text }) => text) : []));
  if (names.length === 0) return undefined;
  return outcomes.some(({ kind }) => kind === "deadlocks") ? [...names, "deadlock"] : names;
}

export const expectsFailure = ({ outcomes }: Configuration): boolean =>
  outcomes.some(({ kind }) => kind === "violates" || kind === "deadlocks");

/** Checks that the names after `for` are parameters, and that the check does not set them again. */
export function checkFamilyNames(
  reporter: Reporter,
  unit: Unit,
  { name: check, family, settings }: CheckDeclaration,
  { parameterNames }: Adjustable,
): void {
  if (!family) return;
  if (check.text === "default")
    reporter.report("family", check.span, "the `default` check cannot be a family", {
      hint: "give the family another name",
    });
  const taken = new Set(settings.map(settingName));
  for (const binder of family.binders) {
    const { text, span } = binder.name;
    if (!parameterNames.has(text)) {
      const near = closest(text, parameterNames);
      reporter.report("unknown-parameter", span, `\`${text}\` is not a parameter of ${unit.name.text}`, {
        hint: `declare it: \`param ${text} = …\``,
        ...didYouMean(near, span),
      });
    } else if (taken.has(text))
      reporter.report("family", span, `this check sets \`${text}\` twice`, { hint: "remove one of the settings" });
    else if (!binder.domain && binder === family.binders.at(-1))
      reporter.report("syntax", span, `\`${text}\` has no domain`, { expected: "`in` and a set" });
    taken.add(text);
  }
}

/**
 * By convention, a configuration named `deep` takes minutes, and is needed only to find bugs that require long traces.
 */
export const isDeep = ({ name }: Configuration): boolean => name === "deep";
