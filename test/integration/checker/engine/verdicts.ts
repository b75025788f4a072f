/** Checks a small model with both engines. */
import { expect } from "vitest";
import { interpret, modelIn } from "../../../fuzz/soundness/examine.ts";
import { compare } from "../../../unit/checker/engine/differential.ts";

/**
 * Returns "holds", "violated", or the model error that the interpreter finds. Fails unless the compiled engine has the
 * same steps, errors and property results in every state.
 */
export async function agreedVerdict(declarations: string): Promise<string> {
  const model = modelIn(`model M\n${declarations}\nterminal when True`);
  const { verdict, about, states } = await interpret(model, { maxStates: 1000 });
  if (states > 0) expect(compare(model, 1000).difference).toBeUndefined();
  return verdict === "holds" ? verdict : verdict === "property" ? "violated" : about;
}
