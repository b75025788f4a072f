/**
 * A search that takes more than five seconds writes progress lines to standard error, such as `raft, 5.1 s: 1,200
 * states`. On a busy machine any search can take that long, so a test removes them before it compares that output.
 */

const progressLine = /^[^\n:]+, (?:\d+\.\d s|\d+ min \d+ s|\d+ h \d+ min): .*\n/gm;

export const withoutProgress = (text: string): string => text.replace(progressLine, "");

/** Removes progress lines from the result of `spawnSync`. */
export const quieted = <Result extends { readonly stderr: string }>(result: Result): Result => ({
  ...result,
  stderr: withoutProgress(result.stderr),
});
