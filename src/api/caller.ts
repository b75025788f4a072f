/** Who has called a function of the library: its models lie beside that file, and a failure shows that line. */
import { fileURLToPath } from "node:url";

export interface Caller {
  /** The lines of the stack, from the caller on. */
  readonly frames: string;
  readonly file?: string;
}

/** To be asked before anything is awaited: afterwards nobody knows. */
export function callerOf(called: (...given: never[]) => unknown): Caller {
  const place = { stack: "" };
  Error.captureStackTrace(place, called);
  const lines = place.stack.split("\n").filter((line) => /^\s+at /.test(line));
  const file = /(?:\(|at (?:async )?)((?:file:\/\/|\/|[A-Za-z]:\\).*?):\d+:\d+\)?$/.exec(lines[0] ?? "")?.[1];
  return {
    frames: lines.join("\n"),
    ...(file === undefined ? {} : { file: file.startsWith("file:") ? fileURLToPath(file) : file }),
  };
}

/** An error whose stack is the caller's, and not that of whoever found something out much later. */
export function errorAt({ frames }: Caller, message: string): Error {
  const error = new Error(message);
  error.stack = `Error: ${message}\n${frames}`;
  return error;
}
