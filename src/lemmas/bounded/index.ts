/** Checks induction in instances of fixed size, with the prover's encoder and a SAT solver. */

export { type Counterexample, Scope, type Statement } from "./scope.ts";
