/** Tests the setups in docs/tools/tools.md: the exact Neovim configuration, and the VS Code extension package. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { unzipSync } from "fflate";
import { expect, it } from "vitest";
import { requireProgram } from "../../programs.ts";
import { startEditor } from "./client.ts";
import { counter, program, project } from "./project.ts";

const user = `
local function await(condition) assert(vim.wait(50000, condition, 20)) end
local function diagnostics() return vim.diagnostic.get(0) end
await(function() return #diagnostics() > 0 end)
io.write(vim.bo.filetype, ": ", diagnostics()[1].message, "\\n")
vim.ui.select = function(items, _, choose) choose(items[1], 1) end
vim.cmd("/cuont")
vim.lsp.buf.code_action()
await(function() return #diagnostics() == 0 end)
vim.cmd("1")
vim.lsp.buf.code_action()
await(function() return vim.fn.winnr("$") == 2 and #diagnostics() > 0 end)
io.write(table.concat(vim.fn.getbufline(vim.fn.winbufnr(2), 1, "$"), "\\n"))
`;

it("Neovim shows an error, applies the fix, runs a check, and opens the counterexample in a split", () => {
  const [, lines = ""] = /```lua.*\n([^`]*)```/.exec(readFileSync("docs/tools/tools.md", "utf8")) ?? [];
  const cwd = project({ "init.lua": lines, "user.lua": user, "a.spec": counter.replace("count +=", "cuont +=") });
  symlinkSync(program, join(cwd, "lockstep"));
  const env = { PATH: cwd + delimiter + process.env.PATH, HOME: cwd };
  const args = ["--headless", "-n", "-u", "init.lua", "a.spec", "+luafile user.lua", "+qall!"];
  const { stdout, stderr, error } = spawnSync(requireProgram(process.env.NVIM_PROGRAM ?? "nvim"), args, {
    cwd,
    env,
    encoding: "utf8",
  });
  expect(error).toBeUndefined();
  expect(stderr).not.toMatch(/error|deprecated/i);
  expect(stdout).toContain("lockstep: `cuont` is not declared");
  expect(stdout).toContain("count: 1 → 2");
});

it("the VS Code extension bundles everything that its server needs", { tags: "slow" }, async () => {
  const folder = project({ "a.spec": `use "lockstep/consensus"\n${counter}` });
  execFileSync(process.execPath, ["editors/vsix.mjs", join(folder, "a.vsix")]);
  const files = unzipSync(readFileSync(join(folder, "a.vsix")));
  for (const [name, bytes] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), bytes);
  }
  const named = readFileSync(join(folder, "extension/package.json"), "utf8").match(/(?<="\.\/)[^"]+/g) ?? [];
  expect(named.filter((name) => `extension/${name}` in files)).toHaveLength(3);
  const editor = await startEditor(folder, {
    server: join(folder, "extension/lockstep/dist/cli.js"),
    showsPages: true,
  });
  await editor.open("a.spec").click("model");
  expect((await editor.hears<{ html: string }>("lockstep/page", "Small violated")).html).toMatch(/^<!doctype html>/);
});
