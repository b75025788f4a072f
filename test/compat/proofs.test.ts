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
import { newestRelease } from "./releases.ts";

const project = useProject();

describe.each(releasesWith("proofs"))("the proofs of %s", (release) => {
  for (const command of commandsIn(`${release}/proofs`))
    it(command.line, slowIf(release !== newestRelease), () => expectAsRecorded(project, `${release}/proofs`, command));
});
