/** A worker of the page. One checks, another one answers the editor: both are this file, which is loaded once. */
import { expose } from "comlink";
import { parse } from "../../language/syntax/index.ts";
import { createCheckService } from "./checking/check-service.ts";
import { createLanguageService } from "./checking/language-service.ts";

expose(self.name === "language" ? createLanguageService() : createCheckService());
// Builds the grammar while the window is still loading.
parse({ path: "", text: "model First" });
