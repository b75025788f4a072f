/** Deprecated names of public types, kept so that programs written against earlier releases still compile. */
import type { Extensions, Kind, NodeContext, OneOrMany, Untyped } from "./process.ts";

/** @deprecated Use {@link NodeContext}. */
export type Me<K extends Kind = Untyped> = NodeContext<K>;

/** @deprecated Use {@link Extensions}. */
export type Own = Extensions;

/** @deprecated Use {@link OneOrMany}. */
export type Some<T> = OneOrMany<T>;
