/**
 * The `Scope` of the expression at hand: what a name means there, and what may be read. Scopes are immutable; entering one
 * makes a new one.
 */
import { Map as ImmutableMap } from "immutable";
import type { Name } from "../../syntax/tree.ts";
import type { Local, Message } from "../model/model.ts";
import type { ProcessKind } from "../model/types.ts";
import { collidingName } from "../program/legacy.ts";
import type { Reporter } from "../program/reporter.ts";
import type { LoweringListener } from "./listener.ts";
import type { Names } from "./names.ts";
import type { Usage } from "./usage.ts";

export interface Scope {
  readonly names: Names;
  readonly self?: ProcessKind;
  readonly locals?: ImmutableMap<string, Local>;
  /** Code reads its own process, `state` and `shared`; properties and ghosts read everything. */
  readonly reads: "own" | "everything";
  readonly ghosts: boolean;
  /** `inFlight` is allowed: in formulas, but in no statement, not even one that assigns a ghost. */
  readonly inFlight?: boolean;
  /** `old` has a meaning: in a step. */
  readonly old: boolean;
  /** Temporal operators are allowed. */
  readonly temporal: boolean;
  /** `canReach` is allowed, also where temporal operators are not. */
  readonly reaching?: boolean;
  /** Members of unordered types may be named: in scenarios, which follow one path. */
  readonly literalMembers: boolean;
  readonly usage?: Usage;
  /** In a round handler: collects the messages whose inbox is read. */
  readonly inbox?: Set<Message>;
  /** In a handler: the sender, for `reply`. */
  readonly sender?: Local;
}

export const findLocal = (scope: Scope, name: string): Local | undefined => scope.locals?.get(name);

/** The names of all locals in scope, for "did you mean". */
export const localNames = (scope: Scope): readonly string[] => [...(scope.locals?.keys() ?? [])];

/** A scope in which `name` is `local`. A name that already means something is an error: nothing is shadowed. */
export function declareLocal(
  reporter: Reporter & { readonly listener?: LoweringListener },
  scope: Scope,
  name: Name,
  local: Local,
): Scope {
  reporter.listener?.typed(name.span, local.type);
  const meaning = findLocal(scope, name.text) ? "a name here" : scope.names.meaningOf(name.text, scope.self);
  const hidden = meaning === undefined ? scope.names.constructed(name.text) : undefined;
  if (hidden !== undefined) reporter.deprecate(collidingName(name, `\`${name.text}\` hides ${hidden}`));
  if (name.text !== "_" && meaning !== undefined) {
    reporter.report("shadowed-name", name.span, `\`${name.text}\` already is ${meaning}`, {
      hint: "choose another name: nothing is shadowed",
    });
  }
  return withLocal(scope, name.text, local);
}

/** The same without the check, for names that lowering makes itself (`msg`). */
export const bindHidden = (scope: Scope, name: string, local: Local): Scope => withLocal(scope, name, local);

const withLocal = (scope: Scope, name: string, local: Local): Scope => ({
  ...scope,
  locals: (scope.locals ?? ImmutableMap<string, Local>()).set(name, local),
});

/** The scope of code of `self`: it reads its own process, state and shared fields, and it may look back at `old`. */
export function codeScope(names: Names, self: ProcessKind | undefined): Scope {
  return { names, self, reads: "own", ghosts: false, old: true, temporal: false, literalMembers: false };
}

/** The scope of formulas about states, or about steps, or about behaviours. */
export function propertyScope(names: Names, mode: "state" | "step" | "behaviour"): Scope {
  return {
    names,
    reads: "everything",
    ghosts: true,
    inFlight: true,
    old: mode === "step",
    temporal: mode === "behaviour",
    reaching: mode === "behaviour",
    literalMembers: false,
  };
}
