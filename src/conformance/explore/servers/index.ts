/** Stores that are real PostgreSQL or Redis servers. */

export { ServerSearch } from "./server-search.ts";
export { bytesOf, isClose, ServerTable, type ServerTableStep } from "./server-table.ts";
