/** Runs one unchanged async node deterministically: as an instance that takes inputs, and as a table of its transitions. */

export type { CallSite } from "../../instrumentation/interception/index.ts";
export { atSite, NodeError, Restart } from "./errors/node-error.ts";
export { callerSite, errorSite, isOwn, isUserFile } from "./errors/source-lines.ts";
export { noteFileRead, numberedFilesOf } from "./files/file-call.ts";
export { hookedAddon } from "./globals/native-addons.ts";
export { type AnyFunction, hookOf, isHook } from "./globals/patches.ts";
export { dateAt, epoch, setStartTime } from "./globals/readings.ts";
export { outsideSocketAdvice } from "./globals/real-io.ts";
export { waitIfSlow } from "./globals/short-wait.ts";
export { refusingUnknownNames } from "./handles.ts";
export { type Contents, type EntryOrder, heapReader } from "./heap-contents.ts";
export { bodyErrorsOf, type LastResponse, replyErrorsOf, watchResponses } from "./http/body-errors.ts";
export { connectionClosed, connectionRefused, connectionReset } from "./http/connection-errors.ts";
export { defaultTarget, type HttpHosts, httpMethod, httpMethodOf } from "./http/hosts.ts";
export { bytesOf, isBytes, replyOf, segmentSize } from "./http/messages.ts";
export { isHttpApplication } from "./http/server-hooks.ts";
export { type DataKey, dataKeyOf, heapKeyOf, holdDifferentData } from "./idle-key.ts";
export { classifyMember, memberAt } from "./members.ts";
export { NodeInstance } from "./node-instance.ts";
export { NodeTable, type Transition } from "./node-table.ts";
export { isCompiledImport, OuterScope, type ScopeOptions } from "./outer-scope.ts";
export { namesOf, type Runtime, withRuntime } from "./runtime.ts";
export { type Change, sharedPackageGlobals } from "./scope-changes.ts";
export { testNodeInternals } from "./self-test.ts";
export { partsOfConnection } from "./sockets/open-connections.ts";
export type { StackLine } from "./sockets/stack-lines.ts";
export type { StatementSite } from "./sockets/statement-lines.ts";
export {
  type Attempt,
  attempt,
  clockReadCount,
  currentActivity,
  iteratorRefusal,
  outsideActivity,
  restart,
} from "./step/activity.ts";
export type { ConnectionAnswer, HandshakeFailure, Route } from "./step/connections.ts";
export type { NodeModules, NodeProcess } from "./step/node-process.ts";
export { strayRefusal, urlOfCopy } from "./step/owners.ts";
export { StartCounts } from "./step/start-counts.ts";
export {
  abandoned,
  type Directory,
  immediate,
  type Member,
  type NodeCode,
  type NodeEffect,
  type NodeInput,
  type NodeOptions,
  type NodeState,
  type Openings,
  type PendingCall,
  type StepResult,
} from "./step/steps.ts";
export { classNameOf, copiedClasses, keyOfClass, prototypeOf } from "./values/classes.ts";
export { decode } from "./values/decode.ts";
export { describeArguments, describeValue } from "./values/describe.ts";
export { type Encoded, encode, encodeData, encodeThrown, hasCallback } from "./values/encode.ts";
export { heldValues } from "./values/held-values.ts";
export { IteratorContents, isIterator } from "./values/iterators.ts";
export { realmOf, userRealm } from "./values/realm.ts";
