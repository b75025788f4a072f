/** The library names a file relative to the working directory if that is shorter, and the command as it was given. */
import { resolve } from "node:path";

export const withAbsoluteFiles = <Item extends { readonly file?: string }>(items: readonly Item[]): readonly Item[] =>
  items.map((item) => (item.file ? { ...item, file: resolve(item.file) } : item));
