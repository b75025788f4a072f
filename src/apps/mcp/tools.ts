/** The tools that stand for commands: what an agent reads about each, its arguments, and the command line that they mean. */
import { isAbsolute } from "node:path";
import * as z from "zod/v4";
import { settingTexts } from "../../api/internal/settings.ts";
import type { ToolCall } from "./call.ts";

export interface AgentTool<Result> {
  readonly description: string;
  readonly input: z.ZodType;
  /** It runs a program of the user, which may do anything. */
  readonly runsCode?: boolean;
  /** With what `input` has accepted. */
  use(given: unknown): Result;
}

export const agentTool = <Input extends z.ZodType, Result>(
  about: { readonly description: string; readonly input: Input; readonly runsCode?: boolean },
  use: (given: z.output<Input>) => Result,
): AgentTool<Result> => ({ ...about, use });

const word = (about: string) => z.string().min(1).optional().describe(about);
const count = (about: string) => z.int().min(1).optional().describe(about);

/** Together below the minute that clients wait by default. */
const seconds = z.number().positive().max(3600).default(25).describe("time limit for the verdict");
const suggestSeconds = z
  .number()
  .min(0)
  .max(3600)
  .default(20)
  .describe("time limit for finding checked edits; 0: none");
const set = z
  .record(z.string(), z.union([z.number(), z.boolean(), z.string()]))
  .default({})
  .describe('other parameters and fault budgets: {"N": 3, "crash.total": 1}');
const config = word("a `check` of the model (default: `default`)");
const model = {
  path: word("the .spec file"),
  text: z.string().optional().describe("the model's text, read in place of the file; nothing is written"),
};
const protocol = "the folder or file whose default export is { model, processes }";

/** With `=`, so that no value is taken for a flag. */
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
  // A file may be called like a command.
  const call = callOf([], options, [isAbsolute(path) ? path : `./${path}`], given);
  return text === undefined ? call : { ...call, unsaved: { path, text } };
}

export const commandTools: Readonly<Record<string, AgentTool<ToolCall>>> = {
  check: agentTool(
    {
      description:
        "Checks a model in every reachable state. Answers with the verdict and its bounds, mistakes with their fixes, or a counterexample with the places involved and suggested edits that were checked.",
      input: z
        .strictObject({
          ...model,
          config,
          set,
          only: z.array(z.string()).optional().describe("these properties only"),
          all: z.boolean().optional().describe("every `check` of the file, compared with what it expects"),
          fullStates: z.boolean().optional().describe("whole states in a counterexample, not only changes"),
          maxStates: count("stop after so many states"),
          seconds,
          suggestSeconds,
        })
        .refine(({ path, text }) => (path ?? text) !== undefined, "give `path` or `text`"),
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
        "Random runs, for what is too large to check: walks through a model (`path` or `text`), or a protocol's code in virtual time with faults (`protocol`). Finds bugs; proves nothing.",
      runsCode: true,
      input: z
        .strictObject({
          ...model,
          protocol: word(protocol),
          runs: count("how many (default: 10,000 walks, 100 seeds)"),
          depth: count("most states of a walk (default: 100)"),
          seed: z.int().min(0).optional().describe("the first seed"),
          config,
          set,
          seconds,
        })
        .refine(
          (given) => ((given.path ?? given.text) === undefined) !== (given.protocol === undefined),
          "give either `protocol`, or `path` or `text`",
        ),
    },
    ({ protocol, runs, depth, seed, ...given }) =>
      protocol === undefined
        ? callOfModel({ simulate: true, walks: runs, depth, seed }, given)
        : callOf(["simulate"], { seeds: runs ?? 100, seed }, [protocol], given),
  ),
  lockstep: agentTool(
    {
      description:
        "Holds code against its model, in every state that they can be in together. Answers with the first step that the model can't take: the values that differ, the places in model and code, and suggested edits of the code that were checked. Runs the code, and edited copies of it.",
      runsCode: true,
      input: z.strictObject({
        protocol: z.string().min(1).describe(`${protocol}; with \`run\`, a .spec file will do`),
        run: z.array(z.string()).optional().describe('programs that play processes: ["Server=python3 server.py"]'),
        model: word("another .spec file than the protocol's own"),
        config,
        set,
        maxPairs: count("stop after so many pairs of states"),
        seconds,
        suggestSeconds,
      }),
    },
    ({ protocol, run, model, maxPairs, ...given }) =>
      callOf(["lockstep"], { run, model, "max-pairs": maxPairs }, [protocol], given),
  ),
  conform: agentTool(
    {
      description:
        "Holds the log of a run against a model. Answers with the first line that the model can't explain, and why.",
      runsCode: true,
      input: z.strictObject({
        model: z.string().min(1).describe("the .spec file"),
        log: z.string().min(1).describe("the file of JSON Lines (`explain` docs/traces.md)"),
        map: word("a program that maps the log's names to the model's; it is run"),
        set,
        seconds,
      }),
    },
    ({ model, log, map, ...given }) => callOf(["conform"], { map }, [model, log], given),
  ),
  history: agentTool(
    {
      description:
        "Decides whether what clients saw is linearizable. Answers with the operation that fits into no order.",
      input: z.strictObject({
        path: z.string().min(1).describe("JSON Lines, or a history of Jepsen"),
        object: word("a .spec file with an `object`, or register, kv, queue, lock, counter (default: guessed)"),
        initial: word("what it holds at first, as JSON"),
        keyed: z.boolean().optional().describe("Jepsen's values are pairs of key and value"),
        seconds,
      }),
    },
    ({ path, object, initial, keyed, ...given }) => callOf(["history"], { object, initial, keyed }, [path], given),
  ),
};
