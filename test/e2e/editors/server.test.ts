/**
 * Tests `check lsp` end to end: that responses arrive, with the right positions. Their content is tested in
 * `test/unit/apps/lsp/language`.
 */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import type {
  CodeAction,
  CompletionItem,
  Location,
  SemanticTokens,
  TextEdit,
  WorkspaceEdit,
} from "vscode-languageserver";
import { tokenLegend } from "../../../src/apps/lsp/kinds.ts";
import { edited, startEditor } from "./client.ts";
import { counter, large, program, project, variant } from "./project.ts";

const files = { "counter.spec": counter, "variant.spec": variant };
const context = { diagnostics: [] };

it("shows the warnings about formulas, and says why it does not format", { tags: "slow" }, async () => {
  const editor = await startEditor(project(files));
  const file = editor.open(
    "counter.spec",
    `model M
state x: 0..2 = 0
action inc when x < 2 { x += 1 }
property A: x = 0
property B: always (x = 1) => eventually x = 2
reachable C: x > 0 => x > 1
`,
  );
  expect(await file.shows("only in the initial state", "only the left side", "reaches this goal")).toMatchObject([
    { code: "initial-only", severity: 1, range: file.range("x = 0") },
    { code: "always-scope", severity: 1, range: file.range("always (x = 1)") },
    { code: "implication-as-goal", severity: 1, range: file.range("x > 0 => x > 1") },
  ]);
  file.replace("x > 0 => x > 1", "\n  x > 0 => x > 1 and\n  x < 2");
  expect(await file.ask("formatting")).toEqual([]);
  await editor.hears("window/showMessage", "hide a likely mistake on line 7");
});

it("answers requests while a document is edited, and exits on request", async () => {
  const editor = await startEditor(project(files));
  const file = editor.open("counter.spec", counter.replaceAll("\n", "\r\n"));
  await file.shows();
  const whole = file.text();
  file.replace("count += 1", "cuont += 1");
  const [diagnostic] = await file.shows("`cuont` is not declared");
  expect(diagnostic).toMatchObject({ code: "unknown-name", range: file.range("cuont") });
  const [fix] = await file.ask<CodeAction[]>("codeAction", { range: file.range("cuont"), context });
  expect(edited(file.text(), fix?.edit?.changes?.[editor.uri("counter.spec")])).toBe(whole);

  file.replace("cuont += 1", "count += (Mo");
  expect(await file.askAt("hover", "count < 2")).toMatchObject({
    contents: { value: expect.stringMatching(/count: 0\.\..*`n < 4`, !\\\[x\\\]/s) },
  });
  expect(await file.askAt("definition", "count < 2")).toMatchObject({ range: file.range("count") });
  const offered = await file.ask<CompletionItem[]>("completion", { position: file.range("(Mo").end });
  const most = offered.find(({ label }) => label === "Most")?.textEdit as TextEdit;
  expect(edited(file.text(), [most])).toContain("+= (Most }");
  expect(await file.ask("formatting")).toEqual([]);

  file.replace("(Mo", "   1");
  expect(edited(file.text(), await file.ask("formatting"))).toContain("count += 1 }\r\n");
  expect(await file.ask("documentSymbol")).toMatchObject([{ name: "Counter", selectionRange: file.range("Counter") }]);
  const { data } = await file.ask<SemanticTokens>("semanticTokens/full");
  expect(data.slice(0, 5)).toEqual([0, 0, 5, tokenLegend.tokenTypes.indexOf("keyword"), 0]);

  const uses = await file.askAt<Location[]>("references", "count", { context: { includeDeclaration: false } });
  expect(uses).toHaveLength(6);
  const { changes } = await file.askAt<WorkspaceEdit>("rename", "count", { newName: "total" });
  expect(edited(file.text(), changes?.[editor.uri("counter.spec")])).toBe(file.text().replaceAll("count", "total"));
  expect(edited(variant, changes?.[editor.uri("variant.spec")])).toBe(variant.replace("count ≥", "total ≥"));
  await expect(file.askAt("rename", "count", { newName: "Most" })).rejects.toThrow("Most");

  await editor.connection.sendRequest("shutdown");
  await editor.connection.sendNotification("exit");
  expect(await editor.exit).toBe(0);
});

describe("the server", { tags: "slow" }, () => {
  it("tracks an imported file as it is edited, closed, deleted and rewritten by another program", async () => {
    const folder = project(files);
    const editor = await startEditor(folder);
    const [user, used] = [editor.open("variant.spec"), editor.open("counter.spec")];
    await user.shows();
    used.replace(counter, counter.replaceAll("count", "total"));
    await user.shows("count");
    used.close();
    await user.shows();
    rmSync(join(folder, "counter.spec"));
    await user.shows("cannot find the file", "unknown model `Counter`");
    writeFileSync(join(folder, "counter.spec"), `\n${counter}`);
    await user.shows();
    const declared = { uri: editor.uri("counter.spec"), range: { start: { line: 4 } } };
    expect(await user.askAt("definition", "count ≥")).toMatchObject(declared);
  });

  it("checks the unsaved text, and shows the counterexample until the text changes", async () => {
    const editor = await startEditor(project(files));
    const file = editor.open("counter.spec", `${counter.replace("count < 2", "count < 3")}\n${large}`);
    expect(await file.click("model Counter")).toBe("check");
    const [found] = await file.shows("Small violated", "run wrong");
    expect(found?.range).toEqual(file.range("invariant Small: count < 3"));
    expect(found?.relatedInformation?.map(({ location, message }) => [location.range.start.line, message])).toEqual(
      [1, 2, 3].map((step) => [4, `step ${step}: up · count: ${step - 1} → ${step}`]),
    );
    const reportUrl = new URL((await editor.hears<{ uri: string }>("window/showDocument")).uri);
    expect(readFileSync(reportUrl, "utf8")).toContain("count: 2 → 3");
    file.replace("count < 3", "count < 2");
    await file.shows();

    await file.click("check tiny");
    await editor.hears("window/showMessage", "✓ Counter (tiny) holds for Most=1");
    expect(await file.click("run once")).toBe("run scenario");
    await editor.hears("window/showMessage", "✓ One run of Counter");
    await file.click("run wrong");
    await file.shows("does not hold");
    await editor.connection.sendRequest("shutdown");
    expect(existsSync(reportUrl)).toBe(false);
  });

  it("offers the comment that accepts a warning, from the text or from a check", async () => {
    const editor = await startEditor(project({}));
    const text = "model M\nstate n: 0..1 = 0\naction never when n = 1 { }\naction stay { }\n";
    const file = editor.open("m.spec", `${text}type Id = symmetric i[1..2] ordered\n`);
    async function accept(at: string, rule: string) {
      const actions = await file.ask<CodeAction[]>("codeAction", { range: file.range(at), context });
      const { edit } = actions.find(({ title }) => title.includes(`lockstep-ignore ${rule}`))!;
      file.replace(file.text(), edited(file.text(), edit?.changes?.[editor.uri("m.spec")]));
      file.replace(`${rule}: `, `${rule}: it is meant`);
      await file.shows();
    }
    await file.shows("has no effect");
    await accept("type Id", "no-effect");
    await file.click("model M");
    await file.shows("never is never enabled");
    await accept("action never", "never-enabled");
    await file.click("model M");
    await editor.hears("window/showMessage", "2 accepted warnings");
  });

  it("answers requests during a search, reports progress, and cancels the search", async () => {
    const editor = await startEditor(project({}));
    const file = editor.open("untitled:1", large);
    await file.click("model");
    const { token } = await editor.hears<{ token: string }>("$/progress", "states");
    expect(await file.askAt("hover", "x < 9")).toBeTruthy();
    await editor.connection.sendNotification("window/workDoneProgress/cancel", { token });
    await editor.hears("$/progress", '"end"');
    await file.click("model");
    await editor.hears("$/progress", "Large");
    expect(await file.click("model")).toBe("stop: check");
    await editor.hears("$/progress", '"end"');
    expect(editor.told("window/showMessage")).toEqual([]);
  });

  it("serves a client with no optional capabilities", async () => {
    const editor = await startEditor(project(files), { capabilities: {} });
    const file = editor.open("variant.spec");
    const [action] = await file.ask<object[]>("codeAction", { range: file.range("Natural"), context });
    await editor.connection.sendRequest("workspace/executeCommand", action);
    await editor.hears("window/showMessage", "variant-1.txt");
    const [found] = await file.shows("Small violated");
    expect(found?.range).toEqual(file.range("Variant"));
    expect(found?.relatedInformation?.[0]?.location.uri).toBe(editor.uri("counter.spec"));
    expect(await file.ask("documentSymbol")).toMatchObject([{ name: "Variant" }, { containerName: "Variant" }]);
  });

  it("answers all piped requests before exiting, and rejects those before `initialize` or after `shutdown`", () => {
    const params = { capabilities: {}, textDocument: { uri: "untitled:1", version: 1, text: counter } };
    const outline = "textDocument/documentSymbol";
    const input = [outline, "initialize", "textDocument/didOpen", outline, "shutdown", outline]
      .map((method, id) => JSON.stringify({ jsonrpc: "2.0", id: id === 2 ? undefined : id, method, params }))
      .map((json) => `Content-Length: ${Buffer.byteLength(json)}\r\n\r\n${json}`)
      .join("");
    const { stdout, status } = spawnSync(process.execPath, [program, "lsp"], { input, encoding: "utf8" });
    for (const part of ['0,"error":{"code":-32002', '3,"result":[{"name":"Counter"', '5,"error":{"code":-32600'])
      expect(stdout).toContain(`"id":${part}`);
    expect(status).toBe(0);
  });

  it("distinguishes documents with similar URIs, and edits a symlinked file only once", async () => {
    const folder = project(files);
    symlinkSync("variant.spec", join(folder, "link.spec"));
    const editor = await startEditor(folder);
    const [right, wrong] = [editor.open("untitled:甲", counter), editor.open("untitled:乙", "")];
    await Promise.all([right.shows(), wrong.shows("must contain")]);
    editor.open("variant.spec");
    const { changes = {} } = await editor
      .open("counter.spec")
      .askAt<WorkspaceEdit>("rename", "count", { newName: "n" });
    expect(Object.keys(changes)).toEqual(Object.keys(files).map(editor.uri));
  });

  it("survives documents that are truncated, nested too deeply or too large", async () => {
    const editor = await startEditor(project({}));
    const file = editor.open("new.spec", "");
    const texts = [
      ...Array.from({ length: 20 }, (_, at) => counter.slice(0, at * 14)),
      `model M\ninvariant I: ${"(".repeat(5000)}`,
      large.replace("1..9", "1..999999999"),
      'use "new.spec"\nuse "/dev/zero"\nuse "."\nmodel M from M\0\ud800',
    ];
    const position = { line: 99, character: 0 };
    const anywhere = { position, range: { start: position, end: position }, context };
    const questions =
      "hover completion definition references formatting codeLens codeAction documentSymbol semanticTokens/full";
    for (const text of texts) {
      file.replace(file.text(), text);
      await Promise.all(questions.split(" ").map((what) => file.ask(what, anywhere)));
    }
    const doubling = Array.from(
      { length: 40 },
      (_, at) => `define T${at + 1}(a: Int) = T${at}(2 * a) + T${at}(2 * a + 1)\n`,
    );
    file.replace(file.text(), `model M\ndefine T0(a: Int) = 1\n${doubling.join("")}state t: 0..T40(1) = 0`);
    await file.shows("analysis timed out");
    expect(await file.askAt("hover", "T1")).toBeNull();
    file.replace(file.text(), counter);
    await file.shows();
  });
});
