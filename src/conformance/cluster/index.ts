/**
 * Runs nodes as operating system processes, with real connections, timers and disks. This module and the command line
 * are the only ones that access files, the network and the clock.
 */

export type { ControlResult } from "./clients/node-control.ts";
export { type ConnectionSettings, type Listener, NodeLinks } from "./clients/node-links.ts";
export type { RequestKind } from "./clients/open-requests.ts";
export type { Feedback, Shell, ShellSettings } from "./clients/shell.ts";
export { createSystemShell, type SystemShellSettings } from "./clients/system-shell.ts";
export { lockFolder } from "./disk/folder-lock.ts";
export { type Key, openKey } from "./disk/key-file.ts";
export { type Identity, type NodeLog, openNodeLog, type Start } from "./disk/node-log.ts";
export { createForgetfulStorage, openFile, type Storage } from "./disk/storage.ts";
export type { LegacyCommand, LegacyProtocol } from "./legacy/protocol.ts";
export { migrateHistory } from "./legacy/traces.ts";
export {
  type Address,
  addressesOf,
  findFreeAddresses,
  parseAddress,
  parsePeers,
  showAddress,
} from "./network/addresses.ts";
export { Link } from "./network/link.ts";
export { type Answer, NodeServer } from "./network/node-server.ts";
export { shorten } from "./node/control.ts";
export { type CrashPoint, dieAfter, never } from "./node/crash-point.ts";
export { type NodeFileOptions, type NodeFiles, openNodeFiles, storedIdentity } from "./node/node-files.ts";
export type { ProcessNode } from "./node/process-node.ts";
export { type StartSettings, startNode } from "./node/start-node.ts";
export { type System, type SystemNode, systemOf } from "./node/system.ts";
export { type Range, Timers } from "./node/timers.ts";
export { attempt, type Failure, failureOf, isFailure } from "./outside/failure.ts";
export * from "./outside/shape.ts";
export { Cluster, type ClusterSettings } from "./processes.ts";
export { ClientRecords } from "./traces/client-records.ts";
export { refusalOfForeignFile } from "./traces/foreign-files.ts";
export { type Merged, mergeTraces, type SourceLine, type TraceSource } from "./traces/merge-traces.ts";
export { NodeTrace, type Past } from "./traces/node-trace.ts";
