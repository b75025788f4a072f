/** The rows of the option table that several commands have. */
import { group, type OptionSpec } from "./option.ts";
import * as types from "./value-types.ts";

export const repeatable = (flag: string, help?: string): OptionSpec => ({ flag, help, type: types.texts, default: [] });

export const settings = types.record("an object such as `{ Clients: 3 }`");

export const { config, set, fault } = group("What to check", {
  config: {
    flag: "-c, --config <name>",
    library: types.text,
    help: "use this configuration of the model",
    again: true,
  },
  set: {
    ...repeatable("-s, --set <parameter=value>", "override a parameter"),
    library: settings,
    again: true,
  },
  fault: {
    ...repeatable("-f, --fault <fault.setting=value>", "override a fault budget, e.g. crash.total=1"),
    again: true,
  },
});

export const grow: OptionSpec = {
  flag: "--grow <parameter>",
  type: {
    ...types.texts,
    mayBeEmpty: true,
    parse: (name, before: readonly string[] = []) => (name === "" ? before : [...before, name]),
  },
  library: { ...types.texts, expected: 'a list of parameters, such as `["MaxTerm", "MaxLog"]`' },
  help: 'let these parameters grow to fit a run; every other number is then a rule, and with "", all are',
  mcpHelp:
    "the only parameters that may grow to fit a run; every other number is then a rule. Without it, a run that exceeds a size is undecided",
  group: "What to check",
  again: true,
};

export const strict: OptionSpec = {
  flag: "--strict",
  library: types.boolean,
  help: "also fail on advice (exit 15)",
  group: "What to check",
};

export const { maxStates, maxDepth, maxTime, maxMemory } = group("Limits", {
  maxStates: {
    flag: "--max-states <n>",
    type: types.limit,
    library: types.limit,
    help: "maximum number of states to explore",
  },
  maxDepth: {
    flag: "--max-depth <n>",
    type: types.limit,
    library: types.limit,
    help: "maximum search depth; the initial state has depth 1",
  },
  maxTime: {
    flag: "--max-time <seconds>",
    type: types.seconds,
    library: types.seconds,
    help: "time limit in seconds",
  },
  maxMemory: {
    flag: "--max-memory <size>",
    type: types.bytes,
    library: types.bytes,
    help: "memory limit for the search, e.g. 2GiB or 500MB (default: 70% of free memory)",
    mcpHelp: "memory limit for the search, in bytes",
  },
});

export const signal: OptionSpec = { library: types.signal };

/** `work` names what becomes jobs. */
export const queue = (work: string): OptionSpec => ({
  flag: "--queue <url>",
  help: `run ${work} as jobs on the workers of this Redis server, e.g. redis://host:6379`,
});

export const processes = (work: string): OptionSpec => ({
  flag: "-w, --workers <n>",
  neutral: 1,
  type: types.count,
  help: `number of local processes that run ${work} (default: one per CPU core, if memory allows)`,
});

export const coverage = (what: string): OptionSpec => ({
  flag: "--coverage [file.lcov]",
  writes: "lcov",
  help: `report ${what}; also write LCOV if a .lcov or .info file is given`,
  group: "Output",
});

export const verbose: OptionSpec = {
  flag: "--verbose",
  help: "also print the statistics of the search, and shorten no list",
  group: "Output",
};

export const pictures = group("Counterexamples", {
  html: {
    flag: "--html <file>",
    writes: "html",
    help: "save the result as a standalone HTML page with interactive traces",
  },
  mermaid: {
    flag: "--mermaid",
    help: "print the trace as a Mermaid sequence diagram; other output goes to stderr",
  },
});

export const reports = group("Output", {
  json: { flag: "--json", help: "print one JSON document instead of text" },
  quiet: { flag: "-q, --quiet", help: "print only violations and errors" },
  junit: { flag: "--junit <file>", writes: "junit", help: "write a JUnit XML report with one test case per check" },
  sarif: {
    flag: "--sarif <file>",
    writes: "sarif",
    help: "write the problems found as SARIF 2.1.0, for code scanning",
  },
});
