/** Reads V8's block coverage, and the scripts that it refers to, through an inspector session in this thread. */
import type { Debugger, Profiler as Protocol, Session } from "node:inspector";

/** A script as V8 runs it, which may be the output of a compiler. */
export interface LoadedScript {
  readonly url: string;
  readonly sourceMapUrl: string | undefined;
}

/** For each script id, the functions that ran and those declared directly in them. */
export type Counts = ReadonlyMap<string, readonly Protocol.FunctionCoverage[]>;

export class Profiler {
  readonly #session: Session;
  readonly #scripts = new Map<string, LoadedScript>();

  /**
   * Starts counting. V8 adds counters when it compiles a function, so this must precede loading the code. Returns
   * undefined where there is no inspector, as under Node's permission model.
   */
  static start(): Profiler | undefined {
    try {
      return new Profiler();
    } catch {
      return undefined;
    }
  }

  private constructor() {
    this.#session = new (process.getBuiltinModule("node:inspector").Session)();
    this.#session.connect();
    this.#session.on("Debugger.scriptParsed", ({ params: { scriptId, url, sourceMapURL } }) =>
      this.#scripts.set(scriptId, { url, sourceMapUrl: sourceMapURL || undefined }),
    );
    // V8 discards all counters when the last debugger detaches, and the purity checks attach one for each search.
    this.#post("Debugger.enable");
    this.#post("Debugger.setSkipAllPauses", { skip: true });
    this.#post("Profiler.enable");
    this.#select("blocks");
  }

  close(): void {
    this.#session.disconnect();
  }

  scriptOf(scriptId: string): LoadedScript | undefined {
    return this.#scripts.get(scriptId);
  }

  textOf(scriptId: string): string {
    return this.#post<Debugger.GetScriptSourceReturnType>("Debugger.getScriptSource", { scriptId }).scriptSource;
  }

  /**
   * Returns the counts of `work` alone. Optimized code does not count calls, and V8 then omits functions without
   * branches. So `work` runs in the mode for functions, which turns the optimizer off while the block counters go on.
   */
  count(work: () => void): Counts {
    this.#take();
    this.#select("functions");
    work();
    const functions = this.#take();
    this.#select("blocks");
    const counts = new Map<string, Map<string, Protocol.FunctionCoverage>>();
    for (const { scriptId, functions: all } of [...functions, ...this.#take()]) {
      const known = counts.get(scriptId) ?? new Map<string, Protocol.FunctionCoverage>();
      counts.set(scriptId, known);
      for (const one of all) known.set(`${one.ranges[0]!.startOffset} ${one.ranges[0]!.endOffset}`, one);
    }
    return new Map([...counts].map(([scriptId, known]) => [scriptId, [...known.values()]]));
  }

  /** Returns the counts since the start. They are exact only if the optimizer has been off. */
  takeAll(): Counts {
    return new Map(this.#take().map(({ scriptId, functions }) => [scriptId, functions]));
  }

  #select(mode: "blocks" | "functions"): void {
    this.#post("Profiler.startPreciseCoverage", { callCount: true, detailed: mode === "blocks" });
  }

  /** Returns the counts and resets them. */
  #take(): readonly Protocol.ScriptCoverage[] {
    return this.#post<Protocol.TakePreciseCoverageReturnType>("Profiler.takePreciseCoverage").result;
  }

  #post<Result>(method: string, request: object = {}): Result {
    let answer: { readonly error: Error | null; readonly result: unknown } | undefined;
    this.#session.post(method, request, (error, result) => {
      answer = { error, result };
    });
    if (!answer || answer.error) throw answer?.error ?? new Error(`the inspector did not answer ${method}`);
    return answer.result as Result;
  }
}

/** How often the code at an offset of a script ran. A function that starts exactly there is only being created. */
export function countAt(counts: Counts, scriptId: string, offset: number): number {
  let innermost: Protocol.CoverageRange | undefined;
  for (const { ranges } of counts.get(scriptId) ?? []) {
    if (ranges[0]!.startOffset >= offset) continue;
    for (const range of ranges) {
      const isInside = range.startOffset <= offset && offset < range.endOffset;
      if (isInside && (!innermost || lengthOf(range) <= lengthOf(innermost))) innermost = range;
    }
  }
  return innermost?.count ?? 0;
}

const lengthOf = ({ startOffset, endOffset }: Protocol.CoverageRange): number => endOffset - startOffset;
