/**
 * Planted bugs for sagas, organized by the sections of the paper. A `link` points to a real implementation that had the
 * bug.
 */
export const plantedBugs = {
  "a saga ends before its last transaction": {
    rule: "§1",
    edits: [["coordinator.ts", "begun === steps ?", "begun === steps - 1 ?"]],
    shows: "saga1.status Committed",
  },
  "a compensation does not release the seat": {
    rule: "§1",
    edits: [
      ["service.ts", 'record({ saga, outcome: "Compensated" })', 'record({ ...known, saga, outcome: "Compensated" })'],
    ],
    shows: "t1.free 0 1",
  },
  "a duplicate request is executed again": {
    rule: "§1",
    edits: [["service.ts", "known ?? (seat", "(seat"]],
    shows: "{saga1: Refused} {saga1: Done}",
  },
  "a response to an earlier transaction ends the current one": {
    rule: "§1",
    edits: [["coordinator.ts", 'isRunning && isAwaited ? log({ command: "end-t', 'isRunning ? log({ command: "end-t']],
    shows: "saga1.ended 2 1",
    search: 1,
  },
  "the client's abort-saga is ignored": {
    rule: "§2",
    edits: [["coordinator.ts", 'case "abortSaga":', ""]],
    shows: "saga1 is Running after abortSaga",
  },
  "a request is sent without being logged first": {
    rule: "§4",
    edits: [
      [
        "coordinator.ts",
        "return { state, append: { log }, ...request(state, me) };",
        "return { state, append: { log: happened }, ...request(state, me) };",
      ],
    ],
    shows: "saga1.begun on disk 0 1",
  },
  "the transaction in progress is not compensated": {
    rule: "§4",
    edits: [["log.ts", 'status: "Compensating" }', 'status: "Compensating", begun: progress.ended }']],
    shows: "saga1.status Aborted Compensating",
  },
  "a saga is not resumed after a crash": {
    rule: "§5",
    edits: [["coordinator.ts", "isPending(state) ? { later: [retry, deadline] } : undefined", "undefined"]],
    shows: "saga1 starts the timers []",
    lacks: "saga1 is still",
  },
  "a compensation is not retried": {
    rule: "§6",
    edits: [["coordinator.ts", "return request(state, me);", "return isRunning ? request(state, me) : undefined;"]],
    shows: "saga1 sends 0 requests",
    lacks: "saga1 is still Compensating",
  },
  "compensations run in forward order": {
    link: "https://github.com/danielgerlag/workflow-core/issues/191",
    edits: [
      [
        "coordinator.ts",
        "Service[state.begun - 1]",
        'Service[type === "Execute" ? state.begun - 1 : Math.max(0, state.ended - state.begun)]',
      ],
    ],
    shows: "saga1→t1 Compensate",
  },
  "a transaction takes effect after its compensation": {
    link: "https://github.com/apache/incubator-seata/issues/7840",
    edits: [["service.ts", 'known?.outcome === "Compensated" ?', 'known?.outcome !== "Done" ?']],
    shows: "{saga1: Unknown} {saga1: Compensated}",
  },
  "a committed saga is rolled back at its deadline": {
    link: "https://github.com/apache/incubator-seata/issues/5688",
    edits: [
      [
        "coordinator.ts",
        "return isRunning ? log",
        'return isRunning || (type === "deadline" && status === "Committed") ? log',
      ],
    ],
    shows: "saga1.status Compensating Committed",
  },
} as const;
