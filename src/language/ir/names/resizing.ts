/** Lets a caller lower a model as if other numbers were written in its text. The result is an ordinary model. */
import type { Span } from "../../../base/source/index.ts";
import type { Expr } from "../model/model.ts";
import type { Type } from "../model/types.ts";

/** An end of a range. A capacity and a number of members are `high`. */
export type End = "low" | "high";

export interface Resizing {
  /**
   * Returns a further limit for the type that is written at `declaration`. A map without an expected type declares its
   * own keys.
   */
  limitOf?(declaration: Span, end: End): number | undefined;
  /** Receives each expression, and returns the one to use. */
  rewrite?(expr: Expr): Expr;
  /** Called for two types that must be compatible. */
  onUnified?(one: Type, other: Type): void;
}

/** The limit to use in the place of `written`. A type never loses values. */
export const resizedLimit = (resizing: Resizing | undefined, declaration: Span, end: End, written: number): number =>
  Math[end === "low" ? "min" : "max"](written, resizing?.limitOf?.(declaration, end) ?? written);

/** Identifies a place in the text across lowerings. */
export const placeKey = ({ source, start, end }: Span): string => `${start} ${end} ${source.path}`;
