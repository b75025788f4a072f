/** Checks the text of a model with both engines. */
import { expect } from "vitest";
import { createSession } from "../../../e2e/docs/session.ts";

export const [holds, deadlocks, violated, notLive, warned, modelError, invalid] = [0, 11, 12, 13, 15, 75, 150];

export const ignoredOption = 151;

export interface Outcome {
  readonly code: number;
  readonly text: string;
}

export function run(model: string, ...flags: readonly string[]): Promise<Outcome> {
  const session = createSession(300);
  session.files.set("m.spec", model);
  return session.run(["m.spec", ...flags]);
}

/** The outcome under these `--fault` settings, on whose exit code the engines must agree. */
export async function check(model: string, ...settings: readonly string[]): Promise<Outcome> {
  const flags = settings.flatMap((setting) => ["--fault", setting]);
  const outcome = await run(model, ...flags, "--engine", "interpreter");
  if (outcome.code === invalid) return outcome;
  const { code, text } = await run(model, ...flags, "--engine", "compiled");
  expect(code, text).toBe(outcome.code);
  return outcome;
}

/** Expects the exit code, and either this diagnostic or none about ignored text. */
export function expectOutcome({ code, text }: Outcome, exit: number, diagnostic?: string): void {
  expect(code, text).toBe(exit);
  if (diagnostic) expect(text).toContain(diagnostic);
  else expect(text).not.toMatch(/no-effect|sent-and-fault|restart-guard/);
}
