/**
 * A process in which the installed command runs many times, as if it were started each time: its own `cli.js` with the
 * arguments, folder and outputs of a process. What a start of Node costs is paid once.
 */
import { pathToFileURL } from "node:url";

/** What is written, in its order, each piece with its stream. */
let written = [];
for (const stream of ["stdout", "stderr"]) {
  process[stream].setMaxListeners(0);
  process[stream].write = (text) => written.push([stream, String(text)]) > 0;
}
process.setMaxListeners(0);

let calls = 0;
process.on("message", async ({ folder, program, file, args }) => {
  process.chdir(folder);
  process.argv = [process.execPath, program, ...args];
  written = [];
  calls += 1;
  let problem;
  try {
    await import(`${pathToFileURL(file)}?${calls}`);
  } catch (error) {
    problem = String(error?.stack ?? error);
  }
  process.send({ code: process.exitCode, written, problem });
  process.exitCode = undefined;
});
