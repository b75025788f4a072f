/**
 * Infers the types of `var`s and fold accumulators that have no annotation. Such a type must include every assigned
 * value, whose type may depend on it in turn. So the code is lowered repeatedly, each time with the types found so far.
 */

import { encloses, type Span } from "../../../base/source/index.ts";
import type { Name } from "../../syntax/tree.ts";
import type { Local } from "../model/model.ts";
import { compatible, includes, join, showType } from "../model/relations.ts";
import { fieldNamed, integer, never, type Type } from "../model/types.ts";
import type { Reporter } from "../program/reporter.ts";
import type { LoweringListener } from "./listener.ts";

/** After this many passes, a range or capacity that still grows becomes unbounded. */
const maxExactPasses = 8;
/** Only a type that contains itself, as in `q := [q]`, outgrows these limits. Its size is the length of its text. */
const limits = { passes: 100, size: 10_000 };

export class Inference {
  readonly #types = new Map<Name, Type>();
  readonly #names = new Map<Local, Name>();
  #passes = 0;
  #hasGrown = false;
  /** Whether a type changed in more than its bounds, as from that of `None` to that of `Some(1)`. */
  #hasNewShape = false;
  /** An upper bound on the number of assignments that one execution of the code performs. */
  #assignments = 0;

  /** Calls `lower` until the types are final. `span` covers the code that it lowers. */
  run<T>(reporter: Reporter & { readonly listener?: LoweringListener }, span: Span, lower: () => T): T {
    for (; ; this.#passes++) {
      const before = reporter.diagnostics.length;
      const earlierWholes = reporter.inferredWholes.length;
      this.#hasGrown = false;
      this.#hasNewShape = false;
      this.#assignments = 0;
      const result = lower();
      // After n passes, the types include all that n assignments can produce. Their structure must be final too.
      if (!this.#hasGrown || (this.#passes >= this.#assignments && !this.#hasNewShape)) return result;
      // Definitions and procedures are lowered only once, so their errors must be kept.
      const elsewhere = reporter.diagnostics.slice(before).filter((one) => !one.span || !encloses(span, one.span));
      reporter.rollBack(before);
      reporter.takeAmbiguities(span);
      reporter.listener?.discard(span);
      reporter.diagnostics.push(...elsewhere);
      reporter.inferredWholes = reporter.inferredWholes.filter(
        (one, at) => at < earlierWholes || !encloses(span, one.span),
      );
    }
  }

  /** Returns `local`, which has the type of its initial value, with the type found so far. */
  declare(name: Name, local: Local): Local {
    const known = join(local.type, this.#types.get(name) ?? never);
    // `join` copies a declared type without the formulas of its bounds. At another size, it may have grown.
    const type = join(known, known);
    const inferred = { ...local, type };
    this.#types.set(name, type);
    this.#names.set(inferred, name);
    return inferred;
  }

  infers(local: Local): boolean {
    return this.#names.has(local);
  }

  /** Records that `local` gets a value of `type`, at most `times` times. False if its type grows without end. */
  assign(local: Local, type: Type, times: number): boolean {
    const name = this.#names.get(local)!;
    const known = this.#types.get(name)!;
    if (this.#passes > limits.passes || showType(known, false).length > limits.size) return includes(known, type);
    const joined = compatible(known, type) ? join(known, type) : known;
    this.#assignments += Math.max(1, times);
    this.#hasGrown ||= !includes(local.type, joined);
    this.#hasNewShape ||= showType(local.type, false) !== showType(joined, false);
    this.#types.set(name, this.#passes < maxExactPasses ? joined : extrapolated(known, joined));
    return true;
  }
}

/** `after`, without the bounds in which it differs from `before`. */
function extrapolated(before: Type, after: Type): Type {
  if (before.kind === "int" && after.kind === "int")
    return integer(after.low < before.low ? -Infinity : after.low, after.high > before.high ? Infinity : after.high);
  if (before.kind === "tuple" && after.kind === "tuple")
    return { ...after, items: after.items.map((item, at) => extrapolated(before.items[at]!, item)) };
  if (before.kind === "record" && after.kind === "record") {
    const fields = after.fields.map((field, at) => ({
      ...field,
      type: extrapolated(fieldNamed(before.fields, field.name, at)!.type, field.type),
    }));
    return { ...after, fields };
  }
  if (before.kind === "map" && after.kind === "map")
    return { ...after, value: extrapolated(before.value, after.value) };
  if (!("item" in before && "item" in after)) return after;
  const item = extrapolated(before.item, after.item);
  if (before.kind === "option" || after.kind === "option" || before.max === after.max) return { ...after, item };
  return after.kind === "set" ? { kind: "set", item } : { ...after, item, max: Infinity };
}
