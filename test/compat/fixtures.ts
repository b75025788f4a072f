/** Finds and copies the fixtures in `fixtures/RELEASE/TOPIC`. */
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";

/** The folder of all fixtures, relative to the repository. */
export const fixtures = "test/compat/fixtures";

/** An empty folder that is removed when the current test ends. */
export function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-compat-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** A copy of a folder below `fixtures`, which is removed when the current test ends. */
export function copyOfFixture(path: string): string {
  const folder = newFolder();
  cpSync(join(fixtures, path), folder, { recursive: true });
  return folder;
}
