/**
 * Locates the source of a divergence between an implementation and its model, and searches for edits that remove it.
 */
import { resolve } from "node:path";
import { spanText, wordsOfText } from "../../base/source/index.ts";
import { idleEnvironment } from "../../base/support/index.ts";
import type { DivergenceContext } from "../../conformance/compare/index.ts";
import type { Protocol } from "../../conformance/protocol/definition/index.ts";
import { canonicalText } from "../../conformance/protocol/runtime/index.ts";
import type { Host } from "../../host/host.ts";
import { isOwn } from "../../host/own-modules.ts";
import { createLoader } from "../../host/user-module.ts";
import { compactBoundsText, plural } from "../../output/report/index.ts";
import { compareFile } from "../../runs/comparison.ts";
import type { LoadedProtocol } from "../../runs/definition.ts";
import type { CodeResultEvent } from "../../runs/listener.ts";
import { InstrumentedCopies } from "./instrumented-copies.ts";
import {
  type CandidateFix,
  childOf,
  descendants,
  editsOfScripts,
  isBranch,
  type RepairWatch,
  type ScriptNode,
  type Suspect,
  searchFixes,
  type Validation,
} from "./repair/index.ts";

interface ExaminedImplementation {
  readonly places: readonly Suspect[];
  repair(watch: RepairWatch): Promise<void>;
}

/** Returns undefined unless the code is the user's own JavaScript or TypeScript. */
export async function examineImplementation(
  failure: CodeResultEvent,
  host: Host,
): Promise<ExaminedImplementation | undefined> {
  const { file, divergenceContext, result } = failure;
  const { definition } = failure.question;
  if (!divergenceContext || definition.kind === "system" || file === undefined || isOwn(resolve(file)))
    return undefined;
  const copies = new InstrumentedCopies(file, await createLoader(resolve(file)), host);
  const copy = copies.load([]);
  if (!copy) return undefined;
  const nodes = [...copies.scripts.values()].flatMap(descendants);
  const branches = new Map<ScriptNode, number>();
  const places: Suspect[] = [];
  for (const [at, call] of divergenceContext.calls.entries())
    for (const branch of branchesOf(call, copy, copies, nodes)) {
      if (branches.has(branch)) continue;
      // Rank the most recently executed branches first: they are closest to the bug.
      branches.set(branch, Math.min(at, 3) / 4 + Math.min(branches.size, 10) / 20);
      const { span } = childOf(branch, "test") ?? childOf(branch, "discriminant") ?? branch;
      if (branch.type !== "BlockStatement") places.push({ role: `code of ${call.role}`, span });
    }
  const wordsOf = (texts: readonly string[]) => new Set(texts.flatMap(wordsOfText));
  const used = wordsOf(places.map(({ span }) => spanText(span)));
  for (const node of nodes)
    if (isConstant(node) && used.has(spanText(childOf(node, "id")!.span))) branches.set(node, 0.5);
  const { differences = [], rows = [] } = result.explanation ?? {};
  const reported = [...differences, rows.at(-1) ?? {}].flatMap((part) => Object.values(part).map(String));
  const words = wordsOf([
    ...reported,
    ...divergenceContext.places.map(({ span }) => spanText(span).replace(/\/\/.*/g, "")),
  ]);
  const candidates = () => editsOfScripts({ model: result.model, words, branches });
  return {
    places,
    repair: (watch) =>
      searchFixes(candidates(), createValidator(failure, definition, divergenceContext, copies, watch), watch),
  };
}

/** Whether `node` is a top-level variable whose initializer has no branches. */
const isConstant = (node: ScriptNode): boolean =>
  node.type === "VariableDeclarator" &&
  /^(?:Program|Export)/.test(node.parent?.parent?.type ?? "") &&
  !descendants(node).some(isBranch);

type CodeCall = DivergenceContext["calls"][number];

/** Returns the result of a call as text, or undefined if it throws. */
function resultOf({ code, name, given }: CodeCall, { processes }: Protocol): string | undefined {
  try {
    return canonicalText([Reflect.apply(processes[code]![name], processes[code], given)], name);
  } catch {
    return undefined;
  }
}

/** Returns the branches that a call executes, most recent first. */
function branchesOf(call: CodeCall, copy: Protocol, copies: InstrumentedCopies, nodes: readonly ScriptNode[]) {
  const executed = new Set<string>();
  copies.onBranch = (path, offset) => executed.add(`${offset} ${path}`);
  resultOf(call, copy);
  copies.onBranch = undefined;
  const byLocation = new Map(
    nodes.filter(isBranch).map((node) => [`${node.span.start} ${node.span.source.path}`, node]),
  );
  return [...executed].reverse().flatMap((place) => byLocation.get(place) ?? []);
}

function createValidator(
  { question, result: failure, replaySteps }: CodeResultEvent,
  definition: LoadedProtocol,
  divergenceContext: DivergenceContext,
  copies: InstrumentedCopies,
  watch: RepairWatch,
) {
  const traces = replaySteps ? [replaySteps] : [];
  const resultsOf = (protocol: Protocol) => divergenceContext.calls.map((call) => resultOf(call, protocol));
  const before = resultsOf(definition.protocol);
  const { supervisor } = watch;
  // The copies end their own infinite loops, by counting the branches between two yields. Each yield reads the clock.
  const now = (): number => {
    copies.resetBranchCount();
    return supervisor.environment.now();
  };
  const runner = supervisor.child({}, { ...supervisor.environment, cancellable: idleEnvironment.cancellable, now });
  const compare = async (protocol: Protocol, replay?: readonly string[]) => {
    // An edit can break the code in arbitrary ways, so treat any exception as a rejection.
    const compared = await compareFile({ ...question, definition: { ...definition, protocol }, replay, runner }).catch(
      () => undefined,
    );
    return compared && "result" in compared ? compared : undefined;
  };
  return async ({ edits }: CandidateFix): Promise<Validation> => {
    const copy = copies.load(edits);
    if (!copy) return undefined;
    // Quick filter: most edits either have no effect on the failing trace or make it throw.
    const after = resultsOf(copy);
    if (failure.explanation?.kind === "model" && after.join() === before.join()) return undefined;
    if (after.some((result, at) => result === undefined && before[at] !== undefined)) return undefined;
    // Keep the original contract, goal and bounds, even if they share an edited function with the code.
    const protocol = { ...definition.protocol, processes: copy.processes };
    for (const known of traces) {
      const again = await compare(protocol, known);
      if (!again || (again.divergenceContext && !again.divergenceContext.isLost)) return undefined;
    }
    const compared = await compare(protocol);
    if (!compared) return undefined;
    const { kind, statistics, model, explanation } = compared.result;
    if (compared.replaySteps && traces.length < 4) traces.push(compared.replaySteps);
    if (explanation) return statistics.pairs > failure.statistics.pairs ? { progress: statistics.pairs } : undefined;
    // Reject edits that pass only because the code takes fewer actions.
    const doesLess = statistics.never.some(
      (name) => !failure.statistics.never.includes(name) || divergenceContext.actions.includes(name),
    );
    if (kind !== "holds" || doesLess) return undefined;
    if ((await compare({ ...copy, maxStates: protocol.maxStates }))?.result.kind !== "holds") return undefined;
    const never = statistics.never.length > 0 && `never taken: ${statistics.never.join(", ")}`;
    const extent = [
      failure.search && `search ${failure.search.name}`,
      plural(statistics.pairs, "product state"),
      !compared.isComplete && "not exhaustive",
      compactBoundsText(model, statistics),
      never,
    ];
    const checked = `the code conforms to ${failure.name} (${extent.filter(Boolean).join("; ")})`;
    return { checked, penalty: statistics.never.length + 4 / Math.log2(2 + statistics.steps) };
  };
}
