/** `npm run reference`: regenerates the type declarations from the source, and then the reference pages. */
import { writeFileSync } from "node:fs";
import { declarations } from "../integration/api/roll-up.ts";
import { referencePages } from "./pages.ts";

writeFileSync("types/index.d.ts", declarations());
for (const [path, text] of referencePages()) writeFileSync(path, text);
