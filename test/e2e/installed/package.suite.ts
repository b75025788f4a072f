/** Checks that a copy of each bundled protocol's folder runs with the installed package. */
import { cpSync, mkdtempSync, readdirSync, symlinkSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { Sample } from "../../sample.ts";
import { installedProject } from "./package.ts";
import { type InstalledProgram, installedProgram } from "./program.ts";

const protocols = readdirSync("src/protocols").filter((name) => !name.includes("."));

export function protocolCopyTests(sample: Sample): void {
  let project: string;
  let program: InstalledProgram;

  beforeAll(async () => {
    project = await installedProject();
    program = installedProgram(project);
  });
  afterAll(() => program.end());

  it.each(sample.cases(protocols, 8))("runs a copy of the folder %s", { tags: "slow" }, async (name) => {
    const folder = mkdtempSync(path.join(project, "copy é "));
    for (const one of ["models", "spec"])
      symlinkSync(path.join(project, "node_modules/lockstep", one), path.join(folder, one));
    // A protocol may build on others.
    for (const one of protocols) cpSync(path.join("src/protocols", one), path.join(folder, one), { recursive: true });
    const { code, text } = await program.run(folder, ["simulate", `./${name}`, "--seeds", "1"]);
    expect(code, text).toBe(0);
  });
}
