/** Holds the code of a protocol against its model as it lies in a file: for tests, which call a function, and for the command. */
import {
  type CodeAndModel,
  compareWithModel,
  type PartingScene,
  type Protocol,
  problemWithMessages,
  problemWithPlay,
} from "../../lockstep/index.ts";
import type { ComparisonResult } from "../../report/conform/index.ts";
import type { Diagnostic } from "../../source/index.ts";
import type { Files } from "../host/files.ts";
import { enlarged, jobsOf, type ModelChoice } from "./jobs.ts";

export interface ComparisonQuestion extends Pick<CodeAndModel, "goesOn"> {
  readonly protocol: Protocol;
  /** The path of the model. */
  readonly path: string;
  /** What is said of the model beside the protocol. */
  readonly choice?: ModelChoice;
  readonly files: Files;
  /** What the code is called. */
  readonly name?: string;
  /** One way to take, and no other. */
  readonly replay?: readonly string[] | undefined;
}

export interface ComparedFile {
  readonly result: ComparisonResult;
  readonly isComplete: boolean;
  /** To a violation, to be replayed. */
  readonly way?: readonly string[] | undefined;
  readonly scene?: PartingScene | undefined;
}

export async function compareFile({ protocol, path, choice, files, name, replay, goesOn }: ComparisonQuestion): Promise<
  | { readonly diagnostics: readonly Diagnostic[] }
  /** Why this code can't be held against this model, in one sentence. */
  | { readonly problem: string }
  | ComparedFile
> {
  const { config, set, processes } = protocol;
  const meant = { config, set, ...choice };
  const selected = jobsOf(path, meant, files);
  if ("diagnostics" in selected) return selected;
  const [job] = selected.jobs;
  const { model } = job;
  const problem = problemWithPlay(model, processes, protocol.goal) ?? problemWithMessages(model, protocol);
  if (problem !== undefined) return { problem };
  let isStopped = false;
  const outcome = await compareWithModel({
    protocol,
    model,
    larger: () => enlarged(job, meant, files),
    replay,
    goesOn: async (figures) => {
      isStopped = !(await goesOn(figures));
      return !isStopped;
    },
  });
  const { account, isComplete, way } = outcome;
  const isEnough = isComplete || (protocol.partial && !isStopped);
  const limit = account || !isComplete || replay ? undefined : vacuity(outcome);
  const result: ComparisonResult = {
    code: name ?? Object.keys(processes).join(", "),
    model,
    name: job.name,
    file: path,
    configuration: job.configuration.name,
    // So many pairs may be enough; what somebody has stopped is not.
    kind: account ? "violated" : isEnough && limit === undefined ? "holds" : "inconclusive",
    figures: outcome,
    ...(account ? { account } : {}),
    ...(limit === undefined ? {} : { limit }),
  };
  return { result, isComplete, way, scene: outcome.scene };
}

/** Why code that does nothing wrong does nothing at all that could be compared. */
function vacuity({ steps, cut }: ComparisonResult["figures"]): string | undefined {
  if (steps > 0) return undefined;
  return cut > 0
    ? "no step of the code is within the bounds of the model, which have to be larger"
    : "the code does nothing, whatever comes to it";
}
