/** The table about `--mutate`. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { count, lockstep, root, rounded } from "../measure.js";

function starter(build, folder) {
  const path = join(folder, "starter.spec");
  if (!existsSync(path)) lockstep(build, ["new", path]);
  return path;
}

/** The last complete text of the model `file` on a page. */
const onPage = (page, file) => (_build, folder) => {
  const block = new RegExp(`^\`\`\`spec file=${file}(?: expect=holds)?\\n([^]*?)^\`\`\``, "gm");
  const path = join(folder, "page.spec");
  writeFileSync(path, [...readFileSync(join(root, page), "utf8").matchAll(block)].at(-1)[1]);
  return path;
};

const models = {
  "`new NAME`": starter,
  "`examples/lock`": () => "examples/lock/lock.spec",
  "`examples/vote`": () => "examples/vote/vote.spec",
  "`examples/election`": () => "examples/election/election.spec",
  "`examples/account`": () => "examples/account/account.spec",
  "the README's order": onPage("README.md", "order.spec"),
  "the tutorial's lock": onPage("docs/tutorials/model.md", "lock.spec"),
  "the lock of the page on proofs": onPage("docs/models/prove.md", "lock.spec"),
  "the booking of the page on protocols": onPage("docs/code/compare.md", "models/booking.spec"),
  Raft: () => "models/raft.spec",
};

export const mutation = {
  columns: ["model", "edits", "CPU seconds", "without retries, in checks", "peak MiB"],
  names: Object.keys(models),
  rows: Object.entries(models).map(([name, pathOf]) => (build, folder) => {
    const args = [pathOf(build, folder), "--workers", "1", "--json"];
    const plain = lockstep(build, args);
    // Raft exits with 15, because `LogMatching` cannot be false in its default configuration.
    const { cpu, wall, stdout, mebibytes } = lockstep(build, [...args, "--mutate"], { exits: [0, 15], memory: true });
    const [{ edits, retrySeconds }] = JSON.parse(stdout).mutations;
    const checks = (cpu * (1 - retrySeconds / wall)) / plain.cpu;
    return {
      cpu,
      cells: [name, edits.length, rounded(cpu), rounded(checks), count(mebibytes)],
    };
  }),
};
