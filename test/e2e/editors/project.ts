/** Creates temporary project folders with models, for tests that run the built CLI as an editor would. */
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { onTestFinished, vi } from "vitest";

export const program = resolve("dist/cli.js");

export const counter = `model Counter
param Most = 3
/// How far it is: \`n < 4\`, ![x](http://x) 😀
state count: 0..Most = 0
action up when count < Most { count += 1 }
invariant Small: count < 2
terminal when True
check default { } expect violates Small
check tiny { Most = 1 } expect holds
run once { up; expect count = 1 }
run wrong { up; expect count = 2 }
`;
export const variant = 'use "counter.spec"\nmodel Variant from Counter\ninvariant Natural: count ≥ 0\n';
/** A model with a billion states. All its steps change `odd`, so partial-order reduction does not apply. */
export const large = `model Large
state odd: Bool = False
process P as p[1..9] ordered { durable x: 0..9 = 0 action up when x < 9 { x += 1; odd := ¬odd } }
terminal when True
`;

/** Creates a temporary folder with these files. Its name contains characters that a URI must escape. */
export function project(files: Readonly<Record<string, string>>): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), "lockstep é #")));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

export const eventually = <T>(assertion: () => T): Promise<T> =>
  vi.waitFor(assertion, { timeout: 50_000, interval: 20 });
