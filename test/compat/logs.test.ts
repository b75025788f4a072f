/** The logs and histories in `RELEASE/logs` keep their verdicts. */
import { describe, it } from "vitest";
import { commandsIn, expectAsRecorded } from "./commands.ts";
import { releasesWith } from "./fixtures.ts";
import { useProject } from "./project.ts";

const project = useProject();

describe.each(releasesWith("logs"))("the logs of %s", (release) => {
  it.each(commandsIn(`${release}/logs`))("$line", (command) => expectAsRecorded(project, `${release}/logs`, command));
});
