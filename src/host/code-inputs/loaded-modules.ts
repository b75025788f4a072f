/** Lists the modules that Node has loaded. With a loader such as tsx, another thread reads them, which no hook sees. */
import { Session } from "node:inspector";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";

export function loadedModules(): ReadonlySet<string> {
  // This cache also has the JSON modules.
  const paths = new Set(Object.keys(createRequire(import.meta.url).cache));
  const session = new Session();
  session.connect();
  session.on("Debugger.scriptParsed", ({ params: { isModule, url } }) => {
    if (isModule && url.startsWith("file:")) paths.add(fileURLToPath(url));
  });
  session.post("Debugger.enable");
  session.disconnect();
  return paths;
}
