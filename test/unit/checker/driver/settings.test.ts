/** Tests how the `set` option of the library becomes arguments of `--set` and `--fault`. */
import { expect, it } from "vitest";
import { settingTexts } from "../../../../src/checker/driver/index.ts";

it("takes a dotted name for a fault only if it starts with one", () => {
  expect(settingTexts({ N: 3, "Terms.MaxTerm": 2, "crash.total": 1, restart: true })).toEqual({
    set: ["N=3", "Terms.MaxTerm=2", "restart=True"],
    fault: ["crash.total=1"],
  });
});
