/**
 * Finds evidence that a claim rests on the order of messages: a run that violates it once the FIFO networks are unordered,
 * and in which a message overtakes another. For example, "the server is open before it has data" fails if `Data` can
 * overtake `Open`. No proof relies on this.
 */
import type { Finding, Trace } from "../../checker/counterexample/index.ts";
import { createMachine, is, type Label, type Machine } from "../../checker/interpreter/index.ts";
import { createGenerator } from "../../checker/search/index.ts";
import { allCodeIn, type Network } from "../../language/ir/index.ts";
import type { ProofJob } from "./job.ts";
import { contradicts } from "./other-sizes.ts";
import { claimedPartOf, claimOf } from "./searches.ts";
import { ShortSearch } from "./short-search.ts";

/** The work of the breadth-first search, and that of the walks, in evaluated expressions. */
const work = 150_000;

/** For each of the claims with such a run: the names of the message that is overtaken, and of the one that overtakes it. */
export function orderedMessagesOf(
  job: ProofJob,
  open: readonly string[],
  seed: number,
): ReadonlyMap<string, readonly string[]> {
  const found = new Map<string, readonly string[]>();
  // `inFlight(A before B)` has no meaning in an unordered network.
  const aboutOrder = job.model.properties.filter(({ formula }) =>
    allCodeIn(formula).some((one) => one.kind === "sent" && one.before),
  );
  const claims = open.filter((name) => !aboutOrder.some((one) => one.name === name));
  const isOrdered = ({ discipline }: Network) => discipline === "fifo";
  const instance = claims.length > 0 && job.model.networks.some(isOrdered) && job.instantiate(new Map(), true);
  if (!instance) return found;
  const model = claimedPartOf(instance, new Set(claims), job);
  const ordered = createMachine(model);
  const networks = model.networks.map((one): Network => (isOrdered(one) ? { ...one, discipline: "unordered" } : one));
  const isLast = (finding: Finding): boolean => {
    const { name } = claimOf(finding, job);
    const trace = "trace" in finding && !found.has(name) && contradicts(finding, model, job, claims) && finding.trace;
    const messages = trace && firstOvertaking(trace, ordered);
    if (messages) found.set(name, messages);
    return found.size === claims.length;
  };
  const search = () => new ShortSearch({ ...model, networks }, work, isLast);
  if (!search().breadthFirst() && found.size < claims.length) search().walk(createGenerator(seed, 0));
  return found;
}

/** Repeats the run with ordered networks. Undefined unless that fails at a message that is behind another. */
function firstOvertaking({ initial, steps }: Trace, ordered: Machine): readonly string[] | undefined {
  const { variables, networks } = ordered.model;
  const values = variables.map((one) => (one.process?.members ?? [undefined]).map((owner) => initial.get(one, owner)));
  let state = ordered.stateWith(
    values,
    networks.map(() => []),
  );
  for (const { label } of steps) {
    const same = ordered.expand(state, [label.action]).steps.find((step) => isSameChoice(step.label, label));
    if (same) {
      state = same.target;
      continue;
    }
    if (!label.envelope) return undefined;
    const { message, from, to, fields } = label.envelope;
    const channel = state
      .envelopes(message.network)
      .map(({ envelope }) => envelope)
      .filter((one) => one.from === from && one.to === to);
    const isBehind = channel.findIndex((one) => one.message === message && is(one.fields, fields)) > 0;
    return isBehind ? [...new Set([channel[0]!.message.name, message.name])] : undefined;
  }
  return undefined;
}

function isSameChoice(one: Label, other: Label): boolean {
  const choicesOf = ({ self, envelope, parameters, picks }: Label) => [
    ...[self, envelope?.message.id, envelope?.from, envelope?.to, envelope?.fields],
    ...[...parameters, ...picks].map(({ value }) => value),
  ];
  const [left, right] = [choicesOf(one), choicesOf(other)];
  return left.length === right.length && left.every((value, at) => is(value, right[at]));
}
