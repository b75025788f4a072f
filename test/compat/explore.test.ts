/**
 * The failures that releases saved from `explore` still replay. Each `NAME.outcomes.json` is what `node run.mjs NAME.mjs`
 * printed with that release.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { slowIf } from "../tiers.ts";
import { commandsIn, expectAsRecorded, runNode } from "./commands.ts";
import { releasesWith } from "./fixtures.ts";
import { useProject } from "./project.ts";

const project = useProject();

/** These have failures in each version of the format. */
const quick = ["e7064343", "39a60717/plain", "fca27e01/plain"];

describe.each(["plain", "servers"])("the saved failures of %s.mjs", (name) => {
  for (const release of releasesWith(`explore/${name}.outcomes.json`))
    it(`of ${release} keep their outcomes`, slowIf(!quick.includes(`${release}/${name}`)), () => {
      const folder = project.folderOf(`${release}/explore`);
      const { code, text, output } = runNode(folder, ["run.mjs", `${name}.mjs`]);
      expect(code, text).toBe(0);
      expect(JSON.parse(output)).toEqual(JSON.parse(readFileSync(join(folder, `${name}.outcomes.json`), "utf8")));
    });
});

describe.each(releasesWith("explore/commands.json"))("the saved failures of %s", (release) => {
  it.each(commandsIn(`${release}/explore`))("$line", slowIf(!quick.includes(release)), (command) =>
    expectAsRecorded(project, `${release}/explore`, command),
  );
});
