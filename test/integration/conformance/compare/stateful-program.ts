/** A stateful program that runs inside the test, and records how Lockstep uses it. */
import { programProcess, type Reply } from "../../../../src/conformance/compare/index.ts";
import type { NodeContext } from "../../../../src/index.ts";

export interface Input {
  readonly type: string;
  readonly from: string;
}

export interface MemoryNode {
  /** Returns the effects, or `unchanged`. */
  step(input: Input): object | undefined | "unchanged";
  show(): object;
}

export interface Behaviour {
  readonly identity?: string;
  readonly protocol?: string;
  /** Replaces the reply to a request. */
  readonly intercept?: (request: { op?: string; input?: Input }) => Reply | undefined;
}

/** A node's id is its JSON. */
export function statefulProgram(boot: (disk: never, me: NodeContext) => MemoryNode, behaviour: Behaviour = {}) {
  const { identity = "id", protocol = "lockstep-stateful/1", intercept } = behaviour;
  const usage = { starts: 0, boots: 0, steps: 0, replayed: 0, ids: 0, maxHandles: 0 };
  const process = programProcess("./node", () => {
    usage.starts++;
    const nodes = new Map<number, MemoryNode>();
    const answerTo = ({ op, handle, disk, me, input, want }: ReturnType<typeof JSON.parse>): object => {
      if (op === undefined) return { protocol, identity };
      if (op === "drop") return nodes.delete(handle) ? {} : { error: "no such node" };
      if (op === "boot") nodes.set(handle, boot(disk as never, me));
      usage[op === "boot" ? "boots" : "steps"]++;
      usage.maxHandles = Math.max(usage.maxHandles, nodes.size);
      const node = nodes.get(handle)!;
      const result = op === "step" ? node.step(input) : undefined;
      if (want.length === 0) usage.replayed++;
      if (want.includes("id")) usage.ids++;
      return {
        ...(want.includes("shows") && { shows: node.show() }),
        ...(want.includes("id") && { id: JSON.stringify(node) }),
        ...(result === "unchanged" ? { unchanged: true } : { effects: result }),
      };
    };
    const ask = (line: string): Reply => {
      const request = JSON.parse(line);
      try {
        return intercept?.(request) ?? { answer: JSON.stringify(answerTo(request)) };
      } catch (problem) {
        return { answer: JSON.stringify({ error: String(problem), stack: "step (node.js:1)" }) };
      }
    };
    return { ask, end: () => ({}), kill() {} };
  });
  return { process, usage };
}
