/** Lists the bundled models that have `expect` clauses. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { root } from "./model.ts";

export const specs = (folder: string) =>
  readdirSync(join(root, folder))
    .filter((name) => name.endsWith(".spec"))
    .map((name) => `${folder}/${name}`);
const folders = ["models", "models/as-written", "models/backend", "models/guarded"];
export const models = folders.flatMap(specs);
