/** The options of the commands and functions that work on models. */
import { group } from "./option.ts";
import * as shared from "./shared-options.ts";
import * as types from "./value-types.ts";

const traceView: types.ValueType = {
  ...types.record("`changes`, `full`, or steps such as `3-7`"),
  parse(text) {
    if (text === "changes" || text === "full") return { full: text === "full" };
    const range = /^(\d+)(?:-(\d+))?$/.exec(text);
    const [first, last] = [Number(range?.[1]), Number(range?.[2] ?? range?.[1])];
    return first <= last ? { full: false, first, last } : undefined;
  },
};

const symmetry = types.oneOf("off", "auto");

export const check = {
  ...group("What to check", {
    model: {
      flag: "--model <name>",
      type: types.names,
      library: types.text,
      help: "check only this model of the file",
      again: true,
    },
    config: {
      ...shared.config,
      type: types.names,
      help: "check this configuration",
      mcpHelp: "check this configuration instead of `default`",
    },
    set: shared.set,
    fault: shared.fault,
    only: {
      ...shared.repeatable(
        "--only <property>",
        "check only this property; for a `reachable` claim, also print a witness",
      ),
      library: { ...types.texts, expected: 'a list of property names, such as `["Agreement"]`' },
      again: true,
    },
    all: {
      flag: "-a, --all",
      help: "check every configuration except `deep` against its `expect` clause; for a theory, every model",
    },
    scenario: {
      flag: "--scenario <name>",
      type: types.names,
      help: "run only this scenario, without exploring the state space; `--config` and `--set` change its settings",
    },
    models: shared.repeatable(
      "--models <folder>",
      "folder of the models that claim the theories being checked (default: models/ next to their folder)",
    ),
    strict: shared.strict,
    mutate: {
      flag: "--mutate",
      library: types.boolean,
      help: "after a pass, report weak properties, and the edits of the model that no property notices",
    },
    grow: {
      ...shared.grow,
      flag: "--grow <size>",
      library: {
        ...types.texts,
        expected: 'a list of parameters and fault budgets, such as `["MaxTerm", "crash.total"]`',
      },
      help: 'look for violations with larger values of this parameter or fault budget, or with "", of none (default: walks beyond the bounds)',
      mcpHelp:
        "look for violations with larger values of these parameters or fault budgets (default: walks beyond the bounds)",
    },
    watch: { flag: "--watch", help: "check again whenever an input file changes" },
  }),
  maxStates: { ...shared.maxStates, again: true },
  maxDepth: { ...shared.maxDepth, again: true },
  maxTime: { ...shared.maxTime, type: types.positiveSeconds },
  maxMemory: shared.maxMemory,
  ...group("Search", {
    continue: { flag: "--continue", help: "continue after the first violation and report all of them", again: true },
    workers: {
      flag: "-w, --workers <n>",
      neutral: 1,
      type: types.count,
      library: types.count,
      help: "number of worker threads (default: one per CPU core, if memory allows)",
    },
    exact: {
      flag: "--exact",
      help: "store full states instead of 64-bit fingerprints; slower, but no hash collision can hide a state",
    },
    engine: {
      flag: "--engine <which>",
      type: types.oneOf("compiled", "interpreter"),
      default: "compiled",
      neutral: "compiled",
      help: "`compiled` (default), or `interpreter` for the slow reference interpreter",
      again: true,
    },
    symmetry: {
      flag: "--symmetry <use>",
      neutral: "off",
      type: symmetry,
      library: symmetry,
      help: "`auto` merges states that differ only by a permutation of members, where that is sound; large models get this by default, and `off` disables it",
      again: true,
    },
    reduce: {
      flag: "--reduce <use>",
      neutral: "off",
      type: types.oneOf("off", "auto"),
      library: types.oneOf("off", "auto"),
      help: "`off` disables dead-data removal and partial-order reduction, which large models get by default; `auto` removes dead data from the start",
      again: true,
    },
    audit: {
      flag: "--audit <use>",
      neutral: "off",
      type: types.oneOf("off", "auto"),
      library: types.oneOf("off", "auto"),
      help: "`auto` (default) compares the engine with the interpreter on a sample of states after each pass; `off` skips that, and the verdict says so",
      again: true,
    },
  }),
  ...group("Random runs", {
    simulate: {
      flag: "--simulate",
      library: types.boolean,
      help: "run random walks instead of an exhaustive search, for models that are too large",
      again: true,
    },
    guided: {
      flag: "--guided",
      library: types.boolean,
      help: "steer the walks towards rarely seen states, which finds deeper bugs",
      again: true,
    },
    walks: {
      flag: "--walks <n>",
      library: types.count,
      type: types.count,
      help: "number of random walks (default: 10,000, or 100,000 if guided)",
      again: true,
    },
    depth: {
      flag: "--depth <n>",
      library: types.count,
      type: types.count,
      help: "maximum number of states per walk (default: 100, or 200 if guided)",
      again: true,
    },
    sampleAbove: {
      flag: "--sample-above <n>",
      library: types.count,
      type: types.count,
      help: "walks sample a parameter or pick whose range has more values (default: 1,024)",
      again: true,
    },
    seed: {
      flag: "--seed <n>",
      library: types.integer(0),
      type: types.integer(0),
      help: "random seed for the fingerprints or for --simulate",
      again: true,
    },
  }),
  ...group("Disk and queue", {
    disk: {
      flag: "--disk <folder>",
      writes: "state",
      type: { ...types.path, expectedText: "a folder", parse: (folder: string) => folder },
      library: types.path,
      help: "spill to this folder when memory is short, and save checkpoints there",
    },
    resume: {
      flag: "--resume",
      library: types.boolean,
      help: "continue the search in the --disk folder from its last checkpoint",
    },
    checkpointEvery: {
      flag: "--checkpoint-every <seconds>",
      type: types.seconds,
      library: types.seconds,
      help: "time between checkpoints (default: so that they take at most a tenth of the time)",
    },
    queue: shared.queue("configurations, family members and random walks"),
  }),
  ...group("Counterexamples", {
    trace: {
      flag: "--trace <what>",
      type: traceView,
      default: { full: false },
      help: "how to print counterexamples: `changes` (default), `full` states and details, or a range of steps N-M",
    },
    traceOut: {
      flag: "--trace-out <file>",
      writes: "counterexample",
      help: "save the counterexample or witness (.itf.json)",
    },
    replay: {
      flag: "--replay <file>",
      reads: true,
      help: "run only the steps of a saved counterexample; it fails until the model is fixed, unless its configuration expects the violation (pass the model's path if it has moved)",
      mcpHelp: "a trace that `--trace-out` saved: follow its steps on the model, without a search",
      again: true,
    },
    asRun: {
      flag: "--as-run",
      help: "print the counterexample as a `run` scenario, which can be appended to the model",
    },
  }),
  ...shared.pictures,
  ...shared.reports,
  ...group("Output", {
    verbose: shared.verbose,
    profile: {
      flag: "--profile",
      help: "report how often each action is enabled and fires, the sizes of variables, and where time is spent",
    },
    coverage: shared.coverage("code that is never evaluated or never true"),
    dot: { flag: "--dot", help: "print the state graph of a small model in Graphviz format instead of checking it" },
    format: {
      flag: "--format <which>",
      neutral: "text",
      type: types.oneOf("text", "md", "html", "json"),
      help: "output format of the axiom table, when checking theories: `text` (default), `md`, `html` or `json`",
    },
  }),
  signal: shared.signal,
};

export const prove = {
  ...group("What to check", {
    model: {
      flag: "--model <name>",
      type: types.names,
      library: types.text,
      help: "prove only this model of the file",
      again: true,
    },
    config: {
      ...shared.config,
      type: types.names,
      library: types.text,
      help: "use this `proof` or `check`",
    },
    set: { ...shared.set, help: "fix a parameter at this value" },
    fault: { ...shared.fault, help: "override a fault budget, e.g. crash.total=any" },
    only: {
      ...check.only,
      flag: "--only <claim>",
      help: "prove only this property, lemma, loop invariant, `deadlock` or `noModelError`",
    },
    strict: shared.strict,
    action: {
      ...shared.repeatable("--action <name>", "try only the steps of this action, which proves no claim"),
      library: { ...types.texts, expected: 'a list of action names, such as `["Server.timeout"]`' },
      again: true,
    },
    all: { flag: "-a, --all", help: "prove every `proof` declaration" },
  }),
  ...group("Limits", {
    effort: {
      flag: "--effort <n>",
      type: types.count,
      library: types.count,
      help: "multiply the solver's limit for each query, and the budget for finding lemmas (default: 1)",
      again: true,
    },
  }),
  maxTime: { ...shared.maxTime, type: types.positiveSeconds },
  ...group("Search", {
    search: {
      flag: "--no-search",
      library: types.boolean,
      help: "do not search for lemmas if the induction fails",
      mcpHelp: "search for lemmas if the induction fails (default: true)",
      again: true,
    },
    save: {
      flag: "--save",
      library: types.boolean,
      help: "write NAME-proof.spec beside the model, or NAME-partial.spec if claims stay open",
    },
  }),
  ...group("Solver", {
    seed: { ...check.seed, help: "random seed for the solver and the searches (default: 0)" },
    z3: {
      flag: "--z3 <program>",
      library: types.text,
      help: "run this native Z3 instead of the packaged solver",
      again: true,
    },
    smt2: {
      flag: "--smt2 <folder>",
      writes: "queries",
      library: types.text,
      help: "write each obligation to this folder as SMT-LIB",
    },
  }),
  ...shared.reports,
  verbose: shared.verbose,
  signal: shared.signal,
};

export const load = { model: check.model, config: shared.config, set: shared.set, signal: shared.signal };

export const view = {
  config: { flag: "--config <name>", help: "configuration to select initially" },
  set: shared.set,
  fault: shared.fault,
  port: {
    flag: "--port <n>",
    type: types.integer(0),
    help: "port on localhost (default: 5625, or any free port if that is in use)",
  },
  noOpen: { flag: "--no-open", help: "print the URL without opening a browser" },
  out: {
    flag: "--out <folder>",
    writes: "site" as const,
    help: "export the web UI as a static site instead of serving it",
  },
};

export const evaluate = {
  trace: { flag: "--trace <file>", reads: true, help: "use a trace that --trace-out saved, with its configuration" },
  step: {
    flag: "--step <n>",
    type: types.integer(0),
    help: "use the state after this step of the trace (default: the last)",
  },
  model: { flag: "--model <name>", help: "the model to use, if the file has several" },
  config: { ...shared.config, help: "use this configuration instead of `default`" },
  set: shared.set,
  fault: shared.fault,
  maxTime: { ...shared.maxTime, help: "time limit for each expression" },
};

export const fmt = {
  check: { flag: "--check", help: "list the files that would change, and exit 1 if there are any" },
  ascii: { flag: "--ascii", help: "write operators in ASCII: `forall`, `in`" },
  unicode: { flag: "--unicode", help: "write operators as Unicode symbols: `∀`, `∈`" },
  write: { flag: "--write", help: "update the files in place instead of printing them" },
};
