/** Tests that the names of JavaScript's object properties are ordinary type names. */
import { expect, it } from "vitest";
import { diagnose } from "./program.ts";

it.each(["constructor", "valueOf"])("a type can be named %s", (name) => {
  expect(diagnose(`model M type ${name} = 0..1 state x: ${name} = 0`)).toEqual([]);
});
