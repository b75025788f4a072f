/**
 * Planted bugs for two-phase commit, organized by the actions of Gray and Lamport's specification. A `link` points to a
 * real implementation that had the bug.
 */
import { effectsOf, type Process, type Step } from "lockstep";
import { coordinator } from "./coordinator.ts";
import { manager } from "./resource-manager.ts";

type StepArguments = Parameters<Process["step"]>;

/** Wraps a process to alter its response to some inputs. `change` receives the steps of the correct code. */
const changed = (
  process: object,
  change: (steps: readonly Step[], ...given: StepArguments) => Step | readonly Step[] | undefined,
): Process => {
  const correct = process as Process;
  return {
    ...correct,
    step(...given) {
      const steps = correct.step(...given) ?? [];
      return change(Array.isArray(steps) ? steps : [steps as Step], ...given);
    },
  };
};

const aborted = { state: { vote: "Aborted" }, store: { vote: "Aborted" } };

/** A coordinator that commits after only `votes` votes. */
const commitsAfter = (votes: number): Process =>
  changed(coordinator, (steps, state, input, me) => {
    if (input.type !== "Ready") return steps;
    const ResourceManager = me.nodes.ResourceManager.slice(0, votes);
    return (coordinator as Process).step(state, input, { ...me, nodes: { ...me.nodes, ResourceManager } });
  });

export const plantedBugs = {
  "a prepared manager aborts on its own after a timeout": {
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
  "votes are sent but never written to disk": {
    processes: { ResourceManager: changed(manager, (steps) => steps.map((step) => ({ ...step, store: undefined }))) },
    shows: "r1.vote on disk Working Prepared",
    by: "both",
  },
  "votes are sent before they are written to disk": {
    rule: "§3.1, stable storage",
    processes: { ResourceManager: changed(manager, (steps) => steps.flatMap(({ send, ...step }) => [{ send }, step])) },
    shows: "r1 sends a message before writing to disk",
    by: "both",
  },
  "a prepared manager can still choose to abort": {
    rule: "§3.1, RMChooseToAbort",
    processes: {
      ResourceManager: changed(manager, (steps, { vote }, { type }) =>
        type === "chooseToAbort" && vote === "Prepared" ? aborted : steps,
      ),
    },
    shows: "vote = Working is false",
    by: "both",
  },
  "a manager prepares when it is asked to abort": {
    processes: {
      ResourceManager: changed(manager, (steps, state, input, me) =>
        input.type === "chooseToAbort" ? (manager as Process).step(state, { ...input, type: "prepare" }, me) : steps,
      ),
    },
    shows: "the match begins with prepare, but the request is for chooseToAbort",
    by: "both",
  },
  "a manager never asks for a lost decision": {
    processes: { ResourceManager: changed(manager, (steps, _state, { type }) => (type === "inquiry" ? [] : steps)) },
    shows: "r1 is prepared but does not send its vote",
    lacks: "r1 is still Prepared",
    by: "both",
    seed: 4,
  },
  "a manager that restarts prepared does not ask for the decision": {
    processes: { ResourceManager: changed(manager, (steps, _state, { type }) => (type === "restart" ? [] : steps)) },
    shows: "r1 does not start the timer `inquiry`",
    lacks: "r1 is still Prepared",
    by: "both",
    seed: 7,
  },
  "a manager ignores Commit": {
    rule: "§3.1, RMRcvCommitMsg",
    processes: { ResourceManager: changed(manager, (steps, _state, { type }) => (type === "Commit" ? [] : steps)) },
    shows: "r1 receives Commit but is Prepared",
    lacks: "r1 is still Prepared",
    by: "both",
  },
  "a known decision is written again": {
    processes: { ResourceManager: changed(manager, (steps, _state, { type }) => (type === "Abort" ? aborted : steps)) },
    shows: "r1 rewrites unchanged state",
    by: "both",
  },
  "a vote is reported to the client before it is written to disk": {
    processes: {
      ResourceManager: changed(manager, (steps, { vote }, { type, from }) =>
        type === "prepare" && vote === "Working"
          ? [{ send: { type: "outcome", to: from, outcome: "Prepared" } }, ...steps]
          : steps,
      ),
    },
    shows: "r1 sends a message before writing to disk",
    by: "both",
  },
  "a manager sends a message that is not in the model": {
    processes: {
      ResourceManager: changed(manager, (steps) =>
        steps.map((step) => ({
          ...step,
          send: sentBy(step).map((one) => (one.type === "Ready" ? { ...one, type: "Prepared" } : one)),
        })),
      ),
    },
    shows: "r1 sends Prepared to coordinator, but the model has no such message",
    by: "both",
    seed: 4,
  },
  "a step names an action that is not in the model": {
    processes: {
      ResourceManager: changed(manager, (steps, _state, { type }) =>
        type === "chooseToAbort" ? steps.map((step) => ({ ...step, action: "giveUp" })) : steps,
      ),
    },
    shows: "r1 labels its step as giveUp, but the matching model actions are: chooseToAbort",
  },

  "one vote is enough": {
    processes: { Coordinator: commitsAfter(1) },
    shows: "coordinator.decision Committed Open",
  },
  "two votes are enough": {
    rule: "§3.1, TMCommit",
    processes: { Coordinator: commitsAfter(2) },
    shows: "coordinator.decision Committed Open",
    search: 1,
    by: "both",
  },
  "the commit is not written to disk": {
    rule: "§3.1, stable storage",
    processes: { Coordinator: changed(coordinator, (steps) => steps.map((step) => ({ ...step, store: undefined }))) },
    shows: "coordinator.committed on disk False True",
    by: "both",
    seed: 4,
  },
  "the coordinator times out and aborts after it has committed": {
    rule: "§3.1, TMAbort",
    processes: {
      Coordinator: changed(coordinator, (steps, state, input, me) =>
        input.type === "patience" ? (coordinator as Process).step({ ...state, decision: "Open" }, input, me) : steps,
      ),
    },
    shows: "decision = Open is false",
    by: "both",
  },
  "a restarted coordinator collects votes again": {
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
    shows: "coordinator has all votes but does not decide",
    by: "both",
  },
  "the coordinator ignores votes after its decision": {
    processes: {
      Coordinator: changed(coordinator, (steps, { decision }, { type }) =>
        type === "Ready" && decision !== "Open" ? [] : steps,
      ),
    },
    shows: "coordinator has decided but does not send the decision to r1",
    lacks: "r1 is still Prepared",
    by: "both",
  },
  "the coordinator never times out": {
    processes: { Coordinator: changed(coordinator, (steps, _state, { type }) => (type === "start" ? [] : steps)) },
    shows: "coordinator does not start the timer `patience`",
    lacks: "coordinator is still Open",
    by: "both",
  },
  "the coordinator reports the wrong outcome to the client": {
    processes: {
      Coordinator: changed(coordinator, (steps, _state, { type, from }) =>
        type === "outcome" ? { send: { type, to: from, outcome: "Committed" } } : steps,
      ),
    },
    shows: "coordinator replies Committed to application, but its state is Open",
    by: "both",
  },
  "a duplicate vote is counted twice": {
    rule: "§3.1, TMRcvPrepared",
    edits: [["coordinator.ts", "[...new Set([...state.prepared, input.from])]", "[...state.prepared, input.from]"]],
    shows: "coordinator.decision Committed",
  },

  "abort is presumed for a transaction that is still open (Citus)": {
    link: "https://github.com/citusdata/citus/issues/1030",
    edits: [["coordinator.ts", "if (!isOpen) return", "if (!isOpen || state.prepared.includes(input.from)) return"]],
    shows: "coordinator→r1 Abort",
  },
  "an abort that arrives before the vote is not recorded (Seata)": {
    rule: "§3.1, RMRcvAbortMsg",
    link: "https://github.com/apache/incubator-seata/issues/4073",
    edits: [
      [
        "resource-manager.ts",
        'isDecided ? undefined : become("Aborted")',
        'vote !== "Prepared" ? undefined : become("Aborted")',
      ],
    ],
    shows: "r1 receives Abort but is Working",
  },
  "a committed manager restarts as prepared (Greenplum)": {
    link: "https://github.com/greenplum-db/gpdb/pull/10987",
    edits: [["resource-manager.ts", "=> ({ vote }),", '=> ({ vote: vote === "Committed" ? "Prepared" : vote }),']],
    shows: "r1.vote on disk Prepared Committed",
  },
} as const;

const sentBy = (step: Step) => effectsOf({ steps: [step] }).sent;
