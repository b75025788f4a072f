/** Converts between text and the latin1 strings that hold bytes. */
import { hash } from "node:crypto";

export const bytesOf = (text: string): string => Buffer.from(text).toString("latin1");
export const textOf = (bytes: string): string => Buffer.from(bytes, "latin1").toString();

/** A short key for JSON data. */
export const digest = (...parts: readonly unknown[]): string => hash("sha1", JSON.stringify(parts), "base64");
