/** Mistakes to plant in two-phase commit, by the actions of Gray and Lamport's specification. With a link, an implementation had it. */
import { effectsOf, type Process, type Step } from "lockstep";
import { coordinator } from "./coordinator.ts";
import { manager } from "./resource-manager.ts";

type Given = Parameters<Process["step"]>;

/** The same process, but for what becomes of some inputs: `steps` are those of the right code. */
const changed = (
  process: object,
  change: (steps: readonly Step[], ...given: Given) => Step | readonly Step[] | undefined,
): Process => {
  const right = process as Process;
  return {
    ...right,
    step(...given) {
      const steps = right.step(...given) ?? [];
      return change(Array.isArray(steps) ? steps : [steps as Step], ...given);
    },
  };
};

const aborted = { state: { vote: "Aborted" }, store: { vote: "Aborted" } };

/** A coordinator that takes so many managers for all of them. */
const hasty = (votes: number): Process =>
  changed(coordinator, (steps, state, input, me) => {
    if (input.type !== "Ready") return steps;
    const ResourceManager = me.nodes.ResourceManager.slice(0, votes);
    return (coordinator as Process).step(state, input, { ...me, nodes: { ...me.nodes, ResourceManager } });
  });

export const mistakes = {
  "a manager that waits for long aborts on its own": {
    rule: "§3.1, RMPrepare",
    processes: {
      ResourceManager: changed(manager, (steps, { vote }, { type }) =>
        type === "inquiry" && vote === "Prepared" ? aborted : steps,
      ),
    },
    shows: "r1.vote Aborted Prepared",
    by: "both",
    seed: 8,
  },
  "votes are told without being written": {
    processes: { ResourceManager: changed(manager, (steps) => steps.map((step) => ({ ...step, store: undefined }))) },
    shows: "r1.vote on disk Working Prepared",
    by: "both",
  },
  "votes are told before they are written": {
    rule: "§3.1, stable storage",
    processes: { ResourceManager: changed(manager, (steps) => steps.flatMap(({ send, ...step }) => [{ send }, step])) },
    shows: "r1 tells what it has not written yet",
    by: "both",
  },
  "a manager that has prepared may still refuse": {
    rule: "§3.1, RMChooseToAbort",
    processes: {
      ResourceManager: changed(manager, (steps, { vote }, { type }) =>
        type === "chooseToAbort" && vote === "Prepared" ? aborted : steps,
      ),
    },
    shows: "vote = Working is false",
    by: "both",
  },
  "a manager prepares when it is asked to refuse": {
    processes: {
      ResourceManager: changed(manager, (steps, state, input, me) =>
        input.type === "chooseToAbort" ? (manager as Process).step(state, { ...input, type: "prepare" }, me) : steps,
      ),
    },
    shows: "r1 is asked to chooseToAbort, and is Prepared",
    by: "both",
  },
  "nobody asks for a decision that was lost": {
    processes: { ResourceManager: changed(manager, (steps, _state, { type }) => (type === "inquiry" ? [] : steps)) },
    shows: "r1 is prepared, and does not say so",
    lacks: "r1 is still Prepared",
    by: "both",
    seed: 4,
  },
  "a manager that comes back prepared does not ask": {
    processes: { ResourceManager: changed(manager, (steps, _state, { type }) => (type === "restart" ? [] : steps)) },
    shows: "r1 does not start the timer `inquiry`",
    lacks: "r1 is still Prepared",
    by: "both",
    seed: 7,
  },
  "who hears of the commit forgets it": {
    rule: "§3.1, RMRcvCommitMsg",
    processes: { ResourceManager: changed(manager, (steps, _state, { type }) => (type === "Commit" ? [] : steps)) },
    shows: "r1 hears Commit, and is Prepared",
    lacks: "r1 is still Prepared",
    by: "both",
  },
  "a decision that is known is written again": {
    processes: { ResourceManager: changed(manager, (steps, _state, { type }) => (type === "Abort" ? aborted : steps)) },
    shows: "r1 writes what is written already",
    by: "both",
  },
  "a client is told of a vote before it is written": {
    processes: {
      ResourceManager: changed(manager, (steps, { vote }, { type, from }) =>
        type === "prepare" && vote === "Working"
          ? [{ send: { type: "outcome", to: from, outcome: "Prepared" } }, ...steps]
          : steps,
      ),
    },
    shows: "r1 tells what it has not written yet",
    by: "both",
  },
  "a message is sent that the model does not know": {
    processes: {
      ResourceManager: changed(manager, (steps) =>
        steps.map((step) => ({
          ...step,
          send: sentBy(step).map((one) => (one.type === "Ready" ? { ...one, type: "Prepared" } : one)),
        })),
      ),
    },
    shows: "r1 sends Prepared to coordinator, and the model has no such message",
    by: "both",
    seed: 4,
  },
  "a step has a name that the model does not know": {
    processes: {
      ResourceManager: changed(manager, (steps, _state, { type }) =>
        type === "chooseToAbort" ? steps.map((step) => ({ ...step, action: "giveUp" })) : steps,
      ),
    },
    shows: "r1 says that its step is giveUp, and in the model it is chooseToAbort",
  },

  "one vote is enough": { processes: { Coordinator: hasty(1) }, shows: "coordinator.decision Committed Aborted" },
  "two votes are enough": {
    rule: "§3.1, TMCommit",
    processes: { Coordinator: hasty(2) },
    shows: "coordinator.decision Committed Aborted",
    search: 1,
    by: "both",
  },
  "the commit is not written": {
    rule: "§3.1, stable storage",
    processes: { Coordinator: changed(coordinator, (steps) => steps.map((step) => ({ ...step, store: undefined }))) },
    shows: "coordinator.committed on disk False True",
    by: "both",
    seed: 4,
  },
  "the coordinator loses patience after it has committed": {
    rule: "§3.1, TMAbort",
    processes: {
      Coordinator: changed(coordinator, (steps, state, input, me) =>
        input.type === "patience" ? (coordinator as Process).step({ ...state, decision: "Open" }, input, me) : steps,
      ),
    },
    shows: "decision = Open is false",
    by: "both",
  },
  "a coordinator that comes back collects votes again": {
    processes: { Coordinator: changed(coordinator, (steps, _state, { type }) => (type === "restart" ? [] : steps)) },
    shows: "coordinator.decision Open Aborted",
    by: "both",
  },
  "a coordinator that has all votes does not commit": {
    processes: {
      Coordinator: changed(coordinator, (steps) =>
        steps.map((step) => (step.store ? { state: { ...step.state, committed: false, decision: "Open" } } : step)),
      ),
    },
    shows: "coordinator has all votes, and does not decide",
    by: "both",
  },
  "who asks for a decision hears nothing": {
    processes: {
      Coordinator: changed(coordinator, (steps, { decision }, { type }) =>
        type === "Ready" && decision !== "Open" ? [] : steps,
      ),
    },
    shows: "coordinator has decided, and does not tell r1, who asks",
    lacks: "r1 is still Prepared",
    by: "both",
  },
  "a coordinator waits for ever": {
    processes: { Coordinator: changed(coordinator, (steps, _state, { type }) => (type === "start" ? [] : steps)) },
    shows: "coordinator does not start the timer `patience`",
    lacks: "coordinator is still Open",
    by: "both",
  },
  "a client is told of another outcome": {
    processes: {
      Coordinator: changed(coordinator, (steps, _state, { type, from }) =>
        type === "outcome" ? { send: { type, to: from, outcome: "Committed" } } : steps,
      ),
    },
    shows: "application is told Committed, and coordinator knows Open",
    by: "both",
  },
  "a vote that comes twice counts twice": {
    rule: "§3.1, TMRcvPrepared",
    edits: [["coordinator.ts", "[...new Set([...state.prepared, input.from])]", "[...state.prepared, input.from]"]],
    shows: "coordinator.decision Committed",
  },

  "abort is presumed of a transaction that is still open (Citus)": {
    link: "https://github.com/citusdata/citus/issues/1030",
    edits: [["coordinator.ts", "if (!isOpen) return", "if (!isOpen || state.prepared.includes(input.from)) return"]],
    shows: "coordinator→r1 Abort",
  },
  "an abort that comes before the vote leaves no trace (Seata)": {
    rule: "§3.1, RMRcvAbortMsg",
    link: "https://github.com/apache/incubator-seata/issues/4073",
    edits: [["resource-manager.ts", 'vote === "Aborted" ? undefined', 'vote !== "Prepared" ? undefined']],
    shows: "r1 hears Abort, and is Working",
  },
  "who has committed comes back prepared (Greenplum)": {
    link: "https://github.com/greenplum-db/gpdb/pull/10987",
    edits: [["resource-manager.ts", "=> ({ vote }),", '=> ({ vote: vote === "Committed" ? "Prepared" : vote }),']],
    shows: "r1.vote on disk Prepared Committed",
  },
} as const;

const sentBy = (step: Step) => effectsOf({ steps: [step] }).sent;
