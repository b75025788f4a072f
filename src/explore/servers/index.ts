/** Stores that are real PostgreSQL or Redis servers. */

export { awaitedStatement, changedEntries, statementOf } from "./descriptions.ts";
export { type ServerNeeds, ServerSearch } from "./server-search.ts";
export { bytesOf, isClose, isConnect, ServerTable, type ServerTableStep } from "./server-table.ts";
