/**
 * The function names by which the analysis recognizes trace points, state updates, persistence and sends. A name is a
 * function or method (`persist`), or a method of a specific class or object (`log.persist`).
 */
export interface CodeNames {
  readonly trace: readonly string[];
  /** Functions that update the state. The fields of their argument are the variables that change. */
  readonly update: readonly string[];
  /** Functions that make earlier changes durable by the time they return, or their promise is awaited. */
  readonly persist: readonly string[];
  /** Functions that load state from disk. Their changes are already durable. */
  readonly restore: readonly string[];
  /** Functions that send messages to nodes or replies to clients. */
  readonly send: readonly string[];
  /** The code's name for each durable model variable whose name differs. */
  readonly variables: ReadonlyMap<string, string>;
  /** Actions of the model that need no trace point. */
  readonly untraced: readonly string[];
}

export const defaultNames: CodeNames = {
  trace: ["trace"],
  update: ["update"],
  persist: ["persist"],
  restore: [],
  send: ["send", "broadcast", "reply", "answer"],
  variables: new Map(),
  untraced: [],
};

/** Whether a call of `method` matches one of `patterns`. `receivers` holds the receiver's text and class name. */
export function isNamed(patterns: readonly string[], method: string, receivers: readonly string[]): boolean {
  return patterns.some((pattern) => {
    const dot = pattern.lastIndexOf(".");
    if (dot < 0) return pattern === method;
    return pattern.slice(dot + 1) === method && receivers.includes(pattern.slice(0, dot));
  });
}
