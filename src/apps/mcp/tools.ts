/**
 * The MCP tools that wrap commands: their descriptions, their input schemas, and the command lines that they translate
 * to.
 */
import { isAbsolute } from "node:path";
import * as z from "zod/v4";
import { settingTexts } from "../../api/internal/settings.ts";
import type { ToolCall } from "./call.ts";

export interface AgentTool<Result> {
  readonly description: string;
  readonly input: z.ZodType;
  /** Whether the tool executes user code, which can have arbitrary side effects. */
  readonly runsCode?: boolean;
  /** Called with arguments that `input` has validated. */
  use(given: unknown): Result;
}

export const agentTool = <Input extends z.ZodType, Result>(
  about: { readonly description: string; readonly input: Input; readonly runsCode?: boolean },
  use: (given: z.output<Input>) => Result,
): AgentTool<Result> => ({ ...about, use });

const word = (about: string) => z.string().min(1).optional().describe(about);
const count = (about: string) => z.int().min(1).optional().describe(about);

/** The two default time limits add up to less than one minute, the default timeout of MCP clients. */
const seconds = z.number().positive().max(3600).default(25).describe("time limit for the verdict");
const suggestSeconds = z
  .number()
  .min(0)
  .max(3600)
  .default(20)
  .describe("time limit for finding verified edits; 0 disables suggestions");
const set = z
  .record(z.string(), z.union([z.number(), z.boolean(), z.string()]))
  .default({})
  .describe('overrides for parameters and fault budgets: {"N": 3, "crash.total": 1}');
const config = word("name of a `check` configuration in the model (default: `default`)");
const model = {
  path: word("the .spec file"),
  text: z.string().optional().describe("model text to use instead of the file's content; nothing is written"),
};
const protocol = "the folder or file whose default export is { model, processes }";

/** Formats options as `--name=value`, so that a value cannot be mistaken for a flag. */
const flags = (values: Readonly<Record<string, unknown>>): readonly string[] =>
  Object.entries(values).flatMap(([name, value]) =>
    [value]
      .flat()
      .flatMap((one) => (one === undefined || one === false ? [] : one === true ? `--${name}` : `--${name}=${one}`)),
  );

interface Common {
  readonly seconds: number;
  readonly suggestSeconds?: number;
  readonly config?: string;
  readonly set?: z.output<typeof set>;
}

function callOf(command: readonly string[], options: object, operands: readonly string[], given: Common): ToolCall {
  const { seconds, suggestSeconds = 0, config } = given;
  const chosen = { config, ...settingTexts(given.set ?? {}) };
  const args = [...command, ...flags({ ...options, ...chosen, "max-time": seconds }), "--", ...operands];
  return { args, seconds, suggestSeconds, settings: [...chosen.set, ...chosen.fault] };
}

function callOfModel(options: object, given: Common & { readonly path?: string; readonly text?: string }): ToolCall {
  const { path = "model.spec", text } = given;
  // The `./` prefix keeps a file name from being parsed as a subcommand.
  const call = callOf([], options, [isAbsolute(path) ? path : `./${path}`], given);
  return text === undefined ? call : { ...call, unsaved: { path, text } };
}

export const commandTools: Readonly<Record<string, AgentTool<ToolCall>>> = {
  check: agentTool(
    {
      description:
        "Checks every reachable state of a model. Returns the verdict and its bounds, errors with their fixes, or a counterexample with source locations and verified suggested edits.",
      input: z
        .strictObject({
          ...model,
          config,
          set,
          only: z.array(z.string()).optional().describe("check only these properties"),
          all: z.boolean().optional().describe("check every configuration in the file against its expected verdict"),
          fullStates: z.boolean().optional().describe("show full states in a counterexample, not only the changes"),
          maxStates: count("maximum number of states to explore"),
          seconds,
          suggestSeconds,
        })
        .refine(({ path, text }) => (path ?? text) !== undefined, "pass `path` or `text`"),
    },
    (given) =>
      callOfModel(
        { only: given.only, all: given.all, "max-states": given.maxStates, trace: given.fullStates && "full" },
        given,
      ),
  ),
  simulate: agentTool(
    {
      description:
        "Random testing for systems too large to check exhaustively: random walks of a model (`path` or `text`), or a simulation of a protocol's code with faults (`protocol`), at several cluster sizes and with a sample of runs validated against the model. Can find bugs, but proves nothing.",
      runsCode: true,
      input: z
        .strictObject({
          ...model,
          protocol: word(protocol),
          runs: count("number of runs (default: 10,000 walks or 100 seeds)"),
          depth: count("maximum number of states per walk (default: 100)"),
          seed: z.int().min(0).optional().describe("the first seed"),
          validate: z
            .enum(["sample", "all", "none"])
            .optional()
            .describe("for `protocol`: the runs to validate against the model"),
          config,
          set,
          seconds,
        })
        .refine(
          (given) => ((given.path ?? given.text) === undefined) !== (given.protocol === undefined),
          "pass either `protocol`, or `path` or `text`",
        ),
    },
    ({ protocol, runs, depth, seed, validate, ...given }) =>
      protocol === undefined
        ? callOfModel({ simulate: true, walks: runs, depth, seed }, given)
        : callOf(["simulate"], { seeds: runs ?? 100, seed, validate }, [protocol], given),
  ),
  lockstep: agentTool(
    {
      description:
        "Checks code against its model in every reachable product state. Returns the first step that the model does not allow, the values that differ, source locations in the model and the code, and verified suggested edits to the code. Executes the code and edited copies of it.",
      runsCode: true,
      input: z.strictObject({
        protocol: z.string().min(1).describe(`${protocol}, or a .spec file if \`run\` is given`),
        run: z
          .array(z.string())
          .optional()
          .describe('external programs that implement processes: ["Server=python3 server.py"]'),
        model: word("a .spec file to use instead of the protocol's own model"),
        search: word(
          "one of the protocol's named `searches` (default: all, unless `config`, `set` or `model` is given)",
        ),
        config,
        set,
        maxPairs: count("maximum number of product states to explore in each search"),
        seconds,
        suggestSeconds,
      }),
    },
    ({ protocol, run, model, search, maxPairs, ...given }) =>
      callOf(["lockstep"], { run, model, search, "max-pairs": maxPairs }, [protocol], given),
  ),
  explore: agentTool(
    {
      description:
        "Runs ordinary async JavaScript or TypeScript in every order of its calls, timers, failures and crashes, without a model. Returns a shortest failing trace with source lines.",
      runsCode: true,
      input: z.strictObject({
        path: z
          .string()
          .min(1)
          .describe("a module that exports { stores, nodes, faults, always } (`explain` docs/code/explore.md)"),
        only: word("the export to explore (default: all)"),
        seeds: count("make this many random runs instead"),
        maxStates: count("maximum number of states to explore"),
        seconds,
      }),
    },
    ({ path, only, seeds, maxStates, ...given }) =>
      callOf(["explore"], { only, seeds, "max-states": maxStates }, [path], given),
  ),
  conform: agentTool(
    {
      description:
        "Checks the log of a run against a model. Returns the first line that the model cannot explain, and why.",
      runsCode: true,
      input: z.strictObject({
        model: z.string().min(1).describe("the .spec file"),
        log: z.string().min(1).describe("the log in JSON Lines format (`explain` docs/reference/formats.md)"),
        map: word("a module that maps the log's names to the model's; it is executed"),
        set,
        seconds,
      }),
    },
    ({ model, log, map, ...given }) => callOf(["conform"], { map }, [model, log], given),
  ),
  history: agentTool(
    {
      description:
        "Checks whether a history of client operations is linearizable. Returns the operation that cannot be linearized.",
      input: z.strictObject({
        path: z.string().min(1).describe("the history, in JSON Lines or a Jepsen format"),
        object: word("a .spec file with an `object`, or register, kv, queue, lock, counter (default: inferred)"),
        initial: word("initial value of the object, as JSON"),
        keyed: z.boolean().optional().describe("the values in a Jepsen history are key-value pairs"),
        seconds,
      }),
    },
    ({ path, object, initial, keyed, ...given }) => callOf(["history"], { object, initial, keyed }, [path], given),
  ),
};
