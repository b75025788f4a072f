/**
 * The master's record of a job, and its layout on disk. Input, blocks and result have a disk field each, so that each is
 * written once.
 */
import type { Packed, Status } from "./messages.ts";
import type { Input, Kind, TaskOutput } from "./program.ts";
import { programs } from "./programs.ts";

/** The output of the attempt that counts. */
export type Commit = TaskOutput & { readonly task: number };

interface Header {
  readonly id: string;
  readonly program: string;
  readonly status: Status;
  /** The last stage whose output is stored completely. */
  readonly stored: number;
  readonly error: string | null;
}

export interface Job extends Header {
  readonly number: number;
  readonly kind: Kind;
  /** `null` after the user has discarded the job. */
  readonly input: Input | null;
  /** The output of the stage `stored`. */
  readonly checkpoint: readonly Commit[];
  /** The output so far of the next stage to be stored. */
  readonly commits: readonly Commit[];
  readonly result: Packed | null;
}

export interface Disk {
  /** The headers in version 1 of the data. */
  readonly jobs: readonly Header[];
  /** For job number N: `header N`, `input N`, `result N`, and two lists of commits. */
  // biome-ignore lint/suspicious/noExplicitAny: computed keys lose the type of their field
  readonly [field: string]: any;
}

/** Stored stages alternate between two fields, so the commits of one become the checkpoint without being copied. */
export const blocksField = (number: number, stage: number) => `blocks ${number} ${Math.ceil(stage / 2) % 2}`;

export const headerOf = ({ id, program, status, stored, error }: Job): Header => ({
  id,
  program,
  status,
  stored,
  error,
});

export const nextStored = ({ kind, stored }: Job): number => stored + (kind === "Batch" ? 1 : 2);

export const jobOf = (header: Header, number: number, disk: Partial<Disk>): Job => ({
  ...header,
  number,
  kind: programs.get(header.program)!.kind,
  input: disk[`input ${number}`] ?? null,
  checkpoint: disk[blocksField(number, header.stored)] ?? [],
  commits: disk[blocksField(number, header.stored + 2)] ?? [],
  result: disk[`result ${number}`] ?? null,
});

export function storedJobs(disk: Partial<Disk>): readonly Job[] {
  const jobs: Job[] = [];
  for (let number = 1; ; number++) {
    const header: Header | undefined = disk[`header ${number}`] ?? disk.jobs?.[number - 1];
    if (!header) return jobs;
    // An earlier release stored any id, but the tasks of a job are matched only by a scalar one.
    const isStuck = header.status === "Running" && typeof (header.id ?? null) === "object";
    jobs.push(jobOf(isStuck ? { ...header, status: "Aborted", error: "its id is invalid" } : header, number, disk));
  }
}

/** The block that each task of a stage has for one task of the next, in the order of the senders. */
export const blocksFor = (commits: readonly Commit[], part: (sender: number) => number): readonly string[] =>
  commits.toSorted((one, other) => one.task - other.task).map(({ task, blocks }) => blocks[part(task) - 1]!);
