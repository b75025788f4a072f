/** The shell commands of a cluster: they feed the sources, select the merged ones, and read the published output. */
import { type CommandClient, isSame, type Protocol } from "lockstep";
import { append, ask, type Exchange } from "./client.ts";
import { parseEvent, readEvents } from "./input.ts";
import type { Page } from "./operator.ts";
import type { Matches } from "./source.ts";
import type { Predicate } from "./stages.ts";
import type { Result, StreamEvent } from "./windows.ts";

const batchSize = 200;
/** The job counts as stuck after this many polls without a new checkpoint. */
const maxPolls = 200;
const pollInterval = 100;

interface Job {
  readonly sources: readonly string[];
  readonly offsets: { readonly [source: string]: number };
  readonly ended: readonly string[];
  readonly transaction: number;
  /** The extra time until the next checkpoint, in milliseconds. */
  readonly pause: number;
}

const is = (wanted: string) => (answer: { readonly type: string }) => answer.type === wanted;

function sourceNamed(name: string | undefined, client: CommandClient): string {
  const sources = client.nodes.Source!;
  if (name !== undefined && sources.includes(name)) return name;
  return client.reject(`there is no source \`${name}\``, `the sources are ${sources.join(", ")}`);
}

function parsePredicate(text: string, client: CommandClient): Predicate {
  const [, field, relation = "", operand = ""] = /^(time|key|value) ?([<>!]=|[<=>]) ?([^\s=]\S*)$/.exec(text) ?? [];
  if (!field || (field !== "key" && !/^\d{1,15}$/.test(operand)))
    client.reject(
      `\`${text}\` is not a predicate`,
      "compare time, key or value by =, !=, <, <=, > or >=: `value >= 5`",
    );
  return {
    field: field as Predicate["field"],
    relation: relation === "!=" ? "<>" : relation,
    operand: field === "key" ? operand : Number(operand),
  };
}

const eventText = (source: string, { time, key, value }: StreamEvent): string =>
  `${source} ${time} ${key}${value === undefined ? "" : ` ${value}`}`;

/** Appends one batch. Returns false if the source does not answer. */
function* appendBatch(source: string, events: readonly StreamEvent[], client: CommandClient): Exchange<boolean> {
  const answer = yield* append(source, client.session, client.nextOperation(), events);
  if (answer?.type === "refused") client.fail(`${source} refuses the events, because ${answer.reason}`);
  return answer !== undefined;
}

const describe = (source: string, type: "describe" | "close" = "describe", tries?: number) =>
  ask(
    source,
    { type },
    (answer) => answer.type === "described" && answer.source === source && (type === "describe" || answer.isClosed),
    tries,
  );

/** Waits for a checkpoint that covers everything that the merged sources have now. */
function* catchUp(): Exchange<Job | undefined> {
  let job: Job | undefined = yield* ask("coordinator", { type: "progress" }, is("job"));
  for (const source of job?.sources ?? []) {
    const wanted = yield* describe(source);
    for (let polls = 0; ; polls++) {
      if (!job || !wanted || polls >= maxPolls + (2 * job.pause) / pollInterval) return undefined;
      const offset: number = job.offsets[source]!;
      if (offset >= wanted.length && (!wanted.isClosed || job.ended.includes(source))) break;
      yield { within: pollInterval };
      job = yield* ask("coordinator", { type: "progress" }, is("job"));
      if (job && job.offsets[source]! > offset) polls = 0;
    }
  }
  return job;
}

/** Reads the whole output, once the job has caught up with its input. */
function* published(): Exchange<readonly Result[] | undefined> {
  const job = yield* catchUp();
  const results: Result[] = [];
  let partial: Result["counts"][number][] = [];
  for (let polls = 0; job && polls < maxPolls; ) {
    const [first, skip] = [results.length, partial.length];
    const isPage = (answer: Page) => answer.first === first && answer.skip === skip;
    const page: Page | undefined = yield* ask("operator", { type: "fetch", first, skip }, isPage);
    if (!page) break;
    for (const result of page.results) {
      for (const count of result.counts) partial.push(count);
      if (page.isCut && result === page.results.at(-1)) break;
      results.push({ ...result, counts: partial });
      partial = [];
    }
    if (results.length < page.length) continue;
    if (page.transaction >= job.transaction) return results;
    polls++;
    yield { within: pollInterval };
  }
  return undefined;
}

/** Returns the sources that a pattern selects: `all`, `any` (the first that answers), or a list such as `s1,s2`. */
function* selection(pattern: string, client: CommandClient): Exchange<readonly string[] | undefined> {
  const sources = client.nodes.Source!;
  if (pattern === "all") return sources;
  if (pattern !== "any") {
    const listed = pattern.split(",").map((name) => sourceNamed(name, client));
    return sources.filter((source) => listed.includes(source));
  }
  for (const source of sources) if (yield* describe(source, "describe", 5)) return [source];
  return undefined;
}

/** Prints the lines, or writes them to a file. */
function deliver(lines: readonly string[], none: string, file: string | undefined, client: CommandClient) {
  if (file === undefined) return lines.length > 0 ? lines : none;
  client.writeFile(file, lines.map((line) => `${line}\n`).join(""));
  return `wrote ${lines.length} ${lines.length === 1 ? "line" : "lines"} to ${file}`;
}

export const commands: Protocol["commands"] = {
  emit: {
    usage: "emit SOURCE TIME KEY [VALUE]",
    help: "append an event to a source",
    *run(words, client) {
      const [source, event] = parseEvent(words, client);
      return (yield* appendBatch(source, [event], client)) ? [] : undefined;
    },
  },

  ingest: {
    usage: "ingest FILE [FORMAT]",
    help: "append the events of a file: text (`SOURCE TIME KEY [VALUE]` on each line), json, csv, avro or parquet",
    *run([file, format], client) {
      const events = readEvents(file!, format, client);
      // Feed the sources in turns, so that none holds back the watermark for long.
      for (let first = 0; first < events.length; first += batchSize)
        for (const source of client.nodes.Source!) {
          const batch = events.slice(first, first + batchSize).flatMap(([to, event]) => (to === source ? event : []));
          if (batch.length > 0 && !(yield* appendBatch(source, batch, client))) return undefined;
        }
      return `appended ${events.length} ${events.length === 1 ? "event" : "events"}`;
    },
  },

  close: {
    usage: "close [SOURCE]",
    help: "end the input of a source, or of all sources",
    *run([name], client) {
      for (const source of name === undefined ? client.nodes.Source! : [sourceNamed(name, client)])
        if (!(yield* describe(source, "close"))) return undefined;
      return [];
    },
  },

  merge: {
    usage: "merge PATTERN",
    help: "select the sources to merge: `all`, `any` one that answers, or a list such as `s1,s2`",
    *run([pattern], client) {
      const selected = yield* selection(pattern!, client);
      const isDone = ({ sources }: Partial<Job>) => isSame(sources, selected);
      const job: Job | undefined = selected && (yield* ask("coordinator", { type: "merge", selected }, isDone));
      return job && `merging ${job.sources.join(", ")}`;
    },
  },

  match: {
    usage: "match PATTERN PREDICATE...",
    help: "print the events of the selected sources that satisfy a predicate, such as `value >= 5`",
    *run([pattern, ...words], client) {
      const predicate = parsePredicate(words.join(" "), client);
      const sources = yield* selection(pattern!, client);
      const lines: string[] = [];
      for (const source of sources ?? [])
        for (let first: number | null = 0; first !== null; ) {
          const isPage = (page: Matches): boolean =>
            page.source === source && page.first === first && isSame(page.predicate, predicate);
          const page: Matches | undefined = yield* ask(source, { type: "match", first, predicate }, isPage);
          if (!page) return undefined;
          for (const event of page.events) lines.push(eventText(source, event));
          first = page.next;
        }
      return sources && deliver(lines, "no event matches", undefined, client);
    },
  },

  windows: {
    usage: "windows [FILE]",
    help: "wait until the job has caught up, then print or save the published windows",
    *run([file], client) {
      const size = client.parameters.WindowSize;
      const lines = (yield* published())
        ?.filter(({ late }) => !late)
        .map(({ window, counts }) => {
          const range = `${window * size}..${(window + 1) * size - 1}`;
          return [range, ...counts.map(([key, count]) => `${key}=${count}`)].join(" ");
        });
      return lines && deliver(lines, "no window is complete", file, client);
    },
  },

  late: {
    usage: "late [FILE]",
    help: "wait until the job has caught up, then print or save the late events",
    *run([file], client) {
      const lines = (yield* published())?.flatMap(({ late }) => (late ? eventText(late.source, late) : []));
      return lines && deliver(lines, "no event is late", file, client);
    },
  },
};
