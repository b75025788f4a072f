/**
 * Statically checks source code against a model, without running either. Every model action must have a trace point and
 * vice versa, and durable variables must be persisted before the messages that depend on them are sent.
 */

import type { Diagnostic } from "../../base/source/index.ts";
import type { Model } from "../../language/ir/index.ts";
import { type CodeFile, readCode, syntaxMistakes } from "./code.ts";
import { checkDurability, type Durability } from "./durability.ts";
import type { Vocabulary } from "./names.ts";
import { codedActions, compareActions, findTracePoints, namesOf } from "./trace-points.ts";

export interface CodeReport {
  /** Problems found in the code. If the input itself is invalid, `errors` is non-empty and nothing was checked. */
  readonly findings: readonly Diagnostic[];
  readonly mistakes: readonly Diagnostic[];
  readonly actions: number;
  readonly points: number;
  readonly durability: Durability;
}

const nothing: Durability = { diagnostics: [], changed: [], unseen: [], sends: 0, persists: 0, excuses: [] };

export function checkCode(files: readonly CodeFile[], model: Model, names: Vocabulary): CodeReport {
  const code = readCode(files);
  const actions = codedActions(model).length;
  const syntax = syntaxMistakes(code);
  if (syntax.length > 0) {
    const mistakes = syntax.map(({ span, message }): Diagnostic => ({ rule: "code-syntax", span, message }));
    return { findings: [], mistakes, actions, points: 0, durability: nothing };
  }
  const points = findTracePoints(code, names, new Set(codedActions(model).flatMap(namesOf)));
  const durability = checkDurability(code, model, names);
  return {
    findings: [...compareActions(model, points, names), ...durability.diagnostics],
    mistakes: [],
    actions,
    points: points.points.length,
    durability,
  };
}
