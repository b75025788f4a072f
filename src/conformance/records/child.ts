/**
 * Decodes a file in a child process, and blocks until it has ended. Commands are synchronous, but a library is not.
 * The libraries also trust the lengths in a file, so a damaged one can make them loop or exhaust the heap.
 */
import { spawnSync } from "node:child_process";
import { deserialize, serialize } from "node:v8";
import type { Decoded, RecordFile } from "./record-file.ts";

/** The time limit: 30 seconds, and 5 more for each megabyte. */
const secondsFor = ({ content }: RecordFile): number => 30 + 5 * Math.floor(content.length / 2 ** 20);

/** `script` is the bundle of `record-decoder.ts`. */
export function decodeInChild(script: string, file: RecordFile, seconds = secondsFor(file)): Decoded {
  const { error, status, stdout } = spawnSync(process.execPath, [script], {
    input: serialize(file),
    stdio: ["pipe", "pipe", "ignore"],
    // A module that the user preloads could write to the standard output.
    env: { ...process.env, NODE_OPTIONS: undefined },
    maxBuffer: Number.POSITIVE_INFINITY,
    timeout: seconds * 1000,
    killSignal: "SIGKILL",
  });
  if (!error && status === 0) return deserialize(stdout) as Decoded;
  const isLate = (error as NodeJS.ErrnoException | undefined)?.code === "ETIMEDOUT";
  if (error && !isLate) return { problem: `${file.path}: cannot run the decoder: ${error.message}` };
  return {
    problem: `${file.path}: the file is damaged or too large: its decoder ${isLate ? `was stopped after ${seconds} s` : "crashed"}`,
    hint: "export it again, or split it",
  };
}
