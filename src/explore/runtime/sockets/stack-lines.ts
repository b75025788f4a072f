/** Selects the lines of a stack that may be shown for a statement: the user's, and those of an application in a package. */
import { readFileSync } from "node:fs";
import { cached } from "../../../base/support/index.ts";
import { fileOf, packageOf, shortPath } from "../../../instrumentation/interception/index.ts";
import { callerSite, isOwn } from "../errors/source-lines.ts";
import { attempt, type NodeServices } from "../step/activity.ts";

export interface StackLine {
  readonly file: string;
  readonly line: number;
  /** The line at which its function begins. With a source map, it is an estimate. */
  readonly firstLine: number;
  /** Identify the call, and the function that makes it. */
  readonly call: string;
  readonly caller: string;
}

/** Drivers, ORMs and job queues. Their lines say nothing about the application. */
const libraries =
  /^(?:pg(?:-.*)?|postgres|(?:io)?(?:redis|valkey)|knex|kysely|drizzle-orm|typeorm|sequelize(?:-.*)?|objection|bookshelf|slonik|waterline|sails-postgresql|bull|bullmq|graphile-worker|\.prisma|@(?:redis|prisma|mikro-orm|sequelize|slonik|databases|opentelemetry|sentry)\/.*)$/;
const maxLines = 16;

const usesLibrary = new Map<string, boolean>();

/** Whether a package may hold the application: the user's code imports it, or it depends on one of the `libraries`. */
function isApplication(name: string, file: string, { process }: NodeServices): boolean {
  if (libraries.test(name)) return false;
  const path = file.replaceAll("\\", "/");
  const folder = path.slice(0, path.lastIndexOf(`node_modules/${name}/`)).concat(`node_modules/${name}`);
  const dependsOnLibrary = () => {
    const read = attempt(() => JSON.parse(readFileSync(`${folder}/package.json`, "utf8")).dependencies ?? {});
    return read.ok && Object.keys(read.value).some((one) => libraries.test(one));
  };
  return process.modules?.isImportedByUser(name) || cached(usesLibrary, folder, dependsOnLibrary);
}

/**
 * The running lines of the user's, and those of an application's package above them, innermost first. It leaves out the
 * functions that only await: one that has returned the ORM's promise is missing among them.
 */
export function runningLines(
  frames: readonly NodeJS.CallSite[],
  node: NodeServices | undefined,
): Record<"own" | "packaged", readonly StackLine[]> {
  const [own, packaged]: [StackLine[], StackLine[]] = [[], []];
  for (const frame of frames) {
    const script = fileOf(frame);
    if (frame.isAsync() || /^(?:node:|$)/.test(script) || isOwn(script)) continue;
    const name = packageOf(script);
    if (name !== undefined && (own.length > 0 || !node || !isApplication(name, shortPath(script), node))) continue;
    const { file, line } = callerSite([frame]);
    // A source map can lead from the user's bundle into a package.
    if (file === undefined || line === undefined || (name === undefined && packageOf(file) !== undefined)) continue;
    const [at, start] = [frame.getLineNumber()!, frame.getEnclosingLineNumber() ?? 1];
    (name === undefined ? own : packaged).push({
      file,
      line,
      firstLine: Math.max(1, line - (at - start)),
      call: `${script}:${at}:${frame.getColumnNumber()}`,
      caller: `${script}:${start}:${frame.getEnclosingColumnNumber()}`,
    });
  }
  return { own, packaged };
}

/** After an `await`, the callers of a function are known only from the `earlier` stack, on which it began to wait. */
export function withCallers(running: readonly StackLine[], earlier: readonly StackLine[] = []): readonly StackLine[] {
  if (running.length === 0) return running;
  const resumed = earlier.findIndex(({ caller }) => caller === running.at(-1)!.caller);
  return [...running, ...earlier.slice(resumed + 1)].slice(0, maxLines);
}
