/** A fake host whose package has the real manual. */
import { readdirSync, readFileSync } from "node:fs";
import { createFakeHost } from "./fake-host.ts";

const files = readdirSync("docs", { recursive: true, encoding: "utf8" })
  .map((name) => `docs/${name.replaceAll("\\", "/")}`)
  .concat("CONTRIBUTING.md", "skills/lockstep/SKILL.md")
  .filter((path) => path.endsWith(".md"))
  .map((path) => [`package/${path}`, readFileSync(path, "utf8")] as const);

export const createHostWithManual = () => createFakeHost(new Map(files));
