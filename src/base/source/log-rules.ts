/** Diagnostic rules for the logs of running systems, and for mappings from logs to models. */
import type { Rule } from "./rule.ts";

export const logRules = {
  "trace-header": {
    title: "The log header is missing or does not match the model",
    explanation:
      'The first line of a log names the model, its constants and the nodes. The rest of the log cannot be interpreted without it.\n\n    {"trace":"lockstep/1","model":"Raft","constants":{"Servers":3},"nodes":["s1","s2","s3"],"logged":{"variables":[],"args":true,"msg":false,"pre":false,"faults":true},"order":["vc"]}',
  },
  "trace-line": {
    title: "Invalid line in a trace log",
    explanation:
      "Each line must be one UTF-8 JSON object of a kind listed in `lockstep explain reference/formats`. An invalid line is an error, so the log cannot pass. The other lines are still checked, with a gap in its place.",
  },
  "trace-order": {
    title: "A log is incomplete or inconsistent",
    explanation:
      "Each node's events must be numbered 1, 2, 3, …, in order and without repeats. Vector clocks must never decrease or refer to an event that is not in the log. The last line must be `end`, with the number of events that each node logged. Use a `gap` line to mark events that were dropped on purpose. A log that is readable up to its `end` line but contradicts itself is rejected, because no execution could have produced it.",
  },
  assumed: {
    title: "A log conforms only with an assumption",
    explanation:
      "The log conforms only with a Byzantine node that its header does not name, with versions that are missing, or with times that go backwards, and nothing declares that. If it can happen, add the `accept` line to the mapping or the header.",
  },
  "no-events": {
    title: "No line of a log file is an event",
    explanation:
      "The mapping's `read` returned nothing for every line of one file, so that file was not checked. Its format may have changed. If it is right that the file has no events, leave it out, or return an event for one of its lines and `ignore` that in `events`.",
  },
  "unevaluated-property": {
    title: "A property that a log could violate was not evaluated",
    explanation:
      'On a log, `conform` evaluates invariants, step invariants and `always P`. Restate the property in one of these forms, or exclude it in the mapping. The warning also names an invariant that holds only with a guessed size, or that depends on a ghost with several initial values. Such a ghost gets only one of them, so keep an entry for each value in a map instead, and quantify over them.\n\n    properties: { Name: { ignore: "checked on the model" } }',
  },
  "unchecked-log-data": {
    title: "Part of a log was not compared with the model",
    explanation:
      "The log has a name or a field that had no effect on the verdict, such as a misspelt variable in its header, or the `set` of a step that never ends. The check may be weaker than intended. Correct or remove what the message names. If a variable is deliberately not in the model, ignore it in the mapping.",
  },
  "input-limit": {
    title: "A log or history exceeds an input limit",
    explanation:
      "Lines, records, pipes and gzip data have limits, but an uncompressed file may be any size. The limits are listed in `lockstep explain reference/commands`.",
  },
  mapping: {
    title: "A mapping does not match the model",
    explanation:
      "A mapping translates the names in a log to the names in the model. `check types MODEL --mapping` generates types that let the TypeScript compiler catch such errors. A mapping is a program that runs with your privileges, so never use one that you don't trust.",
  },
} as const satisfies Record<string, Rule>;
