/** What a cluster limits: the open windows, which a checkpoint carries in one message. */
import type { Capacity } from "lockstep";
import type { SourceState } from "./source.ts";
import type { StreamEvent } from "./windows.ts";

export const capacity: Capacity = {
  data: ({ job }) => job && { "the checkpoint": job.open },

  /** The events after a source's last credit, and the sums of its reducer. */
  backlog({ log, offset, hasCredit, partial }: Partial<SourceState>, { parameters: { Buffer } }) {
    if (!log || offset === undefined) return undefined;
    const credited = Buffer * Math.floor((hasCredit ? offset : offset - 1) / Buffer);
    return [log.slice(credited), partial?.panes];
  },

  /** A single event with a later time than all others of its source may complete the open windows. */
  mayUseReserve: ({ events }: { readonly events?: readonly StreamEvent[] }, { log }: SourceState) =>
    events?.length === 1 && log.every(({ time }) => time < events[0]!.time),

  remedy: "complete the open windows with one later event for each source",
};
