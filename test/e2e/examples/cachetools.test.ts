/** Runs examples/cachetools on copies of Debian's `python3-cachetools` with planted bugs. The test of its README runs the original. */
// @module-tag slow
import { cpSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { newFolder } from "../../compat/fixtures.ts";
import { installedProject } from "../installed/package.ts";
import { installedProgram } from "../installed/program.ts";

/** Python prefers the copy of the library next to the driver. */
async function compareChanged(from: string, to: string) {
  const [project, folder] = [await installedProject(), newFolder()];
  symlinkSync(join(project, "node_modules"), join(folder, "node_modules"));
  cpSync("examples/cachetools", folder, { recursive: true });
  cpSync("/usr/lib/python3/dist-packages/cachetools", join(folder, "cachetools"), { recursive: true });
  const file = join(folder, "cachetools/__init__.py");
  const source = readFileSync(file, "utf8");
  expect(source).toContain(from);
  writeFileSync(file, source.replace(from, to));
  return installedProgram(project, true).run(folder, ["compare", "index.mjs"]);
}

it.each([
  [
    "a read that does not count as a use",
    "            link = self.__getlink(key)\n        except KeyError:\n            expired = False",
    "            link = self.__links[key]\n        except KeyError:\n            expired = False",
    /the system differs from the model 4 steps.* evicted \[\d\] \[\d\]/,
  ],
  [
    "a write that does not renew the life",
    "link.expires = time + self.__ttl",
    "link.expires = link.expires or time + self.__ttl",
    /after wait, the system differs from the model 4 steps/,
  ],
  [
    "an expired entry that counts as present",
    "return self.timer() < link.expires",
    "return True",
    /failed: KeyError: \d 4 steps.* stack __missing__ \(/,
  ],
])("finds %s", async (_bug, from, to, report) => {
  const { code, text } = await compareChanged(from, to);
  expect([code, text.replace(/\s+/g, " ")]).toEqual([12, expect.stringMatching(report)]);
});
