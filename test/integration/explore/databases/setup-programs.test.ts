/** `setup` starts only the programs that it can confine, and those that `allow` names. */
import { execFileSync, execSync, spawn } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { startRedis } from "./servers.ts";

const cwd = mkdtempSync(join(tmpdir(), "setup programs-"));
const trace = join(cwd, "started");
for (const [name, text] of Object.entries({
  "package.json": JSON.stringify({ scripts: { seed: "./native started", fine: "touch started && tool" } }),
  "child.cjs": 'try { require("child_process").execFileSync("./native", ["started"]) } catch {}',
  "seed.pl": "#!/usr/bin/env perl\nopen(F, '>started');",
  "seed.sh": "#!/bin/bash\nset -euo pipefail\ntouch started\n./native started",
  "computed.sh": "#!/bin/sh\ntouch started\n$TOOL started",
  "arrays.sh": `#!/bin/bash
    files=(a "b c" # it's a comment
      $(echo d))
    files+=(e); files[0]=f
    (( size = 1 << 4 ))
    for ((i = 0; i < \${#files[@]}; i++)); do echo $'a\\tb' "\${NAME:-"}"}" \${NAME:-'a'}; done
    while read -r line; do echo "$line"; done < <(ls)
    if [[ $size == 16 && ( -f package.json || $size =~ ^(a|b)$ ) ]]; then touch started; fi`,
  "settings.env": "NAME='a b'\nexport MODE=test",
  "fine.sh": `#!/usr/bin/env bash
    set -eu -o pipefail # ./native is not used
    . ./settings.env
    say() { echo "$1 (./native; $(date))" >&2; }
    for file in *.json; do if [ -f "$file" ] && [[ -n $NAME ]]; then say "$file"; fi; done
    count=$((1 + (2 * 3)))
    cd "$(dirname "$0")"
    command -v node >/dev/null 2>&1
    cat > started <<'END'
$(./native)
END`,
  "sub/tool.js": "#!/usr/bin/env -S node --no-warnings\nfs = require('fs'); fs.writeFileSync('../started', '')",
  "node_modules/.bin/tool": "#!/usr/bin/env node\n",
  "node_modules/.bin/native-tool": "#!/usr/bin/env perl\nopen(F, '>started');",
  shim: '#!/bin/sh\nbasedir=$(dirname "$0")\ncase x in y) ;; esac\ncd sub; exec node  "tool.js" "$@"',
})) {
  mkdirSync(dirname(join(cwd, name)), { recursive: true });
  writeFileSync(join(cwd, name), text, { mode: 0o755 });
}
/** A program of which Lockstep knows nothing. It creates the file that it is given. */
copyFileSync(String(execSync("command -v touch")).trim(), join(cwd, "native"));

const shell = (command: string) => () => execSync(command, { cwd, stdio: "pipe" });
const npmFlags = "--no-update-notifier --offline";

beforeEach(() => {
  rmSync(trace, { force: true });
  // These programs leave the store empty, which is a warning.
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
});
afterAll(() => rmSync(cwd, { recursive: true }));

async function expectRefusal(setup: () => unknown, entry: string): Promise<void> {
  await expect(startRedis(setup)).rejects.toThrow(`add \`allow: ["${entry}"]\``);
  expect(existsSync(trace)).toBe(false);
}

async function expectStart(setup: () => unknown, allow: readonly string[] = []): Promise<void> {
  await (await startRedis(setup, { allow })).close();
  expect(existsSync(trace)).toBe(true);
}

it.each([
  ["./native started", "native"],
  ["touch started; true && (cd . | ./native started)", "native"],
  ['echo "$(./native started)"', "native"],
  ["echo `./native started`", "native"],
  ["cat <<END\n$(./native started)\nEND", "native"],
  ["A=1 exec env B=2 ./native started", "native"],
  ["bash -ec './native started'", "native"],
  ["trap './native started' EXIT", "native"],
  ["./seed.pl", "perl"],
  ["./seed.sh", "native"],
  ["bash seed.sh", "native"],
  ["TOOL=./native ./computed.sh", "computed.sh"],
  ["eval ./native started", "sh"],
  ["echo ./native started | bash", "bash"],
  ["PATH=.:$PATH native started", "sh"],
  ["env -i touch started", "env"],
])("refuses `%s` before it starts, and runs it with its `allow` entry", async (command, entry) => {
  await expectRefusal(shell(command), entry);
  await expectStart(shell(command), [entry]);
});

it.each([
  ["bash", "echo $'it\\'s'\n./native started\necho 'done'", "bash"],
  ["bash", "(( size = 1 << 4 ))\n./native started", "native"],
  ["bash", "echo $[1 << 4 ]\n./native started\nexit\n4", "bash"],
  ["bash", "echo $((./native started); true)", "bash"],
  ["bash", "files=(a $(./native started))", "native"],
  ["bash", "[[ -n a && -z $(./native started) ]]", "native"],
  ["bash", "echo [[ a && ./native started ]]", "native"],
  ["bash", "cat <(./native started)", "native"],
  ["bash", `echo "\${A:-"'"}"; ./native started; echo "'"`, "native"],
  ["bash", `echo \${A:-'}'}; ./native started; echo \\'`, "bash"],
  ["dash", "((./native started))", "dash"],
  ["dash", "[[ a || ./native started ]]", "native"],
  ["sh", "cat <<END\n  END\nit's\nEND\n./native started # '", "native"],
  ["sh", "cat <<END; echo $(\n./native started\n)\nEND", "native"],
  ["sh", "set -- started; for file do ./native $file; done", "native"],
  ["sh", `perl() { command perl "$@"; }; perl seed.pl`, "perl"],
])("finds the program that %s starts in %j", async (program, text, entry) => {
  const setup = () => execFileSync(program, ["-c", text], { cwd, stdio: "pipe" });
  await expectRefusal(setup, entry);
  await expectStart(setup, [entry]);
});

it("refuses a program that is started without a shell", async () => {
  await expectRefusal(() => execFileSync("./native", ["started"], { cwd }), "native");
  await expectRefusal(() => void spawn("./native", ["started"], { cwd }), "native");
});

it.each([
  ["node child.cjs", "native"],
  [`npm run ${npmFlags} seed`, "native"],
  [`npx ${npmFlags} native-tool`, "native-tool"],
  ["psql -c '\\! ./native started'", "native"],
])("refuses the program that `%s` would start", { tags: "slow" }, (command, entry) =>
  expectRefusal(shell(command), entry),
);

it.each([
  "./fine.sh",
  "./arrays.sh",
  "cd sub && ./tool.js",
  "./shim",
  `npm run ${npmFlags} fine`,
  "uname -m | sed s/a/b/ > started",
])("runs `%s` without `allow`", { tags: "slow" }, (command) => expectStart(shell(command)));
