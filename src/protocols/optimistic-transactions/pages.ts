/**
 * Maps keys to pages by hash, and pages to stores round-robin. Pages are the paper's objects (§2). A page has a version
 * regardless of which keys it contains, so reads of absent keys are validated too.
 */
import type { NodeContext } from "lockstep";

export interface Page {
  /** The number of times that the page has been written. */
  readonly version: number;
  readonly entries: readonly (readonly [key: string, value: unknown])[];
}

/** The keys that a transaction needs from a page. */
export interface Copy {
  readonly version: number;
  /** Null if they do not fit in a message. */
  readonly entries: Page["entries"] | null;
}

/** Copies by page name: `p1`, `p2`, … */
export type Pages = { readonly [page: string]: Copy };

/** A write of a page: its next version, and the keys that change. The value `null` deletes a key. */
export interface Write {
  readonly version: number;
  readonly changes: Page["entries"];
}

export type Writes = { readonly [page: string]: Write };

export function pageOf(key: string, { parameters }: NodeContext): string {
  const hash = [...key].reduce((sum, letter) => (31 * sum + letter.codePointAt(0)!) >>> 0, 0);
  return `p${(hash % parameters.Pages) + 1}`;
}

export const homeOf = (page: string, { nodes: { Store } }: NodeContext): string =>
  Store[(Number(page.slice(1)) - 1) % Store.length];

export const versionsOf = (pages: {
  readonly [page: string]: { readonly version: number };
}): { readonly [page: string]: number } =>
  Object.fromEntries(Object.entries(pages).map(([page, { version }]) => [page, version]));
