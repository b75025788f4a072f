/** What an editor asks about a text, whatever the editor. */
export type * from "./answers.ts";
export { classify } from "./colours.ts";
export { openDocument } from "./document.ts";
export { languageWords, meaningsOf } from "./glossary.ts";
export { modernizeSources } from "./legacy.ts";
