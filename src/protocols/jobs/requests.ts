/** The master's answers to clients, which upload input, follow a job's progress and download its result. */
import type { Rules } from "lockstep";
import { type Job, jobOf, nextStored } from "./job.ts";
import { type MasterExtensions, type MasterKind, type MasterTurn, saveJob, stageOf } from "./master-state.ts";
import { pieceOf, totalLength, unpack, whyTooLarge } from "./messages.ts";
import { programs } from "./programs.ts";
import { schedule } from "./scheduler.ts";

/** Incomplete uploads are kept in memory only. If one is dropped, its client starts again. */
const maxUploads = 16;

const refuse = ({ send }: MasterTurn, to: string, reason: string): void => send({ type: "refused", to, reason });

/** Returns the job that a request names, or refuses the request. */
function jobFor(
  turn: MasterTurn,
  { from, number }: { readonly from: string; readonly number: number | null },
): Job | undefined {
  const { jobs } = turn.state;
  const job = jobs[(number ?? jobs.length) - 1];
  if (!job) refuse(turn, from, number === null ? "no job has been submitted" : `there is no job ${number}`);
  return job;
}

export const requests: Rules<MasterKind, MasterExtensions> = {
  upload(turn, { from, id, program, lengths, offset, text }) {
    const { jobs, uploads } = turn.state;
    const known = jobs.find((job) => job.id === id);
    if (known) return turn.send({ type: "accepted", to: from, id, number: known.number });
    const { Tasks } = turn.me.parameters;
    if (!programs.has(program) || lengths.length !== Tasks + 1)
      return refuse(turn, from, `a job needs a known program and ${Tasks} splits`);

    const earlier = uploads.find((upload) => upload.id === id)?.text ?? "";
    const received = offset === earlier.length ? earlier + text : earlier;
    const others = uploads.filter((upload) => upload.id !== id);
    if (received.length < totalLength(lengths)) {
      turn.update({ uploads: [...others, { id, text: received }].slice(-maxUploads) });
      return turn.send({ type: "received", to: from, id, offset: received.length });
    }

    const [context, ...splits] = unpack({ lengths, text: received });
    const excess = splits.map((split) => whyTooLarge("a split", split, turn.me)).find(Boolean);
    if (excess) return refuse(turn, from, excess);
    const number = jobs.length + 1;
    const fields = { [`input ${number}`]: { context: context!, splits } };
    turn.action("submit");
    turn.update({ uploads: others });
    saveJob(turn, jobOf({ id, program, status: "Running", stored: 0, error: null }, number, fields), fields);
    turn.send({ type: "accepted", to: from, id, number });
    schedule(turn);
  },

  describe(turn, request) {
    const job = jobFor(turn, request);
    if (!job) return;
    const { state, me } = turn;
    const { number, program, status, error } = job;
    const stage = status === "Succeeded" ? job.stored : stageOf(turn, job);
    const finished =
      stage === nextStored(job) ? job.commits : state.locations.filter(({ work }) => work.job === job.id);
    const workers = me.nodes.Worker.length - state.suspected.length;
    turn.send({
      type: "summary",
      to: request.from,
      number,
      program,
      status,
      stage,
      finished: finished.length,
      workers,
      error,
    });
  },

  download(turn, { from, number, offset }) {
    const result = turn.state.jobs[number - 1]?.result;
    if (!result) return refuse(turn, from, `job ${number} has no result, or it was discarded`);
    const text = pieceOf(result.text, offset);
    turn.send({ type: "piece", to: from, number, lengths: result.lengths, offset, text });
  },

  discard(turn, request) {
    const job = jobFor(turn, request);
    if (!job) return;
    const { number, status, input } = job;
    if (status === "Running") return refuse(turn, request.from, `job ${number} is still running`);
    if (input)
      saveJob(turn, { ...job, input: null, result: null }, { [`input ${number}`]: null, [`result ${number}`]: null });
    turn.send({ type: "discarded", to: request.from, number });
  },
};
