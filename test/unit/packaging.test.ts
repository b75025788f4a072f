/** Tests what stops a build or makes `npm ci` warn. `test/e2e/installed` tests the built package. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { expect, it, onTestFinished } from "vitest";
import { noticesFor, noticesInJiti } from "../../licences/notices.js";

function packageWith(name: string, files: Record<string, string>): string {
  const project = mkdtempSync(`${tmpdir()}/notices-`);
  onTestFinished(() => rmSync(project, { recursive: true }));
  const folder = `${project}/node_modules/${name}`;
  mkdirSync(`${folder}/dist`, { recursive: true });
  writeFileSync(`${folder}/package.json`, JSON.stringify({ name, version: "1.2.3" }));
  for (const [file, text] of Object.entries(files)) writeFileSync(`${folder}/${file}`, text);
  return folder;
}

it("lists a package's version, licence and notices", () => {
  const folder = packageWith("@a/b", { "LICENSE.md": "terms", NOTICE: "credits" });
  expect(noticesFor(["src/cli.ts", `${folder}/dist/index.js`])).toContain("\n@a/b@1.2.3\n\nterms\n\ncredits\n");
});

it("takes a whole licence text from the README of a package without a licence file", () => {
  const notices = noticesFor(["node_modules/imurmurhash/imurmurhash.js"]);
  expect(notices).toMatch(/\n\nCopyright \(c\) 2013 Gary Court, Jens Taylor\n.*DEALINGS IN THE SOFTWARE\.\n$/s);
});

it.each([{}, { LICENSE: "\n" }, { "README.md": "## License\n\nMIT\n" }])(
  "rejects a package without a licence text: %j",
  (files) => {
    expect(() => noticesFor([packageWith("a", files)])).toThrow("a@1.2.3 is bundled, but");
  },
);

it("rejects a jiti that the committed notices do not cover", () => {
  const folder = packageWith("jiti", { "dist/jiti.cjs": "", "dist/babel.cjs": "node_modules/.pnpm/@a+b@1.0.0_c@2/" });
  expect(() => noticesInJiti(folder)).toThrow("does not cover jiti@1.2.3, @a/b@1.0.0.");
});

it("allows or denies every install script", () => {
  const [{ allowScripts }, { packages }] = ["package.json", "package-lock.json"].map((name) =>
    JSON.parse(readFileSync(name, "utf8")),
  );
  const paths = Object.keys(packages).filter((path) => packages[path].hasInstallScript);
  expect(Object.keys(allowScripts)).toEqual(
    expect.arrayContaining(paths.map((path) => path.split("node_modules/").at(-1))),
  );
});
