/**
 * The command line, with timers on the main thread of the in-memory search. At exit it prints the milliseconds of
 * the search's work, and of the parts that more workers would not shorten. `tables/cores.js` bundles and runs it.
 */
import { mainOfProcess } from "../src/apps/cli/main.ts";
import { Explorer } from "../src/checker/search/compiled/explorer.ts";
import { Mailbox } from "../src/checker/search/compiled/mailbox.ts";
import { ParallelExpander } from "../src/checker/search/compiled/parallel-expander.ts";
import { TableWork } from "../src/checker/search/compiled/table-work.ts";
import { VisitedTable } from "../src/checker/search/compiled/visited-table.ts";
import { createHost } from "../src/host/host.ts";

/** The milliseconds of each activity. `expanding` counts only while a helper works on the same level. */
const spent = { outside: 0, alone: 0, expanding: 0, merging: 0, inserting: 0, rehashing: 0, waiting: 0 };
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
wrap(TableWork, "work", (call) =>
  during(activity === "merging" ? "inserting" : isShared ? "rehashing" : "alone", call),
);
wrap(TableWork, "awaitEnd", (call) => during("waiting", call));

/**
 * Imitates a machine on which the helpers are always ahead. They run only after slices were dealt, while the main
 * thread waits, so they do not compete with it for a core.
 */
function keepHelpersAhead(): void {
  const mailboxes = new Set<Mailbox>();
  const { wake } = Mailbox.prototype;
  wrap(Mailbox, "wake", (_call, self) => mailboxes.add(self));
  const runHelpers = () => {
    for (const mailbox of mailboxes) {
      wake.call(mailbox);
      for (let slice = mailbox.get("finished"); slice < mailbox.get("posted"); slice++)
        mailbox.awaitFinish(slice, 1000);
    }
    mailboxes.clear();
  };
  wrap(ParallelExpander, "hasIdleHelper", (call) => {
    during("waiting", runHelpers);
    return call();
  });
  // A level that is only checked does not ask for an idle helper.
  wrap(Mailbox, "awaitFinish", (call, self) => {
    if (activity !== "waiting" && self.get("finished") < self.get("posted")) during("waiting", runHelpers);
    return call();
  });
}

process.on("exit", () => {
  // This holds for two threads, which share the rehashing.
  const work = spent.alone + (spent.expanding * states.shared) / Math.max(1, states.expanded) + 2 * spent.rehashing;
  // With enough helpers, the main thread would merge every shared state.
  const scale = states.shared / Math.max(1, states.shared - states.expanded);
  const parts = { work, alone: spent.alone, merging: scale * spent.merging, inserting: scale * spent.inserting };
  console.error(`parts ${JSON.stringify(parts)}`);
});

const [entry, timing, ...args] = process.argv.slice(2);
if (timing === "ahead") keepHelpersAhead();
await mainOfProcess(args, createHost(entry!));
