/** Lets a test write paths with forward slashes on every platform. */
import { sep } from "node:path";

/** Replaces Windows' separators in a path, or in a text that has no other backslashes. */
export const withSlashes = (text: string): string => text.replaceAll(sep, "/");
