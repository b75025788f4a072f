/** The options of the commands that read logs and histories. */
import { group, repeated } from "./option.ts";
import * as shared from "./shared-options.ts";
import * as types from "./value-types.ts";

export const conform = {
  ...group(
    "Input",
    repeated({
      map: {
        flag: "--map <file.ts>",
        reads: true,
        help: "module that maps the log's lines or names to the model; it is executed",
      },
      mapping: { library: types.record("a mapping, such as `{ read, lag }`") },
      set: { ...shared.set, help: "set a parameter that is missing from the log's header" },
      grow: shared.grow,
      fault: { ...shared.fault, help: "allow a fault that may have occurred, e.g. restart.total=2" },
      strict: shared.strict,
    }),
  ),
  ...group("Limits", {
    maxStates: {
      ...shared.maxStates,
      help: "maximum number of search nodes (default: 1,000,000), or with `read`, of steps per key (50,000)",
    },
    signal: shared.signal,
    maxTime: { ...shared.maxTime, type: types.positiveSeconds },
    gap: {
      flag: "--gap <n>",
      again: true,
      library: types.integer(0),
      type: types.integer(0),
      help: "maximum number of missing events in an open-ended gap, or in one key (default: 8)",
    },
    work: {
      flag: "--work <n>",
      type: types.integer(0),
      help: "skip states so that invariants are evaluated about this many times (default: check every state)",
    },
  }),
  ...shared.pictures,
  ...shared.reports,
  verbose: shared.verbose,
  ...group("Output", {
    advise: { flag: "--advise", help: "suggest the unlogged variable whose logging would shrink the search most" },
  }),
};

/** A name may be written as an EDN keyword. */
const withoutColon = (name: string): string => name.trim().replace(/^:/, "");
const name: types.ValueType = { ...types.text, parse: withoutColon };
const names: types.ValueType = {
  ...types.texts,
  parse: (text, before: readonly string[] = []) => [...before, ...text.split(",").map(withoutColon)],
};

export const history = {
  ...group(
    "What to check",
    repeated({
      object: {
        flag: "-o, --object <name>",
        reads: true,
        help: "sequential specification of the object: a .spec file, or one of register, store, queue, lock, counter, registers, leased-lock, set, lists, mutex",
      },
      strict: { ...shared.strict, library: undefined },
      isolation: {
        flag: "--isolation <level>",
        type: types.oneOf(
          "read-committed",
          "snapshot-isolation",
          "strong-session-snapshot-isolation",
          "repeatable-read",
          "serializable",
          "strong-session-serializable",
          "strict-serializable",
        ),
        help: "level that transactions must satisfy: read-committed, snapshot-isolation, strong-session-snapshot-isolation, repeatable-read, serializable, strong-session-serializable or strict-serializable (default)",
      },
      initial: { flag: "--initial <value>", help: "initial value of the object, as JSON or a plain string" },
    }),
  ),
  ...group(
    "Input",
    repeated({
      keyed: { flag: "--keyed", help: "in Jepsen formats, values are key-value pairs (default: detected)" },
      noKeyed: { flag: "--no-keyed", help: "values do not contain keys" },
      keyField: { flag: "--key-field <name>", type: name, help: "argument that holds the key (default: key)" },
      resultField: {
        flag: "--result-field <name>",
        type: name,
        help: "field that holds the result, if results are records",
      },
      ignoreField: { flag: "--ignore-field <name>", type: names, help: "ignore this argument or result field" },
      ignoreResult: {
        flag: "--ignore-result <operation>",
        type: names,
        help: "treat every result of this operation as success",
      },
      ignoreNilReads: { flag: "--ignore-nil-reads", help: "treat a read of nil as an unknown value, as Knossos does" },
      order: {
        flag: "--order <order>",
        type: types.oneOf("lines", "time"),
        help: "order events by `lines` or by `time` (default: both, which must give the same verdict)",
      },
    }),
  ),
  maxStates: { ...shared.maxStates, help: "maximum number of configurations to search (default: 20 million)" },
  maxTime: shared.maxTime,
  ...shared.pictures,
  ...shared.reports,
  verbose: shared.verbose,
  ...group("Output", {
    svg: {
      flag: "--svg <file>",
      writes: "svg",
      help: "write an SVG timeline that shows the linearization or the violation",
    },
  }),
};

export const merge = {
  out: { flag: "--out <file>", writes: "merged log" as const, help: "output file", isRequired: true },
};
