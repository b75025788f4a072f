/** Hooks the clocks, timers and I/O functions of Node, and inspects the closures of user code. */

export {
  type CallSite,
  fileOf,
  framesAbove,
  hasFrame,
  packageOf,
  pathOfScript,
  shortPath,
  siteOf,
  userFrame,
} from "./call-site.ts";
export { hookCaptured, hookPrivateFields, hookVariables } from "./captured.ts";
export { addedProcessKeys, type GlobalKey, isGlobalObject, isPlatformGlobal } from "./global-variables.ts";
export { arrowsWithHiddenThis, arrowsWithThis, unwatchedFields } from "./hidden-receivers.ts";
export { Inspector, type Internals } from "./inspector.ts";
export {
  type AnyFunction,
  asProgramCall,
  type CodeWarning,
  isProbing,
  isProgramCall,
  loadingWithHooks,
  Observer,
  observed,
  removeHooks,
  sourceCalls,
  syncImports,
  withReadings,
} from "./interception.ts";
export {
  bindingOf,
  destinationOf,
  type IoFunction,
  ioFunctions,
  isSourceRead,
  isStandardOutput,
  listensOnPort,
  looksUpHost,
  methodsOf,
  opensConnection,
  startsProcess,
  startsThread,
  usesFiles,
  usesUdp,
  withoutNodeWarning,
  writesToSocket,
} from "./io-functions.ts";
export { hidesState, isModule, isRequire, valueIn } from "./object-kinds.ts";
export { PropertyPatches } from "./property-patches.ts";
export {
  type Capture,
  type PrivateField,
  platformVariable,
  Reachable,
  type Reference,
  type Variable,
  variablesIn,
  variablesOf,
} from "./reachable.ts";
export { Snapshot } from "./snapshot.ts";
export { currentSources, type Readings, type Source, temporalClocks, temporalValue } from "./sources.ts";
