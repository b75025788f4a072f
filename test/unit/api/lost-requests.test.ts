/** Tests that a library call does not silently lose a part of what the caller or the definition asks for. */
import { afterEach, expect, it, vi } from "vitest";
import { lockstep } from "../../../src/index.ts";

afterEach(() => vi.restoreAllMocks());

const file = new URL("tally.spec", import.meta.url);
const counterUpTo = (limit: number) => ({
  recover: () => ({ total: 0 }),
  step: ({ total }, { type }) => (type === "add" && total < limit ? { state: { total: total + 1 } } : undefined),
});
/** It conforms only if `Max` is at least 2. */
const processes = { Server: counterUpTo(2) };
const emitted = () => vi.spyOn(process, "emitWarning").mockImplementation(() => {});

it.each([{ config: "small" }, { set: { Max: 1 } }])("an undefined option keeps the definition's %o", async (own) => {
  const options = { config: undefined, set: undefined };
  await expect(lockstep({ model: file, processes, ...own }, {}, options)).rejects.toThrow("does not allow");
});
