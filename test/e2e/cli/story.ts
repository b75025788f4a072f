/**
 * Replays a golden transcript (a `.story` file) and returns it with the current output. The format:
 *
 *     # prose
 *     -- path --      starts a file, which ends at a line `--`
 *     $ command
 *     | standard output
 *     ! standard error
 *     exit 0
 */
import { main } from "../../../src/apps/cli/main.ts";
import { createFakeHost, type FakeSettings } from "../../unit/apps/cli/fake-host.ts";

/** Reruns the commands of `story` and returns its updated text. `given` holds the files that exist at the start. */
export async function replayTranscript(story: string, given: ReadonlyMap<string, string>): Promise<string> {
  const files = new Map<string, string | Uint8Array>(given);
  const lines = story.replace(/\n$/, "").split("\n");
  const result: string[] = [];
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at] ?? "";
    const file = /^-- (.+) --$/.exec(line)?.[1];
    if (file !== undefined) {
      const end = lines.indexOf("--", at);
      const content = lines.slice(at + 1, end);
      result.push(...lines.slice(at, end + 1));
      files.set(file, `${content.join("\n")}\n`);
      at = end;
    } else if (line.startsWith("$ ")) {
      result.push(line, ...(await run(line.slice(2), files)));
    } else if (!/^(\||!|exit )/.test(line)) result.push(line);
  }
  return `${result.join("\n")}\n`;
}

/** Splits a command line at spaces, except inside single quotes. */
export function words(command: string): readonly string[] {
  return [...command.matchAll(/(?:[^\s']|'[^']*')+/g)].map((match) => match[0].replaceAll("'", ""));
}

async function run(command: string, files: Map<string, string | Uint8Array>): Promise<readonly string[]> {
  const all = words(command);
  const start = all.findIndex((word) => !/^[A-Z_]+=/.test(word));
  const environment = Object.fromEntries(all.slice(0, start).map((word) => word.split("=") as [string, string]));
  if (all[start] === "cat") return [...prefixed("|", String(files.get(all[start + 1] ?? ""))), "exit 0"];
  const settings: FakeSettings = {
    columns: Number(environment.COLUMNS ?? 80),
    isTerminal: environment.TERMINAL !== undefined,
    environment,
    tick: Number(environment.TICK ?? 0),
    interruptAfter: environment.INTERRUPT === undefined ? undefined : Number(environment.INTERRUPT),
  };
  const host = createFakeHost(files, settings);
  const code = await main(all.slice(start + 1), host);
  const text: Record<"output" | "errors", string> = { output: "", errors: "" };
  for (const piece of host.written) text[piece.stream] += piece.text;
  return [...prefixed("|", text.output), ...prefixed("!", text.errors), `exit ${code}`];
}

function prefixed(mark: string, text: string): readonly string[] {
  if (text === "") return [];
  // Make the control characters of colours and cursor movements visible.
  const visible = text.replaceAll("\u001b", "␛").replace(/\r(?!\n)/g, "␍");
  return visible
    .replace(/\n$/, "")
    .split("\n")
    .map((line) => `${mark} ${line}`.trimEnd());
}
