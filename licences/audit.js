/**
 * `npm run audit:embedded`: runs `npm audit` on the packages that `dist` embeds, including those inside jiti. Users' audits
 * cannot see them. Arguments go to `npm audit`, and the exit code is that command's.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { packagesIn } from "./notices.js";

const embedded = packagesIn(readFileSync("dist/licences.txt", "utf8"));
if (embedded.length === 0) throw new Error("dist/licences.txt names no package.");

// Each package gets an alias, because some are embedded in two versions.
const aliases = embedded.map((entry, at) => [`embedded-${at}`, entry]);
const manifest = {
  name: "embedded",
  dependencies: Object.fromEntries(aliases.map(([alias, { name, version }]) => [alias, `npm:${name}@${version}`])),
};
const packages = Object.fromEntries([
  ["", manifest],
  ...aliases.map(([alias, entry]) => [`node_modules/${alias}`, entry]),
]);

const project = mkdtempSync(join(tmpdir(), "lockstep-audit-"));
try {
  writeFileSync(join(project, "package.json"), JSON.stringify(manifest));
  writeFileSync(join(project, "package-lock.json"), JSON.stringify({ lockfileVersion: 3, packages }));
  console.log(`Auditing ${embedded.length} embedded packages.`);
  const command = ["audit", "--package-lock-only", "--prefix", project, ...process.argv.slice(2)];
  process.exitCode = spawnSync("npm", command, { stdio: "inherit" }).status ?? 1;
} finally {
  rmSync(project, { recursive: true });
}
