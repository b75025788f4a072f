/**
 * Entry point of the web UI's two workers, the checker and the language service. They share one file, so it is
 * downloaded once.
 */
import { expose } from "comlink";
import { parse } from "../../language/syntax/index.ts";
import { createCheckService } from "./checking/check-service.ts";
import { createLanguageService } from "./checking/language-service.ts";

expose(self.name === "language" ? createLanguageService() : createCheckService());
// Build the grammar while the page is still loading.
parse({ path: "", text: "model First" });
