/** The types with which a protocol extends the shell of `check cluster`: its own commands, and membership changes. */
// biome-ignore-all lint/suspicious/noExplicitAny: without generated types, users must be able to access any field of their data
import type { Ask, Client } from "./client.ts";
import type { NodeContext } from "./process.ts";

/**
 * A shell command that a protocol defines.
 *
 * @example
 * const where: Command = {
 *   usage: "where KEY",
 *   help: "print the node that owns a key",
 *   *run([key]) {
 *     const response = yield { to: "controller", request: { type: "locate", key }, within: 2000 };
 *     return response?.owner;
 *   },
 * };
 */
export interface Command {
  /**
   * The command's name and arguments, such as `submit JOB FILE [OUTPUT]` or `send NODE TEXT...`. The shell rejects a
   * call with the wrong number of words.
   */
  readonly usage: string;
  /** The description that `help` prints. */
  readonly help: string;
  /** Runs without using one of the model's client processes. The command can then send no message of the model. */
  readonly anonymous?: boolean;
  /** Runs the command. `words` are its arguments. */
  run(words: readonly string[], client: CommandClient): CommandRun;
}

/**
 * A running command. Like a workload, it yields requests, and each `yield` evaluates to the next message for the
 * client, or to `undefined` after a timeout. It returns the lines to print, or `undefined` if it got no answer.
 */
export type CommandRun = Generator<Ask, string | readonly string[] | undefined, any>;

/** The client that runs a {@link Command}. */
export interface CommandClient extends Client {
  /** The name before the command, as in `ann: set limit 5`. If given, it is also the client's `name`. */
  readonly user: string | undefined;
  /** An identifier that no other client has, even in another run of the shell. `operation` counts within it. */
  readonly session: string;
  /** Returns a new sequence number, for a command that performs more than one operation. */
  nextOperation(): number;
  /** The time in milliseconds, on a monotonic clock. */
  now(): number;
  /** Prints a line immediately. */
  print(line: string): void;
  /** Lets the shell continue, while this command runs until it returns, until `stop`, or until the shell exits. */
  detach(): void;
  /** Reads a text file, plain or gzip, in the encodings of logs. If that fails, the command ends with a usage error. */
  readFile(path: string): string;
  /**
   * Reads all records of a JSON, CSV, Avro or Parquet file, which may be compressed with gzip. If the file is unreadable
   * or malformed, the command ends with a usage error. Lockstep always provides this method; a client that a test builds
   * may omit it.
   */
  readRecords?(path: string, options: RecordOptions): readonly FileRecord[];
  /**
   * Creates a file, or replaces one that this command has read or this shell has written. For any other file with a
   * different content, or if the write fails, the command ends with a usage error.
   */
  writeFile(path: string, text: string): void;
  /** Ends the command with a usage error. */
  reject(message: string, hint?: string): never;
  /** Ends the command as refused or not carried out. */
  fail(message: string): never;
}

/** The format of a file of records, and the top-level fields to read. All other fields are ignored. */
export interface RecordOptions {
  /**
   * - `json`: one array of objects, or one object on each line. Integers above 2^53 are rounded.
   * - `csv`: a header that names the columns, and cells that are separated by commas and may be quoted.
   * - `avro`: an object container file, with the codec `null`, `deflate` or `snappy`. A logical type is read as the type
   *   that stores it, so a decimal is returned as bytes.
   * - `parquet`: with Snappy, gzip, Zstandard, Brotli, LZ4 or no compression. A timestamp or date is the integer that
   *   stores it (nanoseconds for `INT96`), and a decimal is rounded to a number.
   *
   * Damage that leaves a file well-formed can go unnoticed, as when an Avro file is cut exactly at the end of a block.
   * Checksums within Zstandard data are not verified.
   */
  readonly format: "json" | "csv" | "avro" | "parquet";
  /** The fields that each record must have. A null or an empty cell counts as missing. */
  readonly required: readonly string[];
  /** The fields that a record may have (default: none). */
  readonly optional?: readonly string[];
}

/** A record of a file. */
export interface FileRecord {
  /** Its position, with which to begin an error message: `events.csv:3` or `events.avro: record 2`. */
  readonly place: string;
  /** The wanted fields that it has. A cell of CSV is a string, and a 64-bit integer of Avro or Parquet is a `bigint`. */
  readonly fields: { readonly [name: string]: unknown };
}

/** How a protocol adds and removes nodes, for the shell commands `join NODE` and `leave NODE`. */
export interface Membership {
  /**
   * The nodes that start with a new cluster (default: all). The others have no process until they join. With `--data`,
   * every node that has run before starts too.
   */
  initial?(nodes: Client["nodes"], parameters: NodeContext["parameters"]): readonly string[];
  /** Adds a node. The shell first starts the node's process, unless it is running. */
  join(node: string, client: CommandClient): CommandRun;
  /** Removes a node. If that succeeds, the shell stops the node's process. */
  leave(node: string, client: CommandClient): CommandRun;
  /**
   * Whether simulation gives each seed a second run, in which up to eight changes are made, one at a time (default:
   * true). All nodes run throughout it, whether or not they have joined, and a command that throws is a violation. If
   * the model has crashes without a restart, that run has no crashes.
   */
  readonly simulate?: boolean;
}

/** The shell's own commands, whose names a protocol cannot use. */
export const builtInCommands: readonly string[] =
  "cut exit heal help join kill leave load nodes pause quit resume start status stop wait wipe".split(" ");
