/** Writes the models of a test file to a temporary folder. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll } from "vitest";

/** Returns a function that saves a model, and returns its path. */
export function inlineModels(): (text: string) => string {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-models-"));
  afterAll(() => rmSync(folder, { recursive: true }));
  let count = 0;
  return (text) => {
    const path = join(folder, `model-${count++}.spec`);
    writeFileSync(path, text);
    return path;
  };
}
