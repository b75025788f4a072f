/**
 * Compatibility with the two-phase commit of release 0f38c42: its journal records and its commands. Only `cluster` and
 * `node` load this file.
 */

const decisions = ["Committed", "Aborted"];
const votes: readonly unknown[] = ["Working", "Prepared", ...decisions];

/**
 * Converts an old journal to the current disk state. The coordinator wrote only `{ decision: "Committed" }`, and a
 * participant wrote each of its votes.
 */
function restore(records: readonly unknown[]) {
  let disk = {};
  for (const record of records) {
    const { decision, vote } = (record ?? {}) as { readonly decision?: unknown; readonly vote?: unknown };
    if (decision === "Committed") disk = { committed: true };
    else if (votes.includes(vote)) disk = { vote };
    else return undefined;
  }
  return disk;
}

/** Adds the variable `committed` to an old log line, which did not record it. */
function convertLine(line: { readonly set?: { readonly decision?: string } }): object {
  const { set } = line;
  return set?.decision === undefined ? line : { ...line, set: { committed: set.decision === "Committed", ...set } };
}

function commandOf(words: readonly string[], all: readonly string[]) {
  const [coordinator = "", ...participants] = all;
  const ask = (type: string, nodes: readonly string[]) => {
    const replacement = nodes.map((node) => `${type} ${node}`).join("; ");
    return { typeFor: () => type, nodes, field: "outcome", replacement };
  };
  const line = words.join(" ");
  if (line === "prepare") return ask("prepare", participants);
  if (line === "outcome") return ask("outcome", [coordinator]);
  // A participant that has not prepared never asks for the decision, and may have missed the abort, so the client
  // forwards it.
  const typeFor = (node: string, [decision]: readonly unknown[]) =>
    decision === "Aborted" && node !== coordinator ? "chooseToAbort" : "outcome";
  if (line === "wait") return { ...ask("outcome", all), typeFor, until: decisions, replacement: "run" };
  const refusing = participants.filter((node) => line === `refuse ${node}`);
  return refusing.length > 0 ? ask("chooseToAbort", refusing) : undefined;
}

/**
 * Chooses timeouts that reproduce the old outcome. The old coordinator waited a minute for votes, so a script that
 * prepares every participant committed. Any other script can only abort, and the current shorter timer makes that
 * happen in time for `wait`.
 */
function waitsFor(script: readonly (readonly string[])[], [, ...participants]: readonly string[]) {
  const firstVote = (participant: string) =>
    script.find(
      ([verb = "", node = participant]) =>
        ["prepare", "refuse", "chooseToAbort"].includes(verb) && node === participant,
    );
  const commits = participants.every((participant) => firstVote(participant)?.[0] === "prepare");
  return commits ? { patience: [60_000, 60_000] as const } : undefined;
}

export default { name: "two-phase-commit", restore, convertLine, commandOf, waitsFor };
