/**
 * Compiles quantifiers and comprehensions. Values are visited in the interpreter's order, with two shortcuts:
 *
 * - A long loop is a tree of aligned blocks, each of which is cached. A change reruns one block on each level, and loops over
 *   `1..i` for different `i` share their blocks.
 * - If the body does not read the bound variable for the first value, it gives the same result for every value.
 */
import type { Binder, Expr } from "../../../language/ir/index.ts";
import { integersOf, itemsOf } from "../expressions/bind.ts";
import type { Scope } from "../expressions/scope.ts";
import { maxEnumeratedValues } from "../values/domains.ts";
import type { Value } from "../values/values.ts";
import type { Code, Context } from "./context.ts";
import { type Inputs, inputsOf, union, without } from "./inputs.ts";
import { Memo } from "./memo.ts";

export type Items = readonly Value[];

export const noItems: Items = [];

/** The code to run for each assignment of the bound variables. The items that it produces are concatenated. */
export interface LoopBody {
  readonly code: Code<Items>;
  readonly inputs: Inputs;
  /** The loop ends as soon as there is an item. */
  readonly stopsEarly: boolean;
}

/**
 * Compiles nested loops. The outermost one is not cached as a whole, because the caller caches the result that it
 * builds from the items.
 */
export function compileLoops(context: Context, binders: readonly Binder[], body: LoopBody): Code<Items> {
  const [outermost, ...inner] = binders;
  if (!outermost) return body.code;
  const nested = inner.reduceRight((rest, binder) => cached(context, compileLoop(context, binder, rest)), body);
  return compileLoop(context, outermost, nested).code;
}

function cached(context: Context, loop: LoopBody): LoopBody {
  if (!loop.inputs.readsState) return loop;
  const memo = new Memo(context, loop.inputs, loop.code);
  return { ...loop, code: (scope) => memo.get(scope) };
}

/** Visits the positions `first..last` of a domain. In a range, positions are the integers themselves. */
type Scan = (scope: Scope, first: number, last: number, items: Items | undefined, offset: number) => Items;

function compileLoop(context: Context, { local, domain }: Binder, body: LoopBody): LoopBody {
  const { meter, graph } = context;
  const { code, stopsEarly } = body;
  const { id } = local;
  const flag = context.flag(id);
  const bodyInputs = without(body.inputs, [id]);

  const scan: Scan = (scope, first, last, items, offset) => {
    let found: Value[] | undefined;
    for (let at = first; at <= last; at++) {
      meter.charge(1);
      scope.locals.set(id, items ? items[at - offset]! : at);
      const produced = code(scope);
      if (produced.length === 0) continue;
      if (stopsEarly) return produced;
      found = append(found, produced);
    }
    return found ?? noItems;
  };

  const inputs = union([bodyInputs, inputsOf(domain)]);
  const blocks = inputs.readsState ? compileBlocks(context, domain, bodyInputs, stopsEarly, scan) : undefined;
  const extent = domain.kind === "range" ? compileExtent(context, domain) : undefined;

  const run: Code<Items> = (scope) => {
    const items = extent ? undefined : itemsOf(domain, scope);
    const [first, last] = extent ? extent(scope) : [0, items!.length - 1];
    if (first > last) return noItems;
    const wasRead = flag.isRead;
    flag.isRead = false;
    const head = scan(scope, first, first, items, 0);
    const isRead: boolean = flag.isRead;
    flag.isRead ||= wasRead;
    if (head.length === 0 ? !isRead : stopsEarly) return head;
    const tail =
      blocks && last - first >= graph.settings.blockSize
        ? blocks(scope, first + 1, last)
        : scan(scope, first + 1, last, items, 0);
    return head.length === 0 ? tail : head.concat(tail);
  };
  return { code: run, inputs, stopsEarly };
}

function compileExtent(context: Context, range: Extract<Expr, { kind: "range" }>): Code<readonly [number, number]> {
  const low = context.compile(range.low) as Code<number>;
  const high = context.compile(range.high) as Code<number>;
  return (scope) => {
    const extent = [low(scope), high(scope)] as const;
    // Let the interpreter report its error for a range that is too long.
    if (extent[1] - extent[0] + 1 > maxEnumeratedValues) integersOf(range, scope);
    return extent;
  };
}

function compileBlocks(
  context: Context,
  domain: Expr,
  bodyInputs: Inputs,
  stopsEarly: boolean,
  scan: Scan,
): (scope: Scope, first: number, last: number) => Items {
  const { blockSize, minWork } = context.graph.settings;
  const slice = (scope: Scope, first: number, last: number) => itemsOf(domain, scope).slice(first, last + 1);
  // A block depends on its own part of a changing domain, not on the whole of it.
  const slices = inputsOf(domain).readsState ? new Memo(context, inputsOf(domain), slice, 0) : undefined;
  const scanBlock = (scope: Scope, first: number, last: number): Items => {
    if (domain.kind === "range") return scan(scope, first, last, undefined, 0);
    if (!slices) return scan(scope, first, last, itemsOf(domain, scope), 0);
    return scan(scope, first, last, slices.get(scope, first, last), first);
  };
  const inputs = domain.kind === "range" ? bodyInputs : union([bodyInputs, inputsOf(domain)]);
  const visit = (scope: Scope, first: number, last: number): Items =>
    last - first < blockSize ? scanBlock(scope, first, last) : split(scope, first, last);
  const memo = new Memo(context, inputs, visit, Math.min(minWork, blockSize));
  // If the end of the domain moves, a partial last block would never be reused, so it is not cached.
  const hasFixedEnd = !inputsOf(domain).readsState && inputsOf(domain).locals.length === 0;
  const split = (scope: Scope, first: number, last: number): Items => {
    let width = blockSize;
    while (width * blockSize <= last - first) width *= blockSize;
    let found: Value[] | undefined;
    for (let start = first; start <= last; ) {
      const alignedEnd = start + (width - 1 - (((start % width) + width) % width));
      const end = Math.min(last, alignedEnd);
      const produced = hasFixedEnd || end === alignedEnd ? memo.get(scope, start, end) : visit(scope, start, end);
      context.meter.charge(2 + (produced.length >> 3));
      if (produced.length > 0) {
        if (stopsEarly) return produced;
        found = append(found, produced);
      }
      start = end + 1;
    }
    return found ?? noItems;
  };
  return split;
}

function append(found: Value[] | undefined, produced: Items): Value[] {
  if (!found) return [...produced];
  for (const item of produced) found.push(item);
  return found;
}
