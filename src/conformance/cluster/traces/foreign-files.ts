/** Tells traces, which a run may replace, from other files of the same name, which may be its inputs. */
import { existsSync, readSync } from "node:fs";
import { withFile } from "../../../files/index.ts";
import { attempt, type Failure } from "../outside/failure.ts";

const traceStart = '{"trace":"lockstep/';

/** Also true of what a crash can leave: nothing, a part of the header, or zeros. */
export const startsLikeTrace = (bytes: Buffer): boolean =>
  traceStart.startsWith(bytes.toString("latin1", 0, traceStart.length).replace(/\0+$/, ""));

/** Returns a failure if `path` exists and is not a trace. */
export const refusalOfForeignFile = (path: string): Failure | undefined =>
  attempt("trace", `cannot write \`${path}\``, (): Failure | undefined => {
    const start = Buffer.alloc(traceStart.length);
    if (existsSync(path)) withFile(path, "r", (file) => readSync(file, start));
    if (startsLikeTrace(start)) return undefined;
    const failure = `refusing to overwrite \`${path}\`, which is not a trace`;
    return { about: "trace", failure, hint: "choose another folder" };
  });
