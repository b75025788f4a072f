/**
 * Checks the cluster's handshake and frames against models/channel-handshake.spec in lock-step, on bytes in memory. The
 * adapter knows only where the fields are on the wire. It labels each MAC that an end emits with the model's value for
 * it, and the attacker's messages reuse those bytes, so the real code decides what is accepted.
 */
// @module-tag slow
import { describe, expect, it } from "vitest";
import { lockstep } from "../../../../src/index.ts";
import { plantIn } from "../../../plant-bug.ts";
import { standardSample } from "../../../sample.ts";
import { type Code, handshakeConformanceTests, protocolOf, twoEnds, twoFrames } from "./handshake-model.suite.ts";

describe("lock-step finds a planted bug:", () => {
  const bugs = [
    {
      what: "the proof does not cover the role, so it can be reflected",
      file: "handshake.ts",
      replace: "    const hmac = createHmac(",
      by: '    if (purpose.startsWith("proof")) purpose = "proof";\n    const hmac = createHmac(',
      set: twoEnds,
      shows: /receives forged .*Response.*phase Proved Waiting/,
    },
    {
      what: "a nonce is reused",
      file: "handshake.ts",
      replace: "  const own = Buffer.concat([magic, nonce]);",
      by: '  if (role === "called") nonce = Buffer.alloc(32, 1);\n  const own = Buffer.concat([magic, nonce]);',
      set: twoEnds,
      shows: /second Drawn\(r1\) Drawn\(r2\)/,
    },
    {
      what: "the proof does not cover the called end's nonce, so it can be replayed",
      file: "handshake.ts",
      replace: "for (const one of nonces)",
      by: "for (const one of nonces.slice(0, 1))",
      set: twoEnds,
      shows: /receives forged .*Challenge.*phase Proved Waiting/,
    },
    {
      what: "both directions use the same key, so a frame can be reflected",
      file: "handshake.ts",
      replace: "    const hmac = createHmac(",
      by: '    if (purpose.startsWith("words")) purpose = "words";\n    const hmac = createHmac(',
      set: twoEnds,
      shows: /receives forged .*Frame.*read \[/,
    },
    {
      what: "a frame's MAC does not cover its position",
      file: "frames.ts",
      replace: "++this.#count",
      by: "this.#count",
      set: twoFrames,
      shows: /read \[False\] \[\]/,
    },
  ];
  it.each(bugs)("$what", async ({ set, shows, ...bug }) => {
    const planted = await plantIn<Code>("conformance/cluster/network", bug, ["handshake.ts", "frames.ts"]);
    const report = await lockstep(protocolOf(planted), {}, { set }).then(
      () => "nothing was found",
      ({ message }: Error) => message,
    );
    expect(report).toContain("does not conform");
    expect(report.replace(/\s+/g, " ")).toMatch(shows);
  });
});

handshakeConformanceTests(standardSample);
