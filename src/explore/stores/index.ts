/** Stores: the objects that nodes call and that survive crashes. */

export { AtomicCalls, type Settled } from "./atomic-calls.ts";
export { CollectionOrders, keepsIterationFunction } from "./collection-orders.ts";
export { isObject } from "./store-copies.ts";
export { StoreScope } from "./store-scope.ts";
export { type Answer, type Request, type StoreStep, StoreTable } from "./store-table.ts";
export {
  clockOffsetsOf,
  hasTimeAfter,
  isMoreThanTime,
  isoTime,
  mayBeTime,
  meaningsOf,
  nearby,
  timesIn,
  timesNamedBy,
  withoutDates,
  withoutTimes,
  zoneOffsetAt,
} from "./stored-times.ts";
export { isRefusal, isUnexplorable, UnexplorableError } from "./unexplorable.ts";
