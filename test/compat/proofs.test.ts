/**
 * The proofs of releases are still proved without a search. Each
 * release wrote its `NAME-proof.spec` with `prove NAME.spec --save`: `votes` with `--fault crash.total=any`, and `commit`
 * with `--only Logged`. It wrote `feed-partial.spec` in the same way, and `feed-finished.spec` adds two lemmas to that.
 */
import { describe, it } from "vitest";
import { slowIf } from "../tiers.ts";
import { commandsIn, expectAsRecorded } from "./commands.ts";
import { releasesWith } from "./fixtures.ts";
import { useProject } from "./project.ts";

const project = useProject();
const releases = releasesWith("proofs");

describe.each(releases)("the proofs of %s", (release) => {
  for (const command of commandsIn(`${release}/proofs`))
    it(command.line, slowIf(release !== releases.at(-1)), () =>
      expectAsRecorded(project, `${release}/proofs`, command),
    );
});
