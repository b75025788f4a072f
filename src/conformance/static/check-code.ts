/**
 * Statically checks source code against a model, without running either. Every model action must have a trace point and
 * vice versa, and durable variables must be persisted before the messages that depend on them are sent.
 */

import type { Diagnostic } from "../../base/source/index.ts";
import type { Model } from "../../language/ir/index.ts";
import { type CodeFile, readCode, syntaxErrors } from "./code.ts";
import { checkDurability, type Durability } from "./durability.ts";
import type { CodeNames } from "./names.ts";
import { compareActions, findTracePoints, implementedActions, namesOf } from "./trace-points.ts";

export interface CodeReport {
  /** Problems found in the code. If the input itself is invalid, `errors` is non-empty and nothing was checked. */
  readonly findings: readonly Diagnostic[];
  readonly errors: readonly Diagnostic[];
  readonly actions: number;
  readonly points: number;
  readonly durability: Durability;
}

const emptyDurability: Durability = {
  diagnostics: [],
  changed: [],
  unseen: [],
  sends: 0,
  persists: 0,
  excuses: [],
  unknownWrites: [],
  unfollowed: [],
};

export function checkCode(files: readonly CodeFile[], model: Model, names: CodeNames): CodeReport {
  const code = readCode(files);
  const actions = implementedActions(model).length;
  const syntax = syntaxErrors(code);
  if (syntax.length > 0) {
    const errors = syntax.map(({ span, message }): Diagnostic => ({ rule: "code-syntax", span, message }));
    return { findings: [], errors, actions, points: 0, durability: emptyDurability };
  }
  const points = findTracePoints(code, names, new Set(implementedActions(model).flatMap(namesOf)));
  const durability = checkDurability(code, model, names);
  return {
    findings: [...compareActions(model, points, names), ...durability.diagnostics],
    errors: [],
    actions,
    points: points.points.length,
    durability,
  };
}
