/** Real, private PostgreSQL and Redis servers, as deterministic machines for `explore`. */

export { excerpts } from "./core/reply-difference.ts";
export {
  type Entry,
  type Framer,
  type GeneratedColumn,
  type PublishedMessage,
  type Reply,
  ServerError,
  type ServerKind,
  type ServerOmission,
  type ServerRequest,
  type StatementText,
  UnmergeableError,
  type WireProtocol,
} from "./core/server.ts";
export type { ServerStep, StateFacts } from "./core/server-states.ts";
export { oneQuerySession } from "./postgres/one-query.ts";
export { defaultPorts } from "./setup/policy.ts";
export { openStores, runSetup } from "./setup/run-setup.ts";
export { createdStores, releaseServers, type Server, serverOf, servers } from "./stores.ts";
export { DatabaseThread, maxStepSeconds } from "./thread-client.ts";
export { wireProtocols } from "./wire-protocols.ts";
