/** Checks induction in instances of fixed size, with the prover's encoder and Boolean queries. */

export { type Counterexample, Scope, type Statement } from "./scope.ts";
