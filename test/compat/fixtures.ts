/** Finds and copies the fixtures in `fixtures/RELEASE/TOPIC`. */
import { cpSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { releases } from "./releases.ts";

/** The folder of all fixtures, relative to the repository. */
export const fixtures = "test/compat/fixtures";

/** The releases that have a fixture at `path`, from oldest to newest. */
export const releasesWith = (path: string): readonly string[] =>
  releases.filter((release) => existsSync(join(fixtures, release, path)));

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
