/**
 * The command line, with timers on the main thread of the in-memory search. At exit it prints the fractions of the
 * search's work that more workers would not shorten. `tables/cores.js` bundles and runs it.
 */
import { mainOfProcess } from "../src/apps/cli/main.ts";
import { Explorer } from "../src/checker/search/compiled/explorer.ts";
import { Mailbox } from "../src/checker/search/compiled/mailbox.ts";
import { ParallelExpander } from "../src/checker/search/compiled/parallel-expander.ts";
import { RehashPlan } from "../src/checker/search/compiled/rehash-plan.ts";
import { VisitedTable } from "../src/checker/search/compiled/visited-table.ts";
import { createHost } from "../src/host/host.ts";

/** The milliseconds of each activity. `expanding` counts only while a helper works on the same level. */
const spent = { outside: 0, alone: 0, expanding: 0, merging: 0, rehashing: 0, waiting: 0 };
type Activity = keyof typeof spent;
const states = { shared: 0, expanded: 0 };
let activity: Activity = "outside";
let since = 0;
let isShared = false;

function enter(next: Activity): void {
  const now = performance.now();
  spent[activity] += now - since;
  [activity, since] = [next, now];
}

function during(next: Activity, call: () => unknown): unknown {
  const outer = activity;
  enter(next);
  const result = call();
  enter(outer);
  return result;
}

function wrap<T>(type: { prototype: T }, name: keyof T, around: (call: () => unknown, self: T) => unknown): void {
  const method = type.prototype[name] as (...args: unknown[]) => unknown;
  type.prototype[name] = function (this: T, ...args: unknown[]) {
    return around(() => method.apply(this, args), this);
  } as T[keyof T];
}

let explorer: Explorer;
const slice = (shared: Activity, counter: keyof typeof states) => (call: () => unknown) => {
  const first = explorer.frontier.start;
  during(isShared ? shared : "alone", call);
  if (isShared) states[counter] += explorer.frontier.start - first;
};
wrap(Explorer, "startLevel", (call, self) => {
  [explorer, isShared] = [self, false];
  enter("alone");
  call();
});
wrap(Mailbox, "post", (call) => {
  isShared = true;
  return call();
});
wrap(ParallelExpander, "terminate", (call) => {
  enter("outside");
  return call();
});
wrap(ParallelExpander, "explore", slice("merging", "shared"));
wrap(Explorer, "explore", slice("expanding", "expanded"));
wrap(Mailbox, "awaitFinish", (call) => during("waiting", call));
wrap(VisitedTable, "grow", (call) => during("alone", call));
wrap(RehashPlan, "work", (call) => during(isShared ? "rehashing" : "alone", call));
wrap(RehashPlan, "awaitEnd", (call) => during("waiting", call));

process.on("exit", () => {
  // With many helpers, the main thread would merge every shared state. Two threads share the rehashing here.
  const work = spent.alone + (spent.expanding * states.shared) / Math.max(1, states.expanded) + 2 * spent.rehashing;
  const merging = (spent.merging * states.shared) / Math.max(1, states.shared - states.expanded);
  console.error(`parts ${JSON.stringify({ alone: spent.alone / work, merging: merging / work })}`);
});

const [entry, ...args] = process.argv.slice(2);
await mainOfProcess(args, createHost(entry!));
