/** Postconditions that the model does not cover. It has no clients, data or timers, and may leave slots idle. */
import { type Call, effectsOf } from "lockstep";
import type { State } from "./master-state.ts";
import { pieceLength } from "./messages.ts";

const requestTypes = ["upload", "describe", "download", "discard"];
const isMaster = ({ me, input }: Call): boolean => me.name === "master" && input !== undefined;

export const contract = {
  "every request gets one response": (call: Call) => {
    if (!isMaster(call) || !requestTypes.includes(call.input.type)) return undefined;
    const { length } = effectsOf(call).sent.filter(({ to }) => to === call.input.from);
    return length === 1 ? undefined : `${call.input.type} got ${length} responses`;
  },

  "a client downloads the stored result": (call: Call) => {
    const piece = effectsOf(call).sent.find(({ type }) => type === "piece");
    if (!piece) return undefined;
    const { number, offset } = call.input;
    const expected = (call.after as State).jobs[number - 1]?.result?.text.slice(offset, offset + pieceLength);
    return piece.text === expected ? undefined : `the piece at ${offset} is not from the result of job ${number}`;
  },

  "a running job has an attempt while a slot is free": (call: Call) => {
    if (!isMaster(call)) return undefined;
    const { jobs, placements, suspected } = call.after as State;
    const slots = (call.me.nodes.Worker.length - suspected.length) * call.me.parameters.Slots;
    const idle = jobs.find(({ id, status }) => status === "Running" && !placements.some(({ work }) => work.job === id));
    return idle && placements.length < slots ? `job ${idle.number} waits beside a free slot` : undefined;
  },

  "every new attempt is retransmitted and may be backed up": (call: Call) => {
    if (!isMaster(call)) return undefined;
    const { sent, timers } = effectsOf(call);
    const needed = call.input.type === "unanswered" ? ["unanswered"] : ["unanswered", "overdue"];
    for (const { to, slot } of sent.filter(({ type }) => type === "Assign"))
      for (const type of needed)
        if (!timers.findLast((timer) => timer.type === type && timer.worker === to && timer.slot === slot)?.after)
          return `the timer \`${type}\` is not running for the attempt on ${to}`;
    return undefined;
  },

  "a cached split is not sent again": (call: Call) =>
    effectsOf(call).sent.some(({ cached, split }) => cached && split !== "") ? "the split is sent" : undefined,
};
