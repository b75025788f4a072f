/** The table about `pick`: each model beside its twin, which makes the same choice with a parameter of the action. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { check, count, medianRun, rounded } from "../measure.js";

const models = {
  "a quorum among 11 nodes": {
    guard: "writes < 3",
    binder: "q in subsets(Node)",
    where: "isQuorum(q)",
    body: "writes += 1; for n in q { seen[n] := writes }",
    rest: `type Node = n[1..11] ordered
      state writes: 0..3 = 0
      state seen: Map<Node, 0..3> = { n: 0 for n in Node }
      invariant Stored: isQuorum({ n for n in Node where seen[n] = writes })`,
  },
  "an amount up to 5,000": {
    guard: "True",
    binder: "cents in 1..5000",
    where: "cents <= balance",
    body: "balance -= cents",
    rest: `state balance: 0..5000 = 5000
      action refill when balance = 0 { balance := 5000 }`,
  },
  "a balanced assignment of 5 shards": {
    guard: "isStale",
    binder: "m in Map<Shard, Worker>",
    where: `(forall s in Shard: m[s] in live)
      and (forall a, b in live: count(s in Shard where m[s] = a) <= count(s in Shard where m[s] = b) + 1)`,
    body: "plan := { s: Some(m[s]) for s in Shard }; isStale := False",
    rest: `type Shard = symmetric s[1..5]
      type Worker = symmetric w[1..4]
      state live: Set<Worker> = Worker
      state plan: Map<Shard, Option<Worker>> = { s: None for s in Shard }
      state owner: Map<Shard, Option<Worker>> = { s: None for s in Shard }
      state isStale: Bool = True
      action join(w in Worker) when w notin live and not isStale { insert w into live; isStale := True }
      action leave(w in live) when len(live) > 1 and not isStale { remove w from live; isStale := True }
      action release(s in Shard) when owner[s] != None and owner[s] != plan[s] { owner[s] := None }
      action take(s in Shard) when owner[s] = None and plan[s] != None { owner[s] := plan[s] }`,
  },
};

function pathsOf(folder, { guard, binder, where, body, rest }) {
  const actions = {
    pick: `action decide when ${guard} { pick ${binder} where ${where}; ${body} }`,
    parameter: `action decide(${binder}) when ${guard} and ${where} { ${body} }`,
  };
  return Object.entries(actions).map(([name, action]) => {
    const path = join(folder, `${name}.spec`);
    writeFileSync(path, `model Choice\n${rest}\n${action}\nterminal when True\n`);
    return path;
  });
}

export const picks = {
  columns: ["choice", "transitions", "CPU seconds with `pick`", "with a parameter", "ratio"],
  names: Object.keys(models),
  rows: Object.entries(models).map(([name, model]) => (build, folder) => {
    const paths = pathsOf(folder, model);
    const pairs = Array.from({ length: 3 }, () => paths.map((path) => check(build, [path, "--workers", "1"])));
    const [pick, twin] = paths.map((_, at) => medianRun(pairs.map((pair) => pair[at])));
    if (pick.states !== twin.states || pick.transitions !== twin.transitions)
      throw new Error(`${name}: the counts differ`);
    const cells = [name, count(pick.transitions), rounded(pick.cpu), rounded(twin.cpu), rounded(pick.cpu / twin.cpu)];
    return { cpu: pick.cpu, cells };
  }),
};
