/**
 * Formats a refinement violation as JSON: the offending step as the abstract model sees it, and the guard that blocks
 * it there.
 */
import { positionAt, type Span } from "../../../base/source/index.ts";
import type { Explanation, Snapshot } from "../../../checker/counterexample/index.ts";

export function imageJson({ image, owed }: Explanation): Readonly<Record<string, unknown>> | undefined {
  const formatLocation = ({ source, start }: Span) => `${source.path}:${positionAt(source, start).line}`;
  if (owed) {
    const { model, strength, condition, span, here, enabled } = owed;
    return {
      model,
      owed: { strength, condition, source: formatLocation(span), enabled, ...(here ? { state: valuesOf(here) } : {}) },
    };
  }
  if (!image) return undefined;
  const { model, before, after, nearest } = image;
  const refusal = nearest?.refusal;
  return {
    model,
    ...(before ? { before: valuesOf(before) } : {}),
    after: valuesOf(after),
    ...(nearest
      ? {
          nearest: {
            action: nearest.action,
            ...(nearest.instead.length === 0 ? {} : { instead: nearest.instead }),
            ...(refusal ? { reason: refusal.reason, source: formatLocation(refusal.span) } : {}),
          },
        }
      : {}),
  };
}

const valuesOf = ({ groups }: Snapshot): Readonly<Record<string, readonly string[]>> =>
  Object.fromEntries(groups.map(({ owner, values }) => [owner, values]));
