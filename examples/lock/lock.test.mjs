import { test } from "node:test"; // or from "vitest"
import { lockstep } from "lockstep";
import protocol from "./index.mjs";

test("the code conforms to lock.spec", () => lockstep(protocol));
