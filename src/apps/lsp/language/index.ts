/** Editor-independent language services, shared by the language server and the web UI. */
export type * from "./answers.ts";
export { classify } from "./colours.ts";
export { openDocument } from "./document.ts";
export { languageWords, meaningsOf } from "./glossary.ts";
export { modernizeSources } from "./legacy.ts";
