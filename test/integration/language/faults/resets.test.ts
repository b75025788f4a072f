/** Tests the reset of a volatile field whose set of initial values depends on the state. */
import { describe, it } from "vitest";
import { check, expectOutcome, holds, run } from "./check.ts";

const assertionFailed = 14;

describe.each(["crash", "restart"])("fault %s", (fault) => {
  const model = (values: string) => `model M
    process Node as node {
      durable used: 0..2 = 0
      volatile next: 0..2 in ${values}
      action take when used < 2 { used += 1 }
    }
    fault ${fault} { total: 1 }
    terminal when True`;

  it.each(["(used + 1)..2", "{ n for n in 0..2 where n > used }"])(
    "is not ruled out by an empty %s",
    async (values) => {
      expectOutcome(await check(model(values)), assertionFailed, "`next` cannot be reset");
    },
  );

  it("accepts a set that is never empty", async () => {
    expectOutcome(await run(model("used..2")), holds);
  });
});
