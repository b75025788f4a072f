/**
 * All subcommands, in the order that `--help` lists them. They are loaded lazily, because loading all of them takes
 * longer than checking a small model.
 */
import type { Subcommand } from "../invocation/subcommand.ts";

interface SubcommandEntry {
  readonly group: "Commands for models" | "Commands for code and logs" | "Other commands";
  /** One short line for the list of commands. */
  readonly summary: string;
  load(): Promise<Subcommand>;
}

export const subcommands: ReadonlyMap<string, SubcommandEntry> = new Map(
  Object.entries<SubcommandEntry>({
    prove: {
      group: "Commands for models",
      summary: "prove a model's properties for all sizes, by induction",
      load: async () => (await import("./prove.ts")).prove,
    },
    new: {
      group: "Commands for models",
      summary: "create starter files for a model, system, protocol or service",
      load: async () => (await import("./new.ts")).newModel,
    },
    view: {
      group: "Commands for models",
      summary: "edit a model and step through its states in the browser",
      load: async () => (await import("./view.ts")).view,
    },
    fmt: { group: "Commands for models", summary: "format models", load: async () => (await import("./fmt.ts")).fmt },
    show: {
      group: "Commands for models",
      summary: "print a variant of a model in full",
      load: async () => (await import("./show.ts")).show,
    },
    eval: {
      group: "Commands for models",
      summary: "evaluate an expression in a state of a model",
      load: async () => (await import("./eval.ts")).evalCommand,
    },
    explore: {
      group: "Commands for code and logs",
      summary: "search async code for races and crash bugs; needs no model",
      load: async () => (await import("./explore.ts")).exploreCommand,
    },
    compare: {
      group: "Commands for code and logs",
      summary: "check a protocol or a real system against its model",
      load: async () => (await import("./compare.ts")).lockstep,
    },
    simulate: {
      group: "Commands for code and logs",
      summary: "test a protocol or a real system in random runs with faults",
      load: async () => (await import("./simulate.ts")).simulateCommand,
    },
    code: {
      group: "Commands for code and logs",
      summary: "check source text against a model, without running it",
      load: async () => (await import("./code.ts")).code,
    },
    types: {
      group: "Commands for code and logs",
      summary: "generate TypeScript types from a model",
      load: async () => (await import("./types.ts")).types,
    },
    cluster: {
      group: "Commands for code and logs",
      summary: "run a protocol as local processes, with a shell",
      load: async () => (await import("../cluster/cluster.ts")).cluster,
    },
    node: {
      group: "Commands for code and logs",
      summary: "run one node of a protocol",
      load: async () => (await import("../cluster/node.ts")).node,
    },
    conform: {
      group: "Commands for code and logs",
      summary: "check the log of a real run against a model",
      load: async () => (await import("./conform.ts")).conformCommand,
    },
    history: {
      group: "Commands for code and logs",
      summary: "check a history for linearizability or an isolation level",
      load: async () => (await import("./history.ts")).history,
    },
    merge: {
      group: "Commands for code and logs",
      summary: "merge the logs of several nodes",
      load: async () => (await import("../cluster/merge.ts")).merge,
    },
    explain: {
      group: "Other commands",
      summary: "explain a rule, keyword, term, option or exit code",
      load: async () => (await import("./explain.ts")).explainCommand,
    },
    worker: {
      group: "Other commands",
      summary: "run the jobs that --queue submits",
      load: async () => (await import("./worker.ts")).worker,
    },
    lsp: {
      group: "Other commands",
      summary: "run the language server for editors",
      load: async () => (await import("./lsp.ts")).lsp,
    },
    mcp: {
      group: "Other commands",
      summary: "run the MCP server for coding agents",
      load: async () => (await import("./mcp.ts")).mcp,
    },
  }),
);
