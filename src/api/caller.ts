/** Finds the caller of a library function. Models are resolved relative to its file, and errors point at its line. */

import { normalize } from "node:path";
import { fileURLToPath } from "node:url";
import { secretMask } from "../host/secrets.ts";
import { quoteCiCommands } from "../output/report/index.ts";

export interface Caller {
  /** The stack frames from the caller upwards. */
  readonly frames: string;
  readonly file?: string;
}

export type LibraryFunction = (...given: never[]) => unknown;

/** Set while a wrapper calls a library function. */
let wrapped: { readonly called: LibraryFunction; readonly wrapper: LibraryFunction } | undefined;

/** Calls `called` so that its caller is that of `wrapper`. */
export function callThrough(wrapper: LibraryFunction, called: LibraryFunction, given: never[]): unknown {
  wrapped = { called, wrapper };
  try {
    return called(...given);
  } finally {
    wrapped = undefined;
  }
}

/** Captures the caller of `called`. Must run before the first `await`, which discards the stack. */
export function callerOf(called: LibraryFunction): Caller {
  const holder = { stack: "" };
  Error.captureStackTrace(holder, wrapped?.called === called ? wrapped.wrapper : called);
  const lines = holder.stack.split("\n").filter((line) => /^\s+at /.test(line));
  const file = /(?:\(|at (?:async )?)((?:file:\/\/|(?:[A-Za-z]:)?[\\/]).*?):\d+:\d+\)?$/.exec(lines[0] ?? "")?.[1];
  return {
    frames: lines.join("\n"),
    ...(file === undefined ? {} : { file: file.startsWith("file:") ? fileURLToPath(file) : normalize(file) }),
  };
}

/** Creates an error with the caller's stack trace instead of that of the asynchronous code that found the problem. */
export function errorAt({ frames }: Caller, text: string): Error {
  // A test runner prints it.
  const message = quoteCiCommands(secretMask().certain.text(text));
  const error = new Error(message);
  error.stack = `Error: ${message}\n${frames}`;
  return error;
}
