/** Runs every `proof` in `models/proofs` with the packaged solver, and compares its scope with `models/README.md`. */
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { checkResult as check } from "../../check-result.ts";
import { slowIf } from "../../tiers.ts";
import { closeSolverAfterAll, proveModel } from "./support.ts";

closeSolverAfterAll();

const rows = readFileSync("models/README.md", "utf8").split("\n");

/** The names in the third column of the file's row. */
function listedParameters(name: string): readonly string[] {
  const row = rows.find((one) => one.startsWith("| [") && one.split("|")[1]!.includes(`](proofs/${name})`));
  return row?.split("|")[3]?.match(/(?<=`)\w+(?=`)/g) ?? [];
}

describe.each(readdirSync("models/proofs").filter((name) => name.endsWith(".spec")))("models/proofs/%s", (name) => {
  const path = `models/proofs/${name}`;
  const proofs = readFileSync(path, "utf8").match(/(?<=^proof )\w+/gm) ?? [];

  it("has a default proof, and its arbitrary parameters are listed", () => {
    expect(proofs).toContain("default");
    expect(listedParameters(name)).not.toEqual([]);
  });

  it("holds in a search, which evaluates its lemmas without the encoder", { tags: "slow" }, async () => {
    expect((await check(path)).verdict).toBe("holds");
  });

  it.each(proofs)(
    "%s is proved for all values of those parameters",
    slowIf(!name.startsWith("two-phase-commit")),
    async (config) => {
      const { exit, text, scope, result } = await proveModel(path, { config });
      expect(exit, text).toBe(0);
      expect(result.job.warnings.filter(({ acceptance }) => !acceptance)).toEqual([]);
      expect(scope.arbitrary).toEqual(listedParameters(name));
    },
  );
});
