/** Mutants of the jobs model, each without one rule. */
import { brokenRules } from "./mutants.ts";

brokenRules("jobs", [
  [
    "a stage starts before the previous one is complete",
    "= j.id) = Tasks then",
    "= j.id) > 0 then",
    "nothing to choose: no l satisfies the condition",
  ],
  ["a task runs before its blocks have arrived", "when e.missing = {} ∧ (", "when (", "CompleteInput"],
  ["a slot takes a second task", "p.worker ≠ worker ∨ p.slot ≠ slot", "True", "OneTaskPerSlot"],
  ["every attempt that finishes is committed", "work.task ∉ j.committed", "True", "CommittedOnce", "masterCrash"],
  [
    "a report counts for any stored stage",
    "if work.stage = lastOfPhase(j) then",
    "if isStored(j.kind, work.stage) then",
    "CommittedOnce",
    "lateMessage",
  ],
  ["a block counts for any superstep", " ∧ e.work.stage = source.stage + 1", "", "ExactInput", "lateMessage"],
  ["a block counts for any task", " ∧ e.work.task = part", "", "ExactInput", "duplicate"],
  ["a stage ends with its first commit", "if len(jobs[i].committed) < Tasks { return }", "", "CommittedOnce"],
  ["only the last task votes on halting", "jobs[i].active ∨ active", "active", "HaltsWhenIdle", "supersteps"],
  ["the oldest job always goes first", "if ∃ i ∈ queue: i > turn", "if False", "NoStarvation", "sharing"],
  ["a duplicate failure counts twice", " ∨ msg.attempt ≠ failures[msg.work]", "", "Retries", "retries"],
  ["the first error ends the job", "if failures[msg.work] = Attempts", "if True", "Retries", "retries"],
  ["a suspect gets tasks", "= worker ∉ suspected ∧ ∀ p", "= ∀ p", "AvoidsSuspects", "slowWorker"],
  [
    "the map output of a dead worker still counts",
    "locations := { l for l in locations where l.worker ≠ worker }",
    "",
    "AvoidsSuspects",
    "slowWorker",
  ],
  [
    "a worker that reports stays a suspect",
    "remove worker from suspected\n    if ¬needs",
    "if ¬needs",
    "AvoidsSuspects",
    "slowWorker",
  ],
  [
    "a task whose input is lost keeps its slot",
    "p.work ∈ ready(jobs[position(p.work.job)])",
    "needs(p.work)",
    "Dependencies",
    "lostOutput",
  ],
  [
    "the output of running jobs is released",
    "if ¬(msg.held ⊆ live) { reply Release { ended: msg.held ∖ live } }",
    "reply Release { ended: msg.held }",
    "KeepsOutput",
    "slowWorker",
  ],
  ["jobs are forgotten in a crash", "durable jobs", "volatile jobs", "Durable", "masterCrash"],
]);
