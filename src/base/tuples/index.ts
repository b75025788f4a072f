/** The set of integer tuples in which searches of models and of code number their states. */
export { TupleSet } from "./tuple-set.ts";
