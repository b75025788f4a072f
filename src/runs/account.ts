/** Settles the account of a check of code: which of the parts that it has not exercised are a warning. */

import { acceptEntryOf, excusing, isMissing, mergedParts, type WrittenPart } from "../base/support/index.ts";
import { type CheckerSupervisor, unreachableParts } from "../checker/driver/index.ts";
import type { Action, Model } from "../language/ir/index.ts";
import { modelSupervisor } from "./code-supervisor.ts";

/** What one search has done with the parts of the code and of its model. */
export interface SearchAccount {
  readonly parts: readonly WrittenPart[];
  readonly model?: Model | undefined;
  /** The name of an action among the parts. */
  nameOf(action: Action): string;
  /** Makes a greater effort to see these claims, and returns the names of those that the code reaches. */
  seekClaims?(claims: readonly string[]): Promise<readonly string[]>;
}

/**
 * Returns each part once. It stays missing if no search has exercised it, `accepted` does not name it, and a model with
 * the settings of some search may reach it. Only such a part starts a search of the model.
 */
export async function settledParts(
  searches: readonly SearchAccount[],
  accepted: readonly unknown[],
  runner: CheckerSupervisor,
): Promise<readonly WrittenPart[]> {
  const merged = excusing(mergedParts(searches.flatMap(({ parts }) => parts)), (part) =>
    accepted.includes(acceptEntryOf(part)),
  );
  const open = new Set(merged.filter((part) => isMissing(part) && (part.kind === "action" || part.kind === "claim")));
  const exercised = new Set<WrittenPart>();
  for (const { parts, model, nameOf, seekClaims } of searches) {
    const own = [...open].filter(({ kind, name }) =>
      parts.some((one) => isMissing(one) && one.kind === kind && one.name === name),
    );
    if (!model || own.length === 0) continue;
    const declarationsOf = ({ kind, name }: WrittenPart) =>
      kind === "action"
        ? model.actions.filter((one) => nameOf(one) === name)
        : model.properties.filter((one) => one.name === name);
    const unreachable = await unreachableParts(
      model,
      own.flatMap((part) => [...declarationsOf(part)]),
      modelSupervisor(runner),
    );
    const reachable = own.filter((part) => declarationsOf(part).some((one) => !unreachable.includes(one)));
    const claims = reachable.filter(({ kind }) => kind === "claim");
    const reached = (claims.length > 0 && (await seekClaims?.(claims.map(({ name }) => name)))) || [];
    for (const part of reachable) open.delete(part);
    for (const part of claims) if (reached.includes(part.name)) exercised.add(part);
  }
  runner.clear();
  return excusing(merged, (part) => open.has(part)).map((part) =>
    exercised.has(part) ? { ...part, status: "exercised" } : part,
  );
}
