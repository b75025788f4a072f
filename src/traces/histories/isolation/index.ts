/** Checks histories of transactions by their dependency graph. */
export { graphCheckOf } from "./graph-partition.ts";
