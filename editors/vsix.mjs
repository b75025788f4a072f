/**
 * `npm run vsix [-- FILE]`: packages the VS Code extension as a .vsix, a zip file with two manifests. It includes the
 * built program, so it has no other dependencies.
 */
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { build } from "esbuild";
import { zipSync } from "fflate";
import { noticesFor } from "../licences/notices.js";

const { version } = JSON.parse(readFileSync("package.json", "utf8"));
const manifest = { ...JSON.parse(readFileSync("editors/package.json", "utf8")), version, main: "./extension.js" };
const target = process.argv[2] ?? `lockstep-${version}.vsix`;

const { outputFiles, metafile } = await build({
  entryPoints: ["editors/extension.mts"],
  bundle: true,
  platform: "node",
  target: "node20",
  external: ["vscode"],
  minify: true,
  metafile: true,
  write: false,
});

const files = {
  "extension/package.json": JSON.stringify(manifest, undefined, 2),
  "extension/extension.js": outputFiles[0].text,
  "extension/licences.txt": noticesFor(Object.keys(metafile.inputs)),
  "extension/README.md": /^## Check models in your editor$.*?(?=^### Neovim$)/ms.exec(
    readFileSync("docs/tools/tools.md", "utf8"),
  )[0],
};
for (const name of ["language-configuration.json", "lockstep.tmLanguage.json"])
  files[`extension/${name}`] = readFileSync(`editors/${name}`);
const below = (path) =>
  statSync(path).isDirectory() ? readdirSync(path).flatMap((name) => below(`${path}/${name}`)) : [path];
for (const path of ["package.json", "dist", "spec", "models"].flatMap(below))
  files[`extension/lockstep/${path}`] = readFileSync(path);

files["extension.vsixmanifest"] = `<?xml version="1.0" encoding="utf-8"?>
<PackageManifest Version="2.0.0" xmlns="http://schemas.microsoft.com/developer/vsx-schema/2011">
  <Metadata>
    <Identity Language="en-US" Id="${manifest.name}" Version="${version}" Publisher="${manifest.publisher}"/>
    <DisplayName>${manifest.displayName}</DisplayName>
    <Description>${manifest.description}</Description>
    <Properties><Property Id="Microsoft.VisualStudio.Code.Engine" Value="${manifest.engines.vscode}"/></Properties>
  </Metadata>
  <Installation><InstallationTarget Id="Microsoft.VisualStudio.Code"/></Installation>
  <Assets><Asset Type="Microsoft.VisualStudio.Code.Manifest" Path="extension/package.json" Addressable="true"/></Assets>
</PackageManifest>
`;
const endings = new Set(Object.keys(files).map((name) => name.split(".").at(-1)));
files["[Content_Types].xml"] = `<?xml version="1.0" encoding="utf-8"?>
<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">
${[...endings].map((ending) => `  <Default Extension=".${ending}" ContentType="application/octet-stream"/>`).join("\n")}
</Types>
`;

const entries = Object.entries(files).map(([name, content]) => [name, Buffer.from(content)]);
writeFileSync(target, zipSync(Object.fromEntries(entries)));
console.log(`code --install-extension ${target}`);
