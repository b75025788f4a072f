// `node bench/editor.js`, after a build: benchmarks the language server over LSP from a cold start. It types a line into
// the longest bundled model and sends queries after every keystroke. Times are wall-clock milliseconds, and the targets
// apply to the slowest response.
import { spawn } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { createMessageConnection } from "vscode-languageserver/node";
import { root } from "./measure.js";

const questions = ["hover", "completion", "definition"];

async function measureEditor() {
  const [{ path, lines }] = readdirSync(join(root, "models"), { recursive: true })
    .filter((name) => name.endsWith(".spec"))
    .map((name) => join(root, "models", name))
    .map((path) => ({ path, lines: readFileSync(path, "utf8").split("\n") }))
    .sort((a, b) => b.lines.length - a.lines.length);
  const server = spawn(process.execPath, [join(root, "dist/cli.js"), "lsp"], { stdio: ["pipe", "pipe", "inherit"] });
  const connection = createMessageConnection(server.stdout, server.stdin);
  connection.listen();
  const textDocument = { uri: pathToFileURL(path).href, version: 0 };
  const ask = (what, more) => connection.sendRequest(`textDocument/${what}`, { textDocument, ...more });
  const diagnosticsAfter = (what, params) =>
    new Promise((resolve) => {
      connection.onNotification("textDocument/publishDiagnostics", resolve);
      connection.sendNotification(`textDocument/${what}`, params);
    });
  const times = new Map();
  async function time(label, bar, work) {
    const started = performance.now();
    if (!(await work())) throw new Error(`${label} returned no result`);
    times.set(label, { bar, all: [...(times.get(label)?.all ?? []), performance.now() - started] });
  }

  await time("start", undefined, async () => {
    await connection.sendRequest("initialize", { processId: null, rootUri: null, capabilities: {} });
    return diagnosticsAfter("didOpen", { textDocument: { ...textDocument, text: lines.join("\n") } });
  });
  const text = lines.join("\n");
  const [, kind, variable] = /^process (\w+)[\s\S]*?^ +(?:durable|volatile) (\w+)/m.exec(text);
  const used = lines.findIndex((line) => new RegExp(`^ +${variable} [:+]=`).test(line));
  const name = { line: used, character: lines[used].indexOf(variable) };
  const line = lines.findIndex((one, at) => at > used && one === "}") + 1;
  const typed = `invariant Typed: forall p in ${kind}: (p.${variable} = p.${variable})`;
  for (const [character, key] of [...typed].entries()) {
    const start = { line, character };
    textDocument.version++;
    const change = { textDocument, contentChanges: [{ range: { start, end: start }, text: key }] };
    const diagnosed = time("diagnostics", 200, () => diagnosticsAfter("didChange", change));
    const unasked = ["semanticTokens/full", "codeLens", "documentSymbol"].map((what) => ask(what));
    // Send the queries either immediately or during the analysis.
    await sleep((character % 8) * 12);
    for (const what of questions) {
      const position = what === "completion" ? { line, character: character + 1 } : name;
      await time(what, 50, () => ask(what, { position }));
    }
    await Promise.all([diagnosed, ...unasked]);
  }
  server.stdin.end();
  connection.dispose();

  console.log(`\nlanguage server, ${relative(root, path)}, ${typed.length} keystrokes: median and slowest, ms`);
  for (const [label, { bar, all }] of times) {
    all.sort((a, b) => a - b);
    const cells = [all[all.length >> 1], all.at(-1)].map((ms) => ms.toFixed(1).padStart(13));
    const note = bar ? `target ${bar}: ${all.at(-1) <= bar ? "met" : "MISSED"}` : "to the first diagnostics";
    console.log(`  ${label.padEnd(14)}${cells.join("")}  ${note}`);
  }
}

await measureEditor();
