/** Recognizes, by its place in the source, a function that is written inside the function of a node or an operation. */
import type { Debugger } from "node:inspector";
import { fileOf, Inspector, shortPath } from "../../../instrumentation/interception/index.ts";
import { sourceOf } from "../../../instrumentation/javascript/index.ts";
import { isUserFile } from "../errors/source-lines.ts";

/** It does not hold the function, whose variables may be large. */
interface NodeSource extends Debugger.Location {
  readonly name: string;
  readonly text: string;
  readonly lines: number;
}

const sources = new Map<string, NodeSource>();
type Script = ReturnType<Inspector["scripts"]>[number];
const scripts = new Map<string, Script>();

export const hasNodeSources = (): boolean => sources.size > 0;

export function noteNodeSource(fn: unknown, inspector: Inspector | undefined): void {
  const location = typeof fn === "function" && inspector?.locationOf(fn as () => unknown);
  if (!location) return;
  const text = sourceOf(fn);
  sources.set(JSON.stringify(location), { ...location, name: String(fn.name), text, lines: text.split("\n").length });
}

/** Reads the scripts of all sources at once, since each request to the debugger is slow. */
function scriptOf({ scriptId }: NodeSource): Script {
  if (!scripts.has(scriptId)) {
    const ids = [...new Set(Array.from(sources.values(), (one) => one.scriptId))].filter((id) => !scripts.has(id));
    const inspector = Inspector.open();
    const found = inspector?.scripts(ids) ?? [];
    inspector?.close();
    for (const [at, id] of ids.entries()) scripts.set(id, found[at]);
  }
  return scripts.get(scriptId);
}

/** Whether a script exports a function, calls it or passes it to a call. The test may then run it for real. */
function isUsedByName({ name, text }: NodeSource, script: string): boolean {
  const word = `(?<![\\w$])${name.replace(/\W/g, "\\$&")}(?![\\w$])`;
  return (
    name !== "" &&
    new RegExp(`export[^;()]*${word}|${word}\\(|\\(\\s*${word}\\s*[,)]|,\\s*${word}\\s*\\)`).test(
      script.replace(text, () => ` ${name} `),
    )
  );
}

function contains(source: NodeSource, frame: NodeJS.CallSite): boolean {
  const line = frame.getLineNumber()! - 1 - source.lineNumber;
  // Reading a script is slow.
  if (line < 0 || line >= source.lines) return false;
  const script = scriptOf(source);
  if (!script || shortPath(script.url) !== shortPath(fileOf(frame))) return false;
  const start = script.text.lastIndexOf(source.text, frame.getPosition());
  return start >= 0 && frame.getPosition() < start + source.text.length && !isUsedByName(source, script.text);
}

const isNested = ({ lineNumber, columnNumber = 0 }: NodeSource, frame: NodeJS.CallSite): boolean =>
  (frame.getEnclosingLineNumber()! - 1 - lineNumber || frame.getEnclosingColumnNumber()! - 1 - columnNumber) > 0;

/** For code without an owner in its context. If the node's function itself is on the stack, the test has called it. */
export function isInNodeSource(frames: readonly NodeJS.CallSite[]): boolean {
  const ofUser = frames.filter((frame) => isUserFile(fileOf(frame)));
  return [...sources.values()].some((source) => {
    const inside = ofUser.filter((frame) => contains(source, frame));
    return inside.some((frame) => !frame.isAsync()) && inside.every((frame) => isNested(source, frame));
  });
}
