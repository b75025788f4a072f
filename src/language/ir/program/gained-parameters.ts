/**
 * The parameters that bundled models gained after their first release. The bundled protocols set them, but a user's
 * variant or copy may be older than they are. Released models are frozen, so the list does not grow.
 */
import type { Span } from "../../../base/source/index.ts";
import { namesIn, nodesIn, type Unit } from "../../syntax/tree.ts";
import type { Program } from "./program.ts";
import { editsIn, partName } from "./variant-parts.ts";

/** By the path of the model in the package. */
export const gainedParameters: Readonly<Record<string, readonly string[]>> = {
  "models/channel.spec": ["Ring", "BrokenLink"],
  "models/gateway.spec": ["Resizable", "Restrictable", "Users"],
  "models/quorum-replication.spec": ["Changes", "MinReplicas"],
  "models/raft.spec": ["BatchSize", "SingleSteps"],
  "models/raft-compaction.spec": ["BatchSize", "SingleSteps"],
  "models/recovery.spec": ["ChunkSize"],
  "models/recovery-timed.spec": ["ReplayRate"],
  "models/registry.spec": ["Roles", "MaxRules", "MaxProbes", "Policies"],
  "models/sharded-store.spec": ["PartSize"],
  "models/sharded-transactions.spec": ["Conditions"],
  "models/stream.spec": ["MinValue", "Sums", "Scale", "MaxValue", "Parallel", "Predicates", "Timeouts"],
};

export const declaresParameter = ({ declarations }: Unit, name: string): boolean =>
  declarations.some((node) => node.kind === "param" && node.name.text === name);

/** `unit`, followed by its base, the base of that, and so on. */
export function withBases(program: Program, unit: Unit): readonly Unit[] {
  const base = program.models.get(program.variants.get(unit.name.text)?.base ?? "");
  return base ? [unit, ...withBases(program, base)] : [unit];
}

/**
 * Says why `unit` lacks the parameter `name` of the bundled model in `file`, or returns undefined if it has it. A
 * parameter that a variant has added to a text without it only shares its name.
 */
export function missingParameter(program: Program, unit: Unit, file: string, name: string): string | undefined {
  if (!declaresParameter(unit, name)) return `${unit.name.text} has no parameter \`${name}\``;
  const bundled = withBases(program, unit).findLast((one) => one.name.span.source.path.split(/[\\/]/).at(-1) === file);
  return bundled && !declaresParameter(bundled, name)
    ? `\`${name}\` of ${unit.name.text} is not the parameter of \`${file}\``
    : undefined;
}

/**
 * Describes a replacement in `unit` that has dropped a use of the parameter `name`, as an edited copy of an earlier text
 * does. A variant whose own declarations mention the parameter knows of it, and is taken at its word.
 */
export function droppedParameter(program: Program, unit: Unit, name: string): string | undefined {
  const slots = program.variants.get(unit.name.text)?.slots ?? [];
  const mentions = nodesIn(unit.declarations).filter((node) => node.kind === "name" && node.name === name);
  const dropped = editsIn(slots).find(
    ({ parts, span, because }) =>
      because === undefined &&
      namesIn(parts).includes(name) &&
      !mentions.some((mention) => (mention.span as Span).source === span.source),
  );
  const replaced = dropped && partName(dropped.parts[0]!);
  return dropped && `${unit.name.text} replaces \`${replaced}\` with a version that ignores \`${name}\``;
}
