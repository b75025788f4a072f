/** Checks all properties of a model: safety first, then temporal properties. */

import { stepClasses } from "../../language/ir/index.ts";
import type { Verdict } from "../counterexample/index.ts";
import type { Machine } from "../interpreter/index.ts";
import type { CheckerEnvironment } from "./environment.ts";
import { checkLiveness } from "./liveness.ts";
import { needsGraph } from "./needs-graph.ts";
import type { SearchRequest } from "./request.ts";
import { checkSafety } from "./safety.ts";

export async function checkModel(
  machine: Machine,
  request: SearchRequest,
  environment: CheckerEnvironment,
): Promise<Verdict> {
  const classes = needsGraph(machine.model) ? stepClasses(machine.model) : undefined;
  const { verdict, graph } = await checkSafety(machine, request, environment, classes);
  return classes ? await checkLiveness(machine, verdict, graph, classes, request, environment) : verdict;
}
