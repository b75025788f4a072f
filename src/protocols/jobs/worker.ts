/** A worker. It fetches the blocks of its tasks, runs them, and serves their output. It has no disk. */
import { type Process, rules, type Turn } from "lockstep";
import { isSameWork, keyOf, sorted, sourceOf, type WithPayloads, type Work, whyTooLarge } from "./messages.ts";
import type { Worker } from "./model.ts";
import { isStored, type Kind, type TaskOutput } from "./program.ts";
import { programs } from "./programs.ts";

interface Execution {
  readonly slot: number;
  readonly work: Work;
  readonly kind: Kind;
  readonly attempt: number;
  readonly program: string;
  readonly split: string;
  /** A block is `null` until it has been fetched. */
  readonly blocks: readonly (string | null)[];
}

export interface State {
  readonly executions: readonly Execution[];
  readonly outputs: readonly { readonly work: Work; readonly blocks: readonly string[] }[];
  /** The splits of graph jobs, which every superstep needs again. */
  readonly splits: readonly { readonly job: string; readonly task: number; readonly text: string }[];
  readonly held: readonly string[];
}

type WorkerKind = WithPayloads<Worker<string>>;
interface Extensions {
  readonly state: State;
  readonly inputs: { readonly type: "execute" | "abortAttempt" };
}
type WorkerTurn = Turn<WorkerKind, Extensions>;

/** The error of an attempt that the input `abortAttempt` ends. It stands for a transient error, such as a lack of memory. */
export const injectedError = "the attempt was aborted";

const missingOf = ({ blocks }: Execution): readonly number[] =>
  blocks.flatMap((block, at) => (block === null ? at + 1 : []));
const isRunnable = ({ blocks }: Execution): boolean => !blocks.includes(null);
const outputOf = ({ outputs }: State, work: Work) => outputs.find((output) => isSameWork(output.work, work))?.blocks;

export const worker: Process<WorkerKind, Extensions> = {
  recover: () => ({ executions: [], outputs: [], splits: [], held: [] }),

  shows: {
    executions: ({ executions }) =>
      executions.map((one) => ({
        slot: one.slot,
        work: one.work,
        kind: one.kind,
        attempt: one.attempt,
        missing: missingOf(one),
      })),
    outputs: ({ outputs }) => outputs.map(({ work }) => work),
  },

  status: ({ executions, outputs, splits }) => ({
    attempts: executions.length,
    outputs: outputs.length,
    splits: splits.length,
  }),

  step: rules<WorkerKind, Extensions>({
    start: awaitHeartbeat,
    restart: awaitHeartbeat,

    Assign(turn, { work, slot, kind, attempt, sources, cached, program, ...payload }) {
      const { state, send } = turn;
      if (outputOf(state, work)) return send({ type: "Done", to: "master", work, active: false, blocks: [] });
      const { job, task } = work;
      const kept = state.splits.find((one) => one.job === job && one.task === task);
      if (cached && !kept) return;
      const split = kept?.text ?? payload.split;
      if (kind === "Graph" && !kept)
        turn.update({
          splits: sorted([...state.splits, { job, task, text: split }], (one) => `${one.job} ${one.task}`),
        });

      const earlier = state.executions.find((one) => one.slot === slot && isSameWork(one.work, work));
      const known = sources.map(
        (_, at) => earlier?.blocks[at] ?? outputOf(state, sourceOf(work, at + 1))?.[task - 1] ?? null,
      );
      const execution = { slot, work, kind, attempt, program, split, blocks: [...payload.blocks, ...known] };
      turn.update({ held: [...new Set([...state.held, job])].sort() });
      setExecutions(turn, [...state.executions.filter((one) => one.slot !== slot), execution]);
      for (const source of missingOf(execution))
        send({ type: "Fetch", to: sources[source - 1]!, work: sourceOf(work, source), part: task });
    },

    Fetch({ state, send }, { from, work, part }) {
      const blocks = outputOf(state, work);
      if (blocks) send({ type: "Data", to: from, work, part, block: blocks[part - 1]! });
      else send({ type: "Lost", to: "master", work });
    },

    Data(turn, { work: source, part, block }) {
      const reader = { job: source.job, stage: source.stage + 1, task: part };
      const fill = (one: Execution) => ({ ...one, blocks: one.blocks.with(source.task - 1, block) });
      setExecutions(
        turn,
        turn.state.executions.map((one) => (isSameWork(one.work, reader) ? fill(one) : one)),
      );
    },

    execute(turn) {
      const execution = turn.state.executions.find(isRunnable)!;
      const { work, program, split, blocks } = execution;
      const input = {
        stage: work.stage,
        task: work.task,
        tasks: turn.me.parameters.Tasks,
        split,
        blocks: blocks as string[],
      };
      let output: TaskOutput;
      try {
        output = programs.get(program)!.run(input);
      } catch (error) {
        return fail(turn, execution, (error as Error).message);
      }
      const payloads = isStored(execution.kind, work.stage) ? [output.blocks] : output.blocks;
      const excess = payloads.map((payload) => whyTooLarge("its output", payload, turn.me)).find(Boolean);
      if (excess) return fail(turn, execution, excess);
      finish(turn, execution, output);
    },

    abortAttempt(turn) {
      const [execution] = turn.state.executions;
      if (execution) fail(turn, execution, injectedError);
    },

    heartbeat(turn) {
      turn.send({ type: "Heartbeat", to: "master", held: turn.state.held });
      awaitHeartbeat(turn);
    },

    Release(turn, { ended }) {
      const { executions, outputs, splits, held } = turn.state;
      const isLive = (job: string) => !ended.includes(job);
      turn.update({
        outputs: outputs.filter(({ work }) => isLive(work.job)),
        splits: splits.filter(({ job }) => isLive(job)),
        held: held.filter(isLive),
      });
      setExecutions(
        turn,
        executions.filter(({ work }) => isLive(work.job)),
      );
    },
  }),
};

function awaitHeartbeat({ later }: WorkerTurn): void {
  later({ type: "heartbeat", after: "heartbeat" });
}

/** Tasks run from a timer, one per step, so that the worker serves fetches and sends heartbeats between them. */
function setExecutions(turn: WorkerTurn, executions: readonly Execution[]): void {
  turn.update({ executions: executions.toSorted((one, other) => one.slot - other.slot) });
  turn.later({ type: "execute", after: executions.some(isRunnable) ? "dispatch" : null });
}

function finish(turn: WorkerTurn, execution: Execution, { blocks, active }: TaskOutput): void {
  const { work, kind } = execution;
  setExecutions(
    turn,
    turn.state.executions.filter(({ slot }) => slot !== execution.slot),
  );
  if (isStored(kind, work.stage)) {
    turn.send({ type: "Done", to: "master", work, active, blocks });
    return;
  }
  // The master has stored the stage before this one, so earlier output is obsolete.
  const isKept = (old: Work) => old.job !== work.job || (old.stage >= work.stage && !isSameWork(old, work));
  const outputs = [...turn.state.outputs.filter((output) => isKept(output.work)), { work, blocks }];
  turn.update({ outputs: sorted(outputs, (output) => keyOf(output.work)) });
  turn.send({ type: "Done", to: "master", work, active: false, blocks: [] });
}

function fail(turn: WorkerTurn, { slot, work, attempt }: Execution, error: string): void {
  setExecutions(
    turn,
    turn.state.executions.filter((one) => one.slot !== slot),
  );
  turn.send({ type: "Failed", to: "master", work, attempt, error });
}
