/**
 * A child process that runs the installed `cli.js` repeatedly, each time with fresh arguments, working folder and
 * captured output, so that Node starts only once.
 */
import { pathToFileURL } from "node:url";

/** The captured output, in order, as [stream, text] pairs. */
let written = [];
for (const emitter of [process, process.stdout, process.stderr]) emitter.setMaxListeners(0);

let calls = 0;
process.on("message", async ({ folder, program, file, args }) => {
  process.chdir(folder);
  process.argv = [process.execPath, program, ...args];
  written = [];
  // A command may redirect a stream for the rest of its process.
  for (const stream of ["stdout", "stderr"]) process[stream].write = (text) => written.push([stream, String(text)]) > 0;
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
