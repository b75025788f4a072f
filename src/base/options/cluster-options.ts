/** The options of the commands that run real nodes. */
import { group } from "./option.ts";
import * as shared from "./shared-options.ts";
import * as types from "./value-types.ts";

/** Parses an argument of `--wait` into a timer's name and its range of milliseconds. */
export function parseWait(text: string): readonly [string, readonly [from: number, to: number]] | undefined {
  const found = /^([\p{L}_][\p{L}\p{N}_-]*)=(\d{1,9})(?:(?:-|\.\.)(\d{1,9}))?$/u.exec(text);
  const [from, to] = [Number(found?.[2]), Number(found?.[3] ?? found?.[2])];
  return found && from <= to ? [found[1]!, [from, to]] : undefined;
}

const waits: types.ValueType = {
  ...types.texts,
  expected: "a timer name and milliseconds, such as `election=150..300`",
  isValid: (value) => types.isListOf(value, (item) => parseWait(String(item)) !== undefined),
};

/** The values of `--max-data`, in bytes. */
export const maxDataRange = { min: 2 ** 14, max: 2 ** 28 };

const dataSize: types.ValueType = {
  ...types.bytes,
  expectedText: "a size from 16KiB to 256MiB, such as `100MiB`",
  isValid: (value) => typeof value === "number" && value >= maxDataRange.min && value <= maxDataRange.max,
};

const system = {
  config: shared.config,
  set: shared.set,
  byzantine: shared.repeatable("--byzantine <node>", "run the protocol's Byzantine implementation on this node"),
  wait: {
    ...shared.repeatable("--wait <name=ms>", "duration of a named timer in milliseconds, e.g. election=150..300"),
    type: waits,
  },
  maxData: {
    flag: "--max-data <size>",
    type: dataSize,
    help: "limit for data that a protocol transfers in one message, such as a history (default: 16MiB)",
  },
};

export const node = {
  ...group("What to run", {
    node: {
      flag: "--node <name>",
      help: "this node's name, or its position in --peers starting at 1",
      isRequired: true,
    },
    peers: {
      flag: "--peers <addresses>",
      help: "addresses of all nodes, including this one, e.g. :7001,:7002,:7003 or s1=:7001,…",
      isRequired: true,
    },
    ...system,
    untilInputEnds: { flag: "--until-input-ends", help: "exit when stdin is closed" },
    // Only `cluster` passes these two: it sends the model instead of its file, and starts a node with some links cut.
    modelIsSent: { flag: "--model-is-sent" },
    cut: shared.repeatable("--cut <peer>"),
  }),
  ...group("Files", {
    data: { flag: "--data <folder>", writes: "state", help: "folder for the node's durable state", isRequired: true },
    key: {
      flag: "--key <file>",
      reads: true,
      help: "shared secret of nodes and clients, created if missing (default: `key` next to the data folder)",
    },
    traceFile: {
      flag: "--trace-file <file>",
      writes: "state",
      help: "log the node's transitions to this file as JSON Lines",
    },
  }),
  ...group("Testing", {
    loseUnsynced: { flag: "--lose-unsynced", help: "lose unsynced writes on a crash, as in a power failure" },
    dieAfter: { flag: "--die-after <n>", type: types.integer(0), help: "crash before effect or message number n + 1" },
  }),
};

export const cluster = {
  ...group("What to run", {
    nodes: {
      flag: "--nodes <n>",
      type: types.count,
      help: "number of nodes, for the process type whose count is a model parameter",
    },
    ...system,
  }),
  ...group("Files", {
    data: {
      flag: "--data <folder>",
      writes: "state",
      help: "folder for the nodes' durable state (default: a temporary folder, deleted on exit)",
    },
    key: {
      flag: "--key <file>",
      reads: true,
      help: "shared secret of nodes and clients, created if missing (default: `key` in the data folder)",
    },
    traceDir: {
      flag: "--trace-dir <folder>",
      writes: "logs",
      help: "write the logs of nodes and clients to this folder, and merge them into trace.jsonl",
    },
  }),
  ...group("Client", {
    connect: {
      flag: "--connect <addresses>",
      help: "connect to running nodes instead of starting them, e.g. :7001,:7002,:7003",
    },
    do: shared.repeatable("--do <commands>", 'run these commands and exit instead of prompting, e.g. "put x 1; get x"'),
    answerTimeout: {
      flag: "--answer-timeout <seconds>",
      type: types.seconds,
      help: "how long to wait for the response to a request (default: 10)",
    },
  }),
};
