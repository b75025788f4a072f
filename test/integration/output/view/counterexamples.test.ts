/**
 * Tests the view data for the saved counterexamples. It must match the text reports, and its messages must match those
 * in flight in each state.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import {
  explainFinding,
  messageText,
  readDocument,
  replay,
  stateAt,
  valueFormatter,
} from "../../../../src/checker/counterexample/index.ts";
import { parseSettings, selectJobs } from "../../../../src/checker/driver/index.ts";
import { createMachine } from "../../../../src/checker/interpreter/index.ts";
import { createPaint, formatCounterexample } from "../../../../src/output/report/index.ts";
import { liveFinding } from "../../../../src/output/view/index.ts";
import { expectDrawable, libraryOf } from "../../../unit/output/view/runs.ts";

const library = libraryOf();

function replayed(name: string) {
  const opened = readDocument(readFileSync(join("counterexamples", name), "utf8"));
  if ("failure" in opened) throw new Error(opened.failure);
  const { source, configuration: config, property: judged, model, set, fault } = opened.origin;
  const choice = {
    config,
    judged,
    model,
    all: false,
    only: [],
    every: true,
    settings: parseSettings(set, fault).value!,
  };
  const machine = createMachine(selectJobs(join("counterexamples", source), library, choice).value!.jobs[0]!.model);
  const result = replay(opened.document, opened.origin, machine);
  if (result.kind !== "confirmed") throw new Error(result.reason);
  return { machine, finding: result.finding };
}

test.each(readdirSync("counterexamples").filter((name) => name.endsWith(".itf.json")))("%s", (name) => {
  const { machine, finding } = replayed(name);
  const { data, trace, watch } = liveFinding(finding, machine, true);
  const { steps, messages } = data;
  expectDrawable(data);

  const options = { paint: createPaint(false), shortest: true, path: machine.model.path };
  const explanation = explainFinding(finding, machine);
  const print = (full: boolean): string =>
    formatCounterexample(explanation, { ...options, width: full ? 100_000 : 400, trace: { full } });
  const printed = print(true);
  const [heading, ...rows] = printed.split(/^ {2}[1-9]\d* +/m);
  expect(heading).toContain(`${data.title}    ${data.extent}`);
  expect(rows.length).toBe(steps.length - 1);
  for (const [at, { process, action, changes, messages, state }] of steps.slice(1).entries()) {
    const values = state.groups.flatMap(({ values }) => values.map(({ name, value }) => value ?? name));
    const words = [process, ...action.split(" "), ...changes, ...messages, ...values, ...state.inFlight];
    expect(words.filter((word) => !rows[at]!.includes(word))).toEqual([]);
  }
  const explanations = [...data.remarks.flatMap(({ lines }) => lines), ...data.blocked.map(({ reason }) => reason)];
  const flat = (text: string) => text.replace(/\s+/g, " ");
  // The remarks are those of the short report, and the citations of the full one.
  const both = flat(printed + print(false));
  expect(explanations.filter((line) => !both.includes(flat(line)))).toEqual([]);

  type Envelope = Parameters<typeof messageText>[0];
  const keyOf = (envelope: Envelope) =>
    `${envelope.from} ${envelope.to} ${messageText(envelope, valueFormatter(machine))}`;
  const drawn = (fits: (message: (typeof messages)[number]) => boolean) =>
    messages
      .filter(fits)
      .map(({ from, to, text }) => `${from} ${to} ${text}`)
      .sort();
  expect(drawn(({ begin }) => begin === 0)).toEqual([]);
  for (const [index, { label, sent }] of trace!.steps.entries()) {
    const step = index + 1;
    expect(drawn(({ origin, begin }) => origin === "sent" && begin === step)).toEqual(
      sent.map(({ envelope }) => keyOf(envelope)).sort(),
    );
    if (label.action.kind === "handler") expect(drawn(({ end }) => end === step)).toContain(keyOf(label.envelope!));
    for (const { id } of machine.model.networks.filter(({ discipline }) => discipline !== "set")) {
      const names = machine.model.messages.filter(({ network }) => network === id).map(({ name }) => name);
      const flying = stateAt(trace!, step)
        .envelopes(id)
        .flatMap(({ envelope, count }) => Array(count).fill(keyOf(envelope)));
      expect(drawn(({ name, begin, end = step + 1 }) => names.includes(name) && begin <= step && step < end)).toEqual(
        flying.sort(),
      );
    }
  }

  if (finding.kind === "violated") expect(steps.at(-1)!.formula?.holds).toBe(false);
  // Each value shown for a formula must equal the result of watching that expression, if its names are in the model's
  // scope.
  for (const [at, { name }] of (steps[0]!.formula?.values ?? []).entries()) {
    const watched = watch(name);
    if ("values" in watched)
      expect(watched.values, name).toEqual(steps.map(({ formula }) => formula?.values[at]?.value));
  }
});

test("Raft's figure 8 leaves room for the verdict in 90 lines of 80 columns", () => {
  const { machine, finding } = replayed("raft-figure-8.LeaderCompleteness.itf.json");
  const options = {
    width: 80,
    paint: createPaint(false),
    trace: { full: false },
    shortest: true,
    path: "figure-8.spec",
  };
  const explanation = explainFinding(finding, machine);
  const printed = formatCounterexample(explanation, options);
  expect(printed.split("\n").length).toBeLessThanOrEqual(80);
  const facts = explanation.formattedTrace!.rows.flatMap(({ changes, messages }) => [
    ...changes,
    ...messages.filter(({ kind }) => kind === "sent").map(({ text }) => text),
  ]);
  expect(facts.filter((fact) => !printed.replace(/\s+/g, " ").includes(fact))).toEqual([]);
});
