/** Lists the built-in functions that a case, or a definition without parameters, does not hide. */

export const unhiddenBuiltins: ReadonlySet<string> = new Set(
  `len count sum min max abs subsets isQuorum index head last tail toSet indexOf bitAnd bitOr bitXor old up paused byzantine
   correct partitioned running expired inbox idle linearizable taken enabled canReach`.split(/\s+/),
);
