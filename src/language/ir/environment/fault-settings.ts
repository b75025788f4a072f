/** Decides which of a fault's settings apply if they overlap, and warns of those that do not. */
import { spanText } from "../../../base/source/index.ts";
import type { Expression } from "../../syntax/tree.ts";
import { expression } from "../expressions/expected.ts";
import { comparison, domainOf, isIn } from "../model/builders.ts";
import type { Expr } from "../model/model.ts";
import { bool, type ProcessKind } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import { nameList } from "../names/name-lists.ts";
import type { Names } from "../names/names.ts";
import { codeScope } from "../names/scope.ts";
import { type Constant, evaluateUnpinned } from "../program/constants.ts";
import { type FaultKind, type FaultSetting, type FaultSettings, hasSetting } from "../program/settings.ts";

/** Removes from `given.values` the limits that are `any`, and the settings that others replace. */
export function resolveSettings(context: Context, names: Names, kind: FaultKind, given: FaultSettings): void {
  const { values } = given;
  // `attacker.active` replaces a declared `total: 0`.
  if (isOverridden(given, "active") && !isOverridden(given, "total") && turnsOff(names, given, "total"))
    values.delete("total");
  const off = [...values.keys()].findLast((name) => turnsOff(names, given, name));
  if (off) warnOfSettingsAfter(context, names, kind, given, off);
  removeLimitsSetToAny(context, names, kind, given);
  if (off) return;
  if (kind === "byzantine") resolveByzantine(context, names, given);
  else if (kind !== "partition" && hasSetting(kind, "atOnce")) warnOfUnreachableLimit(context, names, kind, given);
}

const isOverridden = ({ values, declared }: FaultSettings, name: FaultSetting): boolean =>
  values.get(name) !== declared.get(name);

/** Whether a check or a flag sets `name` over a declaration or a check that has set `other`. */
function isSetLater(given: FaultSettings, name: FaultSetting, other: FaultSetting): boolean {
  const order = [...given.values.keys()];
  const pathOf = (setting: FaultSetting): string | undefined => given.values.get(setting)?.span.source.path;
  return (
    isOverridden(given, name) &&
    order.indexOf(name) > order.indexOf(other) &&
    (!isOverridden(given, other) || pathOf(name) !== pathOf(other))
  );
}

function turnsOff(names: Names, { values }: FaultSettings, name: FaultSetting): boolean {
  const node = values.get(name);
  if (!node) return false;
  if (name === "active") return evaluateUnpinned(node, names) === false;
  return (name === "total" || name === "atOnce") && evaluateUnpinned(node, names) === 0;
}

/** Warns if a check or a flag adjusts a fault that the declaration or the check has turned off with `off`. */
function warnOfSettingsAfter(
  context: Context,
  names: Names,
  kind: FaultKind,
  given: FaultSettings,
  off: FaultSetting,
): void {
  const { span } = given.values.get(off)!;
  for (const [name, node] of given.values) {
    const contradicts = name === "active" && !turnsOff(names, given, name) && !isOverridden(given, off);
    if (isSetLater(given, name, off) || contradicts)
      context.warn({
        rule: "no-effect",
        span: node.span,
        message: `\`${kind}.${name}\` has no effect, because \`${kind}.${off} = ${spanText(span)}\` turns the fault off`,
        hint: `change \`${kind}.${off}\` too, or remove this setting`,
      });
  }
}

/**
 * Warns if a check or a flag raises one limit beyond what the other allows. `total` always caps `atOnce`, and `atOnce`
 * caps `total` if no process restarts.
 */
function warnOfUnreachableLimit(context: Context, names: Names, kind: FaultKind, given: FaultSettings): void {
  const evaluate = (node: Expression | undefined): Constant | undefined => node && evaluateUnpinned(node, names);
  const check = (name: FaultSetting, cap: FaultSetting, proviso: string): void => {
    const node = given.values.get(name);
    const [wanted, allowed] = [evaluate(node), evaluate(given.values.get(cap))];
    if (!node || typeof wanted !== "number" || typeof allowed !== "number" || wanted <= allowed) return;
    const declared = evaluate(given.declared.get(name));
    if (!isSetLater(given, name, cap) || (typeof declared === "number" && wanted <= declared)) return;
    context.warn({
      rule: "no-effect",
      span: node.span,
      message: `\`${kind}.${name} = ${wanted}\` cannot be reached, because \`${kind}.${cap}\` is ${allowed}${proviso}`,
      hint: `raise \`${kind}.${cap}\` too`,
    });
  };
  check("atOnce", "total", "");
  if (kind === "crash" && evaluate(given.values.get("restart")) === false)
    check("total", "atOnce", " and no process restarts");
}

/** `total = any` and `atOnce = any` leave a fault without that limit, unless the model gives `any` a meaning. */
function removeLimitsSetToAny(context: Context, names: Names, kind: FaultKind, { values }: FaultSettings): void {
  for (const limit of ["total", "atOnce"] as const) {
    const node = values.get(limit);
    if (node?.kind !== "name" || node.name !== "any") continue;
    if (names.isTaken("any", undefined) || names.constant("any", node.span) !== undefined) continue;
    values.delete(limit);
    if (kind !== "byzantine") continue;
    const { span } = node;
    const hint = "give the greatest number of Byzantine processes, such as a parameter `F`";
    if (limit === "atOnce") context.report("constant-expected", span, "`byzantine.atOnce` cannot be `any`", { hint });
    else if (!values.has("atOnce") && !values.has("who"))
      context.warn({ rule: "no-effect", span, message: "this allows only one Byzantine process", hint });
  }
}

/**
 * Each of `who`, `atOnce` and `total` determines the Byzantine processes by itself, since these never change. One that a
 * check or a flag adds replaces those of the declaration. Otherwise they take precedence in this order.
 */
function resolveByzantine(context: Context, names: Names, given: FaultSettings): void {
  const { values, declared } = given;
  const present = (["who", "atOnce", "total"] as const).filter((name) => values.has(name));
  const chosen = present.find((name) => !declared.has(name)) ?? present[0];
  if (!chosen) return;
  const countOf = (node: Expression) => (node.kind === "set" ? node.items.length : evaluateUnpinned(node, names));
  for (const name of present) {
    const node = values.get(name)!;
    const isReplaced = isOverridden(given, chosen) && !isOverridden(given, name);
    if (isReplaced || countOf(node) === countOf(values.get(chosen)!)) continue;
    context.warn({
      rule: "no-effect",
      span: node.span,
      message: `\`byzantine.${name}\` has no effect beside \`byzantine.${chosen}\``,
      hint: "give either `who` for exactly these processes, or `atOnce` for any processes up to that number",
    });
  }
  if (chosen === "who") return;
  values.delete("who");
  if (chosen === "total") values.set("atOnce", values.get("total")!);
  else values.delete("total");
}

/** The processes to which `who` restricts a crash, restart, pause or drift. */
export interface Targets {
  readonly members: readonly string[];
  /** The members and whole types, as they are listed. */
  readonly names: readonly string[];
  readonly includes: (process: Expr) => Expr;
}

/** Reads a `who` that lists members of `kinds`, or whole types. Any other is ignored with a warning. */
export function targetsOf(
  context: Context,
  names: Names,
  who: Expression,
  kinds: readonly ProcessKind[],
): Targets | undefined {
  const members: string[] = [];
  const tests: ((process: Expr) => Expr)[] = [];
  for (const { text, span } of nameList(who)) {
    const whole = kinds.find((kind) => kind === names.kinds.get(text));
    const owner = kinds.find((kind) => kind.members.includes(text));
    if (whole) {
      members.push(...whole.members);
      tests.push((process) => isIn(process, domainOf({ kind: "process", kinds: [whole] }, span), span));
    } else if (owner?.ordered || owner?.single) {
      const member = expression(context, codeScope(names, undefined), { kind: "name", name: text, span });
      members.push(text);
      tests.push((process) => comparison("=", process, member, span));
    } else {
      for (const kind of owner ? [] : kinds)
        context.sizes?.pin(context.sizes.countOf(kind), `\`who\` names ${text}, which may be a member at another size`);
      context.warn({
        rule: "no-effect",
        span,
        message: `\`who\` has no effect, because ${owner ? `the members of ${owner.name} are interchangeable` : "this is not the name of a process that the fault can affect"}`,
        hint: owner
          ? `declare ${owner.name} as \`ordered\`, or remove \`who\``
          : "list processes of the types in `of` by name, as in `who: {n1, n2}`",
      });
      return undefined;
    }
  }
  const { span } = who;
  const includes = (process: Expr): Expr => {
    return { kind: "logic", operator: "or", operands: tests.map((test) => test(process)), type: bool, span };
  };
  return { members, names: nameList(who).map(({ text }) => text), includes };
}
