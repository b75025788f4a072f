/** Planted bugs for stream processing. Section numbers refer to Carbone et al. unless noted. */

export const plantedBugs = {
  "a result is published before its checkpoint is complete": {
    rule: "§4.3: the sink commits when the checkpoint is complete",
    edits: [
      [
        "operator.ts",
        'turn.send({ type: "Resume", to, route: routeOf(turn, to) });',
        'turn.send({ type: "Resume", to, route: routeOf(turn, to) });\ncommit(turn, turn.state.job.transaction);',
      ],
    ],
    shows: "operator.prepared",
    by: "both",
  },
  "a source keeps sending after a barrier": {
    rule: "§3.2: the barriers are aligned",
    edits: [["source.ts", "attempt === 0 || isPaused", "attempt === 0"]],
    shows: "messages in flight",
  },
  "the operator takes its snapshot at the first barrier": {
    rule: "§3.2: a snapshot needs the barriers of all inputs",
    edits: [["operator.ts", "aligned.length < sources.length", "aligned.length === 0"]],
    shows: "operator.aligned",
    search: "merge",
  },
  "a restore does not finish the commit of its checkpoint": {
    rule: "§4.3: prepared transactions of a complete checkpoint are committed on recovery",
    edits: [["operator.ts", "commit(turn, job.transaction);", ""]],
    shows: "operator.published",
    search: "reset",
    by: "both",
    seed: 396,
  },
  "a restore keeps the transactions of an incomplete checkpoint": {
    rule: "§4.3: they are aborted",
    edits: [["operator.ts", "if (turn.state.prepared.length > 0) turn.keep({ prepared: [] });", ""]],
    shows: "operator.prepared",
    search: "reset",
  },
  "a prepared transaction is not written to disk": {
    rule: "§4.3: a transaction is durable before the snapshot is acknowledged",
    edits: [["operator.ts", "turn.keep({ prepared: [...prepared", "turn.update({ prepared: [...prepared"]],
    shows: "operator.prepared on disk",
  },
  "the watermark is not restored": {
    rule: "otherwise a replayed late event opens its window again",
    edits: [["operator.ts", "sources, job, idle: []", "sources, job: { ...job, watermark: 0 }, idle: []"]],
    shows: "operator.job",
    search: "reset",
  },
  "the fastest source sets the watermark": {
    rule: "Akidau et al.: a watermark is a lower bound on the event times that are still to come",
    edits: [["windows.ts", "Math.min(...marksOf(active))", "Math.max(...marksOf(active))"]],
    shows: "operator.job",
    search: "two-sources",
  },
  "the operator goes on after a connection reset": {
    rule: "§3.2: channels are reliable and ordered, so a gap requires a recovery",
    edits: [["operator.ts", 'from === "coordinator" || state.attempt === 0', "from || state.attempt === 0"]],
    shows: "operator.attempt",
    search: "reset",
  },
  "events of an earlier attempt are counted": {
    rule: "a source sends them again after the restore",
    edits: [["operator.ts", "if (attempt !== turn.state.attempt) return;\n      // Comparing", "// Comparing"]],
    shows: "operator.job",
    search: "reset",
  },
  "a retried batch is appended again": {
    rule: "producers are idempotent",
    edits: [["source.ts", "last >= sequence", "last > sequence"]],
    shows: "appends the wrong events",
  },
  "the counts of a window's other keys are lost": {
    edits: [["windows.ts", "counts.set(key,", "counts.filter(() => false).set(key,"]],
    shows: "each event is published once",
    by: "simulation",
  },
  "an event is counted under another key of its window": {
    edits: [["windows.ts", "const pane = {", "key = [...counts.keys()][0] ?? key;\nconst pane = {"]],
    shows: "each event is published once",
    search: "late",
  },
  "a late event loses its time": {
    edits: [["operator.ts", "source: from, time,", "source: from, time: window,"]],
    shows: "was never appended",
    search: "late",
  },
  "the filter comes after the map": {
    edits: [["stages.ts", "value < MinValue", "value * Scale < MinValue"]],
    shows: "operator.job",
    search: "stages",
  },
  "a sum counts its events": {
    edits: [["stages.ts", "Sums ? value : 1", "1"]],
    shows: "operator.job",
    search: "stages",
  },
  "a predicate compares the wrong way round": {
    edits: [["stages.ts", "actual < operand", "actual > operand"]],
    shows: "s1.selection",
    search: "predicates",
  },
  "a checkpoint does not wait for the reducers": {
    edits: [["operator.ts", "if (included < totalOffset(job)) return;", ""]],
    shows: "operator.aligned",
    search: "parallel",
  },
  "events are partitioned by their time": {
    edits: [["source.ts", "ownerOf(key, route)", "route.reducers[time % 3 === 0 ? 1 : 0]!"]],
    shows: "does not own it",
    search: "parallel",
  },
  "a reducer skips the filter and the map": {
    edits: [["source.ts", "weightOf(record.value, parameters)", "1"]],
    shows: "s1.partial",
    search: "parallel-stages",
  },
  "a reducer keeps the sums of an earlier attempt": {
    edits: [["reducer.ts", "partial?.attempt === attempt", "partial"]],
    shows: "s1.partial",
    search: "parallel-restart",
  },
} as const;
