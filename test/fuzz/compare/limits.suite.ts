/** Checks that no way of writing a limit rejects correct code or hides a bug, in lock-step, simulation and logs. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { lockstep, simulate } from "lockstep";
import { expect, it, onTestFinished } from "vitest";
import type { Sample } from "../../sample.ts";
import { slowIf } from "../../tiers.ts";
import { logOf, runWithOfferedGrow } from "../../unit/traces/logs/command-run.ts";
import { rolled } from "../soundness/dice.ts";
import { growths, limitedProtocol } from "./limited-protocol.ts";

const reportOf = (run: Promise<unknown>): Promise<string> =>
  run.then(
    () => "✓",
    (error: Error) => error.message.replace(/\s+/g, " "),
  );

export function limitTests(sample: Sample): void {
  const count = Number(process.env.LOCKSTEP_LIMITS ?? (sample.isExtended ? 12 : 2));

  for (const [at, [name, growth]] of Object.entries(growths).entries())
    it(`tells a limit from a bug: ${name}`, slowIf(at % 8 > 0), async () => {
      const folder = mkdtempSync(path.join(tmpdir(), "lockstep-limits-"));
      onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
      for (const seed of sample.seeds(count))
        for (const bug of [undefined, "ignored guard", "wrong value"] as const) {
          const { text, code, events, nodes } = rolled((dice) => limitedProtocol(dice, growth, bug), at, seed);
          const model = path.join(folder, `${seed} ${bug}.spec`);
          writeFileSync(model, text);
          const isNamed = text.includes("param Most");
          const protocol = {
            model,
            processes: { Node: { ...code, matching: "inferred" } },
            // A parameter in `grow` also grows for a guard, so a limit that the code must obey is not listed.
            ...(isNamed && bug !== "ignored guard" && { grow: ["Most"] }),
          };
          const context = `seed ${seed}, ${bug ?? "correct"}\n${text}`;
          // A limit that is no parameter cannot grow, so a run beyond it is undecided, whatever else is wrong there.
          const [right, wrong] = isNamed
            ? [/^✓/, /^✗/]
            : [/^✓|^\?.*make it a parameter/, /^✗|^\?.*make it a parameter/];
          const refused = growth.passesLiteral?.(isNamed) ? /^✗|^\?.*make it a parameter/ : bug && wrong;
          const expected = refused ?? (growth.isEnumerated ? /^✓|^\?.*the run exceeds/ : right);
          const compared = lockstep(protocol).then(({ cut }) => expect(cut).toBeGreaterThan(0));
          expect(await reportOf(compared), `compare, ${context}`).toMatch(refused ?? right);
          expect(await reportOf(simulate(protocol, { seeds: 2 })), `simulate, ${context}`).toMatch(expected);
          const log = logOf("Limited", nodes, events, { variables: ["x", "c", "mark"], args: false, msg: true });
          const checked = await runWithOfferedGrow(text, log);
          expect(checked.code === 0 ? "✓" : checked.text, `conform, ${context}`).toMatch(expected);
        }
    });
}
