/**
 * The MCP tools that wrap commands: their descriptions, their input schemas, and the command lines that they translate
 * to.
 */
import { isAbsolute } from "node:path";
import * as z from "zod/v4";
import { type CommandName, flagsFor } from "../../base/options/index.ts";
import { settingTexts } from "../../checker/driver/index.ts";
import type { ToolCall } from "./call.ts";
import { defaultSeconds, toolInput } from "./tool-options.ts";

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

const suggestSeconds = z
  .number()
  .min(0)
  .max(3600)
  .default(0)
  .describe("after a failure, search this long for verified edits that fix it, such as 20");
const set = z
  .record(z.string(), z.union([z.number(), z.boolean(), z.string()]))
  .default({})
  .describe('overrides for parameters and fault budgets: {"N": 3, "crash.total": 1}');
const model = {
  path: word("the .spec file"),
  text: z.string().optional().describe("model text to use instead of the file's content; nothing is written"),
};
const protocol = "the folder or file whose default export is { model, processes } or { model, system }";

interface Arguments {
  readonly maxTime?: number;
  readonly suggestSeconds?: number;
  readonly set?: z.output<typeof set>;
  readonly [option: string]: unknown;
}

/** Passes on the arguments that are options of `command`. */
function callOf(command: CommandName, operands: readonly string[], given: Arguments): ToolCall {
  const { maxTime = defaultSeconds, suggestSeconds } = given;
  const chosen = settingTexts(given.set ?? {});
  // In the form `--name=value`, a value cannot be mistaken for a flag.
  const flags = flagsFor(command, { ...given, ...chosen, maxTime }).map((words) => words.join("="));
  const args = [...(command === "check" ? [] : [command]), ...flags, "--", ...operands];
  return { args, seconds: maxTime, suggestSeconds, settings: [...chosen.set, ...chosen.fault] };
}

function callOfModel(
  given: Arguments & { readonly path?: string; readonly text?: string },
  command: "check" | "prove" = "check",
): ToolCall {
  const { path = "model.spec", text } = given;
  // The `./` prefix keeps a file name from being parsed as a subcommand.
  const call = callOf(command, [isAbsolute(path) ? path : `./${path}`], given);
  return text === undefined ? call : { ...call, unsaved: { path, text } };
}

const ignored = (given: Arguments, names: readonly string[], where: string): ToolCall["errors"] =>
  names
    .filter((name) => given[name])
    .map((name) => ({ rule: "ignored-option", message: `\`${name}\` has no effect ${where}` }));

export const commandTools: Readonly<Record<string, AgentTool<ToolCall>>> = {
  check: agentTool(
    {
      description:
        "Checks every reachable state of a model. Returns the verdict and its bounds, errors with their fixes, or a counterexample with source locations.",
      input: toolInput(
        "check",
        ["config", "only", "all", "mutate", "grow", "replay", "maxStates", "maxMemory", "reduce"],
        {
          ...model,
          set,
          fullStates: z.boolean().optional().describe("show full states in a counterexample, not only the changes"),
          suggestSeconds,
        },
      ).refine(({ path, text }) => (path ?? text) !== undefined, "pass `path` or `text`"),
    },
    (given) => callOfModel({ ...given, trace: given.fullStates && "full" }),
  ),
  prove: agentTool(
    {
      description:
        "Proves a model's invariants for all sizes, and temporal properties or `deadlock` if `only` names them. Includes a short `check`. Searches for lemmas. Returns what is proved, or a partial proof and a state that needs a `lemma` or a rank (`explain` models/prove).",
      input: toolInput("prove", ["config", "only", "action", "effort", "search"], { ...model, set }).refine(
        ({ path, text }) => (path ?? text) !== undefined,
        "pass `path` or `text`",
      ),
    },
    (given) => callOfModel(given, "prove"),
  ),
  simulate: agentTool(
    {
      description:
        "Random testing for systems too large to check exhaustively: random walks of a model (`path` or `text`), or a simulation of a protocol's code with faults (`protocol`), at several cluster sizes and with a sample of runs validated against the model. A real `system` gets random calls. Can find bugs, but proves nothing.",
      runsCode: true,
      input: toolInput("simulate", ["config", "grow", "seed", "validate"], {
        ...model,
        protocol: word(protocol),
        runs: count("number of runs (default: 10,000 walks or 100 seeds)"),
        guided: z.boolean().optional().describe("steer a model's walks towards rare states, to find deeper bugs"),
        depth: count("maximum number of states per walk (default: 100)"),
        set,
      }).refine(
        (given) => ((given.path ?? given.text) === undefined) !== (given.protocol === undefined),
        "pass either `protocol`, or `path` or `text`",
      ),
    },
    (given) =>
      given.protocol === undefined
        ? {
            ...callOfModel({ ...given, simulate: true, walks: given.runs, grow: undefined }),
            errors: ignored(given, ["validate", "grow"], "without `protocol`"),
          }
        : {
            ...callOf("simulate", [given.protocol], { ...given, seeds: given.runs ?? 100 }),
            errors: ignored(given, ["guided", "depth"], "with `protocol`"),
          },
  ),
  lockstep: agentTool(
    {
      description:
        "Checks code against its model in every reachable product state, or tests a real `system` by tours of the model. Returns the first step that the model does not allow, the values that differ, and source locations in the model and the code. Executes the code, and with `suggestSeconds` edited copies of it.",
      runsCode: true,
      input: toolInput("compare", ["run", "model", "config", "grow", "maxStates", "maxMemory"], {
        protocol: z.string().min(1).describe(`${protocol}, or a .spec file if \`run\` is given`),
        search: word(
          "one of the protocol's named `searches` (default: all, unless `config`, `set` or `model` is given)",
        ),
        set,
        suggestSeconds,
      }),
    },
    (given) => callOf("compare", [given.protocol], given),
  ),
  explore: agentTool(
    {
      description:
        "Searches ordinary async JavaScript or TypeScript for bugs by varying the order of its calls, timers, failures and crashes, without a model. Returns a failing trace with source lines, or a verdict that states what the search covered.",
      runsCode: true,
      input: toolInput("explore", ["only", "grow", "delays", "seeds", "maxStates", "maxMemory"], {
        path: z
          .string()
          .min(1)
          .describe("a module that exports { stores, nodes, faults, always } (`explain` code/explore)"),
      }),
    },
    (given) => callOf("explore", [given.path], given),
  ),
  conform: agentTool(
    {
      description:
        "Checks the log of a run against a model. Returns the first line that the model cannot explain, and why.",
      runsCode: true,
      input: toolInput("conform", ["map", "grow", "maxStates"], {
        model: z.string().min(1).describe("the .spec file"),
        log: z.string().min(1).describe("the log in JSON Lines format (`explain` reference/formats)"),
        set,
      }),
    },
    (given) => callOf("conform", [given.model, given.log], given),
  ),
  history: agentTool(
    {
      description:
        "Checks whether a history of client operations is linearizable, or satisfies an isolation level. Returns the failing operation or cycle.",
      input: toolInput("history", ["object", "isolation", "initial", "keyed", "maxStates"], {
        path: z.string().min(1).describe("the history, in JSON Lines or a Jepsen format"),
      }),
    },
    (given) => callOf("history", [given.path], given),
  ),
};
