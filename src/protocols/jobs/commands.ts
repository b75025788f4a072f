/** The commands of `check cluster jobs`. */
import type { CommandClient, Protocol } from "lockstep";
import { awaitEnd, describe, discard, download, patience, submit } from "./client.ts";
import type { Summary } from "./messages.ts";
import { type Input, InputError, type Program, quoted } from "./program.ts";
import { programs } from "./programs.ts";

/** A task's split, and its output, must each fit in a message. */
const maxSplitLength = 8_000_000;
const maxPrintedLines = 40;

const usages = [...programs]
  .map(([name, { argument }]) => `${name} FILE${argument ? ` [${argument}]` : ""}`)
  .join(", ");
const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? "" : "s"}`;
const isNumber = (word: string | undefined): boolean => /^\d{1,9}$/.test(word ?? "");

function readInput(client: CommandClient, program: Program, file: string, argument: string | undefined): Input {
  const { Tasks } = client.parameters;
  const text = client.readFile(file);
  try {
    const input = program.split(text, Tasks, argument);
    if (input.splits.every(({ length }) => length <= maxSplitLength)) return input;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return client.reject(`${file}: ${error.message}`);
  }
  return client.reject(
    `${file} is too large for ${counted(Tasks, "task")}: a split has more than ${maxSplitLength} characters`,
    `start the cluster with more, such as \`--set Tasks=${4 * Tasks}\``,
  );
}

function summaryText({ number, program, status, stage, finished, workers, error }: Summary): string {
  const texts = {
    Running: `is in stage ${stage}, with ${counted(finished, "task")} finished and ${counted(workers, "worker")} alive`,
    Succeeded: `succeeded after ${counted(stage, "stage")}`,
    Aborted: `failed: ${error}`,
  };
  return `job ${number} (${program}) ${texts[status]}`;
}

export const commands: Protocol["commands"] = {
  submit: {
    usage: "submit PROGRAM FILE [ARGUMENT]",
    help: `starts a job: ${usages}`,
    *run([name, file, argument], client) {
      const program = programs.get(name!);
      if (!program) return client.reject(`there is no program ${quoted(name!)}`, `the programs are ${usages}`);
      if (argument !== undefined && !program.argument)
        return client.reject(`${name} takes only a file`, "to write the result to a file, use `result FILE`");
      const input = readInput(client, program, file!, argument);
      const answer = yield* submit(`${client.session}.${client.nextOperation()}`, name!, input);
      if (answer?.type === "refused") return client.fail(answer.reason);
      return answer && `job ${answer.number} (${name}) is accepted`;
    },
  },

  result: {
    usage: "result [JOB] [FILE]",
    help: "waits for a job (default: the latest), and prints its result or writes it to FILE",
    *run(words, client) {
      const [number, file] = isNumber(words[0]) ? [Number(words[0]), words[1]] : [null, words[0]];
      if (number === null && words.length > 1) return client.reject(`${quoted(words[0]!)} is not a job number`);
      const summary = yield* awaitEnd(number);
      if (summary?.type !== "summary") return summary && client.reject(summary.reason);
      if (summary.status === "Aborted") return client.fail(summaryText(summary));
      if (summary.status === "Running")
        return client.fail(`${summaryText(summary)}, and has made no progress for ${patience / 1000} s`);

      const result = yield* download(summary.number);
      if (result?.type !== "result") return result && client.reject(result.reason);
      const lines = programs.get(summary.program)!.format(result.results, result.context);
      const title = `${summaryText(summary)}: ${counted(lines.length, "line")}`;
      if (file !== undefined) {
        client.writeFile(file, lines.map((line) => `${line}\n`).join(""));
        return `${title} written to ${file}`;
      }
      const rest = lines.length > maxPrintedLines ? [`… \`result ${summary.number} FILE\` writes all lines`] : [];
      return [title, ...lines.slice(0, maxPrintedLines), ...rest];
    },
  },

  jobs: {
    usage: "jobs",
    help: "lists the jobs and their progress",
    *run() {
      const latest = yield* describe(null);
      if (latest?.type !== "summary") return latest?.reason;
      const lines: string[] = [];
      for (let number = 1; number < latest.number; number++) {
        const summary = yield* describe(number);
        if (summary?.type !== "summary") return undefined;
        lines.push(summaryText(summary));
      }
      return [...lines, summaryText(latest)];
    },
  },

  discard: {
    usage: "discard JOB",
    help: "deletes the input and the result of a job that has ended",
    *run([word], client) {
      if (!isNumber(word)) return client.reject(`${quoted(word!)} is not a job number`);
      const answer = yield* discard(Number(word));
      return answer?.type === "refused" ? client.reject(answer.reason) : answer && `job ${answer.number} is discarded`;
    },
  },
};
