/**
 * Checks histories of transactions by their dependency graph.
 *
 * The linearization search keeps all keys in one state, so its cost doubles with each pair of concurrent writes that
 * are never read. The graph has linear size, but the absence of a cycle proves a level only if the order of each key's
 * versions is known. So the check first builds the edges that hold in every order, and then searches for an order. With
 * unique values, that is complete for registers as well as lists.
 */
export { graphCheckOf } from "./graph-partition.ts";
