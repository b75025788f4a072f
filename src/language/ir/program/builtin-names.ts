/** The names of the built-in functions, which linking needs before `calls.ts` lowers them. */

const names = [
  ...(["len", "count", "sum", "min", "max", "abs", "subsets", "isQuorum", "index", "head"] as const),
  ...(["last", "tail", "toSet", "indexOf", "bitAnd", "bitOr", "bitXor", "old", "up"] as const),
  ...(["paused", "byzantine", "correct", "partitioned", "running", "expired", "inbox"] as const),
  ...(["idle", "linearizable", "taken", "enabled", "canReach", "initially"] as const),
  ...(["closure", "fresh", "known", "inFlight", "copies", "incarnation"] as const),
];

export type BuiltinName = (typeof names)[number];

export const builtinNames: ReadonlySet<string> = new Set(names);
