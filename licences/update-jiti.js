/**
 * `node licences/update-jiti.js`: rewrites `jiti.txt` from the licence files of the packages that jiti embeds. After an
 * upgrade of jiti, first compare `unnamed` with the imports and file headers in jiti's source.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { jitiHeading, jitiNoticesFile, noticesFor, packagesNamedInJiti } from "./notices.js";

/** Embedded packages whose paths do not appear in jiti's files. */
const unnamed = [
  // ES modules that jiti or mlly imports, at the lowest versions that their package.json files allow.
  "acorn@8.16.0",
  "escape-string-regexp@5.0.0",
  "import-meta-resolve@4.2.0",
  "pathe@2.0.3",
  "std-env@4.1.0",
  "ufo@1.6.3",
  "yoctocolors@2.1.2",
  // Code that jiti or Babel has adapted, at a nearby published version.
  "@import-meta-env/babel@0.4.5",
  "babel-plugin-dynamic-import-node@2.3.3",
  "babel-plugin-transform-import-meta@2.1.1",
  "babel-plugin-transform-typescript-metadata@0.3.2",
];

const jiti = "node_modules/jiti";
const ids = [...packagesNamedInJiti(jiti), ...unnamed];
const project = mkdtempSync(join(tmpdir(), "jiti-notices-"));
try {
  const options = ["--ignore-scripts", "--legacy-peer-deps", "--no-audit", "--no-fund", "--prefix", project];
  execFileSync("npm", ["install", ...options, ...ids], { stdio: "inherit" });
  const mitTerms = /Permission is hereby granted.*/s.exec(readFileSync(`${jiti}/LICENSE`, "utf8"))[0];
  writeFileSync(
    `${project}/node_modules/babel-plugin-parameter-decorator/LICENSE`,
    `This package has no licence file. Its package.json names the author Warner and the MIT licence:\n\n${mitTerms}`,
  );
  const notices = noticesFor(ids.map((id) => `${project}/node_modules/${id.slice(0, id.lastIndexOf("@"))}`));
  const caveat = `jiti's files do not record every version. These are inferred:\n${unnamed.join(", ")}`;
  writeFileSync(jitiNoticesFile, `${jitiHeading(jiti)}\n${caveat}\n${notices}`);
} finally {
  rmSync(project, { recursive: true });
}
