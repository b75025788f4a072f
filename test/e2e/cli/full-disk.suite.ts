/** Runs every command that writes files on a full disk: a small tmpfs where one can be mounted, else a limit on file sizes. */
import { spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { beforeAll, expect, it } from "vitest";
import { optionsOf, optionTable } from "../../../src/base/options/index.ts";
import type { Sample } from "../../sample.ts";
import { counter, project } from "../editors/project.ts";
import { installedProject } from "../installed/package.ts";

let dist: string;
const canMount = spawnSync("unshare", ["-rm", "mount", "-t", "tmpfs", "none", "/mnt"]).status === 0;

/** It has fewer than 4,096 bytes, and more once it is formatted. */
const dense = `model Dense\nstate x:0..1=0\n${Array.from({ length: 2000 }, (_, n) => `action a${n}{x:=1}\n`).join("")}`;
const files: Readonly<Record<string, string>> = {
  "package.json": "{}",
  "counter.spec": counter,
  "dense.spec": dense,
  "one.spec": "model One\nprocess P as p {\n  durable n: 0..1 = 0\n  action go { n := 1 }\n}\n",
  "lemma.spec": `model Lemma\nstate a: Bool = False\nstate b: Bool = False\naction copy { b := a }
action keep { a := b }\ninvariant Off: ¬b\n`,
  "wrong.mjs": `export default { model: "one.spec", processes: { P: { recover: () => ({ n: 0 }), step: () => ({ state: { n: 7 } }) } } };`,
  "saver.mjs": `export default { model: "one.spec", processes: { P: { recover: () => ({ n: 0 }), step() {} } },
  commands: { save: { usage: "save", help: "", anonymous: true, *run(_, client) { client.writeFile("old.json", "new"); return "saved"; } } } };`,
  "flag.spec": "model Flag\nstate n: 0..1 = 0\naction go { n := 1 }\n",
  "idle.mjs": `export default { model: "flag.spec", system: { start: () => ({}), actions: { go() {} }, shows: () => ({ n: 0 }) } };`,
  "race.mjs": "export default { nodes: { a: async () => {} }, atEnd: () => false };",
  "library.mjs": `const { explore } = await import(process.env.DIST + "/index.js");
await explore({ nodes: { a: async () => {} }, atEnd: () => false, html: "old.html", traceOut: "old.json" });`,
  "log.jsonl": `{"trace":"lockstep/1","model":"One","constants":{},"nodes":["p"],"logged":{"variables":[],"args":false,"msg":false,"pre":false,"faults":false},"order":["lines"]}\n{"node":"p","i":1,"action":"go"}\n`,
  "history.jsonl": `{"operation":"invoke","client":"c1","id":1,"call":{"kind":"write","value":1}}\n`,
  // A blank line counts as an empty file, but a failed write could lose it.
  ...Object.fromEntries(
    "old.xml old.sarif old.html old.json old.lcov old.svg old.ts site/site.json site/isolation.js"
      .split(" ")
      .map((name) => [name, "\n"]),
  ),
};

const contentsOf = (folder: string) =>
  Object.fromEntries(
    readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => [
      name,
      statSync(join(folder, name)).isFile() ? readFileSync(join(folder, name), "utf8") : "folder",
    ]),
  );

/** Runs a script in a copy of `files`. In it, `fill N` leaves N KiB free, and `lockstep` is the program. */
function run(script: string) {
  const cwd = project({});
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, "before", name)), { recursive: true });
    writeFileSync(join(cwd, "before", name), text);
  }
  const whole = `lockstep() { "$NODE" "$DIST/cli.js" "$@"; }
    fill() { ${canMount ? "cat /dev/zero > ../filler 2>&-; truncate -s -$1K ../filler" : "ulimit -f $1"}; }
    mkdir disk ${canMount ? "&& mount -t tmpfs -o size=4m none disk" : ""} && cp -R before disk/work || exit
    (cd disk/work; ${script}); code=$?
    cp -R disk/work after; exit $code`;
  const [program, ...args] = [...(canMount ? ["unshare", "-rm"] : []), "bash", "-c", whole];
  const env = { ...process.env, NODE: process.execPath, DIST: dist, COLUMNS: "200" };
  const { status, stdout, stderr } = spawnSync(program!, args, { cwd, env, encoding: "utf8", timeout: 100_000 });
  return {
    status,
    text: stdout + stderr,
    before: contentsOf(join(cwd, "before")),
    after: contentsOf(join(cwd, "after")),
  };
}

const full = "(the disk is full|the file has reached the maximum size)";
const reports = "--junit old.xml --sarif old.sarif";
const withPage = `${reports} --html old.html`;
/** A command line, its exit code, and a part of what it must still print. */
const outputs: readonly (readonly [string, number, string])[] = [
  [`counter.spec ${withPage} --trace-out old.json --coverage old.lcov`, 151, "Small"],
  [`prove lemma.spec --z3 z3 --save --smt2 new/queries ${reports}`, 151, "is proved"],
  [`explore race.mjs ${withPage} --trace-out old.json --coverage old.lcov`, 151, "atEnd"],
  [`compare wrong.mjs ${withPage} --test-out old.ts --coverage old.lcov`, 151, "7"],
  [`simulate wrong.mjs --seed 1 ${withPage} --trace-out old.json`, 151, "7"],
  ["simulate idle.mjs --seed 1 --test-out old.ts", 151, "go"],
  [`conform one.spec log.jsonl ${withPage}`, 151, "conforms"],
  [`history history.jsonl --object register ${withPage} --svg old.svg`, 151, "linearizability"],
  [`code wrong.mjs --model one.spec ${reports}`, 151, ""],
  ["merge log.jsonl --out old.json", 3, ""],
  ["types one.spec --out old.ts", 151, ""],
  ["view one.spec --out site", 151, ""],
  ["fmt --write dense.spec", 151, ""],
  ["new starter", 151, ""],
  ["new service", 151, ""],
  ["cluster raft --nodes 1 --do help --key key", 3, ""],
  // A limit on file sizes would also stop the node, whose data is on another disk.
  ...(canMount ? [["cluster saver.mjs --do save", 1, "old.json"] as const] : []),
  ["counter.spec --config tiny --json --html old.html", 151, '"exit": 151'],
];
/** These may leave a folder or an empty log, which the next run continues. */
const stores: readonly (readonly [string, number])[] = [
  ["counter.spec --disk search", 151],
  ["cluster raft --nodes 1 --do help --data data --trace-dir traces", 3],
  ["node raft --node 1 --peers 127.0.0.1:1 --data data/s1 --key key --trace-file trace.jsonl --until-input-ends", 3],
];

export function fullDiskTests(sample: Sample): void {
  beforeAll(async () => {
    dist = join(await installedProject(), "node_modules/lockstep/dist");
  });

  it.each(sample.cases(outputs, 3))("`%s` changes nothing", (line, exit, verdict) => {
    const { status, text, before, after } = run(`fill 0; lockstep ${line}`);
    expect(after).toEqual(before);
    for (const name of line.match(/old\.\w+/g) ?? [""]) expect(text).toMatch(new RegExp(`${name}\`: ${full}`));
    if (line.includes("--save")) expect(text).toContain("cannot write `lemma-proof.spec`");
    expect([status, text]).toEqual([exit, expect.stringContaining(verdict)]);
  });

  if (sample.isExtended)
    it.each(stores)("`%s` reports the full disk", (line, status) => {
      expect(run(`fill 0; lockstep ${line}`)).toMatchObject({ status, text: expect.stringMatching(full) });
    });
  else edgeCaseTests();
}

function edgeCaseTests(): void {
  it("covers every option that may write", () => {
    const readOnly = ["--model", "--models", "--map", "--replay", "--trace", "--protocols"];
    const covered = [...outputs, ...stores].flatMap(([line]) => {
      const [first, ...words] = line.split(" ");
      return words.map((word) => `${first!.endsWith(".spec") ? "check" : first} ${word}`);
    });
    const writing = Object.keys(optionTable).flatMap((command) =>
      Object.values(optionsOf(command)).flatMap(({ flag = "", help = "" }) => {
        const name = /--[\w-]+/.exec(flag)?.[0];
        const mayWrite = /[<[](file|folder|dir|path)/.test(flag) || /^(write|save|update|export)\b/.test(help);
        return name && mayWrite && !readOnly.includes(name) ? `${command} ${name}` : [];
      }),
    );
    expect(writing.filter((option) => !covered.includes(option))).toEqual(["fmt --ascii", "fmt --unicode"]);
  });

  it.each(["fmt --write dense.spec", "new protocol new/lock", "view one.spec --out new/site"])(
    "`%s` changes nothing if only a part fits",
    (line) => {
      const { status, before, after } = run(`fill ${canMount ? 4 : 1}; lockstep ${line}`);
      expect([status, after]).toEqual([151, before]);
    },
  );

  it("the library keeps its old files, and reports the violation", () => {
    const { text, before, after } = run('fill 0; "$NODE" library.mjs');
    expect([text, after]).toEqual([
      expect.stringMatching(new RegExp(`atEnd.*old.json.: ${full}.*old.html.: ${full}`, "s")),
      before,
    ]);
  });

  it("a protocol's command can replace its own output", () => {
    const { status, text } = run(`lockstep cluster saver.mjs --do "save; save"`);
    expect(status, text).toBe(0);
  });

  it.skipIf(!canMount).each([
    ["a mount point", ""],
    ["in a read-only folder", "mount --rbind . .; mount -o remount,bind,ro $PWD; cd $PWD;"],
  ])("formats a file that is %s, once it fits", (_, setUp) => {
    const { text, before, after } = run(`mount --bind dense.spec dense.spec; ${setUp} fill 0
    lockstep fmt --write dense.spec; cmp dense.spec ../../before/dense.spec && rm ../filler && lockstep fmt --write dense.spec`);
    expect(text).toMatch(/the disk is full/);
    expect(after).toEqual({ ...before, "dense.spec": expect.stringContaining("a209 { x := 1 }") });
  });

  it.each([
    ["fill 4; lockstep fmt dense.spec > out", 0],
    ["lockstep counter.spec --json > /dev/full", 12],
  ])("`%s` says that its output is incomplete", (script, exit) => {
    const text = expect.stringMatching(new RegExp(`standard output: ${full}.*instead of ${exit}\\.`, "s"));
    expect(run(script)).toMatchObject({ status: 70, text });
  });

  it.each(["/dev/stdout > out", "/dev/stdout | cat > out", "pipe & cat pipe > out; wait"])(
    "writes a report to %s",
    (to) => {
      const { text, after } = run(`mkfifo pipe; lockstep counter.spec --junit ${to}; rm pipe`);
      expect(text + after.out).toMatch(/Small.*<\?xml.*<\/testsuites>/s);
    },
  );
}
