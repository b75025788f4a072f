/** Inspects values of unknown type, such as parsed input and whatever was thrown. */
import { isError } from "./built-in-values.ts";

export const isRecord = (data: unknown): data is { readonly [name: string]: unknown } =>
  typeof data === "object" && data !== null && !Array.isArray(data);

export const errorMessage = (error: unknown): string => (isError(error) ? error.message : String(error));
