/**
 * Tests the saved counterexamples in `counterexamples/`. Each must still reproduce on its model. For the models in
 * `models/as-written`, it must not reproduce on the corrected configuration, `twin`.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join, normalize } from "node:path";
import { describe, expect, it } from "vitest";
import { readDocument, replay } from "../../../src/checker/counterexample/index.ts";
import { createSession } from "../docs/session.ts";
import { configurationsOf, machineOf, root, savedTraces } from "./model.ts";

const saved = readdirSync(join(root, "counterexamples")).filter((name) => name.endsWith(".itf.json"));

function open(name: string) {
  const opened = readDocument(readFileSync(join(root, "counterexamples", name), "utf8"));
  if ("failure" in opened) throw new Error(opened.failure);
  return { ...opened, path: normalize(join("counterexamples", opened.origin.source)) };
}

describe.each(saved)("counterexamples/%s", (name) => {
  const { document, origin, path } = open(name);

  it("is named after its model and the violated property", () => {
    const config = origin.configuration === "default" ? [] : [origin.configuration];
    const wrong = origin.kind === "deadlock" ? "deadlock" : origin.property;
    expect(name).toBe([basename(path, ".spec"), ...config, wrong, "itf.json"].join("."));
  });

  it("still reproduces", () => {
    expect(replay(document, origin, machineOf(path, { config: origin.configuration }))).toEqual({
      kind: "confirmed",
      finding: expect.anything(),
      notes: [],
    });
  });

  it("shows the violation that its configuration expects", () => {
    const expected = configurationsOf(path).find((configuration) => configuration.name === origin.configuration)
      ?.outcomes[0];
    if (origin.kind === "deadlock") expect(expected?.kind).toBe("deadlocks");
    else
      expect(expected?.kind === "violates" && expected.properties.map(({ text }) => text)).toContain(origin.property);
  });

  if (path.includes("as-written"))
    it("does not reproduce on the corrected configuration", () => {
      expect(replay(document, origin, machineOf(path, { config: "twin" })).kind).not.toBe("confirmed");
    });
});

describe("counterexamples/README.md", () => {
  const index = readFileSync(join(root, "counterexamples/README.md"), "utf8");

  it("links only to files that exist", () => {
    const targets = index.match(/(?<=\]\()[^)#]+/g)!;
    expect(targets.filter((target) => !existsSync(join(root, "counterexamples", target)))).toEqual([]);
  });

  it("lists each folder of models that has traces, with an example from it", () => {
    const folderOf = (name: string) => dirname(open(name).origin.source);
    const rows = [...index.matchAll(/^\| \[.*?\]\((.*?)\).*\((.*)\) \|$/gm)];
    expect(new Set(rows.map(([, folder]) => folder))).toEqual(new Set(saved.map(folderOf)));
    for (const [, folder, example] of rows) expect(folderOf(example!)).toBe(folder);
  });

  it("has commands that replay a trace, and write it again", async () => {
    const [replaying = [], writing = []] = index.match(/(?<=^npx check ).*/gm)!.map((line) => line.split(" "));
    const session = createSession();
    expect(await session.run(replaying)).toMatchObject({ code: 0 });
    expect(await session.run(writing)).toMatchObject({ code: 12 });
    expect([...session.files.keys()]).toEqual([replaying.at(-1)]);
    expect(await session.run(replaying)).toMatchObject({ code: 0 });
  });
});

const sketches = readdirSync(join(root, "models/as-written")).filter((name) => name.endsWith(".spec"));

describe.each(sketches)("models/as-written/%s", (name) => {
  const lines = readFileSync(join(root, "models/as-written", name), "utf8").split("\n");
  const code = (line: string) => line.replace(/\/\/.*/, "");

  const [first] = configurationsOf(`models/as-written/${name}`);
  const isFlawed = first?.outcomes.some(({ kind }) => kind !== "holds");

  if (isFlawed)
    it("has its trace in counterexamples/", () => {
      expect(savedTraces(name)).not.toEqual([]);
    });

  it("marks each line that the fix changes with a numbered comment above it", () => {
    const parameter = lines.map((line) => /^param (\w+) = False/.exec(line)?.[1]).find((found) => found !== undefined);
    const uses = lines.flatMap((line, at) =>
      code(line).includes(parameter ?? "?") && !/^(param|check) /.test(line) ? [lines[at - 1] ?? ""] : [],
    );
    expect(uses.length).toBeGreaterThan(0);
    const labels = uses.map((_, at) => (uses.length === 1 ? "Fix:" : `Fix ${at + 1} of ${uses.length}:`));
    expect(uses.map((above) => /Fix( \d+ of \d+)?:/.exec(above)?.[0])).toEqual(labels);
  });

  // A statement with no counterpart in the source, such as a counter that bounds the model, is marked `model only`.
  it("cites a source line for every assignment, call and jump in its tasks", () => {
    const starts = lines.flatMap((line, at) => (/^ {2}task /.test(line) ? [at] : []));
    const tasks = starts.flatMap((start) => lines.slice(start + 1, lines.indexOf("  }", start)));
    const bookkeeping = /^(answered|reported) := (False|None)$|^node := 1$|^goto abort$/;
    const told = /\/\/.*(lines? \d+|model only)/;
    const silent = tasks.filter((line, index, all) => {
      const statement = code(line).trim();
      if (!/:=|\+=|^pick|^goto|^call/.test(statement) || bookkeeping.test(statement)) return false;
      return !told.test(line) && !told.test(all[index - 1] ?? "");
    });
    expect(silent).toEqual([]);
  });
});
