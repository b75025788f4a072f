/** Test settings for sagas. */
import { plantedBugs } from "../../../../src/protocols/saga/planted-bugs.ts";
import { equivalent, type Subject } from "../subject.ts";

export const saga: Subject = {
  code: ["coordinator.ts", "log.ts", "service.ts"],
  named: {
    small: 15168,
    "three-steps": 62350,
    "two-crashes": 11475,
    "two-seats": 31618,
  },
  searches: [[{ Sagas: 1 }, 265], [{ Sagas: 1, InFlight: 2, "duplication.total": 1 }, 11345], "small"],
  seeds: 2000,
  cluster: {
    options: ["--set", "Sagas=2", "--set", "Steps=2", "--set", "Places=1", "--wait", "deadline=600000"],
    // The coordinator is killed while it compensates. Each `run` checks the sagas' outcomes against the booked seats.
    script: "kill t2; beginSaga saga1; abortSaga saga1; kill saga1; start saga1; start t2; run; kill t1; start t1; run",
    answers: /^(saga1 Aborted, saga2 \w+)$[\s\S]*^\1$/m,
  },
  bugs: plantedBugs,
  explained: {
    "coordinator.ts coordinator.step.Refuse: drop operand 1": equivalent(
      "while a saga runs, earlier services have marked it Done and never refuse it, and later ones have not been asked",
    ),
  },
};
