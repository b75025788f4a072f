/** The standard output and error of the real host. */
import { fstatSync } from "node:fs";
import { codeOf, reasonOf, writeWhole } from "../files/index.ts";
import type { Output } from "../output/report/index.ts";

/**
 * Wraps the standard output or error. If the reader of a pipe has gone, further output is dropped without an error. After
 * any other failure, the process exits with 70.
 */
export function standardStream(stream: NodeJS.WriteStream & { readonly fd?: number }): Output {
  let isOpen = true;
  let onClose = () => {};
  const close = (error: unknown) => {
    if (!isOpen) return;
    isOpen = false;
    onClose();
    if (codeOf(error) === "EPIPE") return;
    const tell = (line: string) => stream !== process.stderr && process.stderr.write(`${line}\n`);
    tell(`Cannot write to the standard output: ${reasonOf(error)}.`);
    process.once("exit", (code) => {
      tell(`The output is incomplete, so the exit code is 70 instead of ${process.exitCode ?? code}.`);
      process.exitCode = 70;
    });
  };
  stream.on("error", close);
  // Node's stream for a file ignores a partial write, which is how a disk fills up.
  const file = isFile(stream.fd) ? stream.fd : undefined;
  const write = stream.write.bind(stream);
  return {
    write(text) {
      if (!isOpen) return;
      if (file === undefined) return void write(text);
      try {
        writeWhole(file, Buffer.from(text));
      } catch (error) {
        close(error);
      }
    },
    closed: new Promise((resolve) => (onClose = resolve)),
    isTerminal: stream.isTTY === true,
    isFile: file !== undefined,
    get columns() {
      const configured = Number(process.env.COLUMNS);
      return stream.columns ?? (Number.isInteger(configured) && configured > 0 ? configured : 80);
    },
  };
}

function isFile(descriptor: number | undefined): boolean {
  try {
    // After a plain stat of a pipe, Node's `require` stops following symbolic links, because they share a buffer.
    return descriptor !== undefined && fstatSync(descriptor, { bigint: true }).isFile();
  } catch {
    return false; // Windows has no status for some consoles.
  }
}

/** Sends what the user's code prints to the standard error. An existing `standardStream` keeps its target. */
export function reserveOutput(): void {
  process.stdout.write = process.stderr.write.bind(process.stderr);
}
