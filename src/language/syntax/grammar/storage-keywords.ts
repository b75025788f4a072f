/** Reports a field that has several storage keywords (`volatile shared x`). */
import { cover, type Diagnostic, replace } from "../../../base/source/index.ts";
import type { FieldDeclaration, Name } from "../tree/index.ts";

type Storage = FieldDeclaration["storage"];

/** The storage keyword that best matches `words` and is allowed in this context. */
export function intendedStorage(words: readonly Name[], inProcess: boolean): Storage {
  const has = (word: string) => words.some(({ text }) => text === word);
  if (has("ghost")) return "ghost";
  if (!inProcess) return "state";
  if (has("shared")) return "shared";
  return has("durable") && !has("volatile") ? "durable" : "volatile";
}

/** Builds the diagnostic. `words` are the keywords before the field's `name`, and must not be empty. */
export function multipleStorageKeywordsError(words: readonly Name[], name: Name, inProcess: boolean): Diagnostic {
  const has = (word: string) => words.some(({ text }) => text === word);
  const storage = intendedStorage(words, inProcess);
  const head = has("timer") ? `${storage} timer` : storage;
  const span = cover(words[0]!.span, words.at(-1)!.span);
  const reset = has("timer") ? `stop ${name.text}` : `${name.text} := …`;
  const notes: Readonly<Record<Storage, string | false>> = {
    ghost: "properties can read a ghost wherever it is declared, and it is not affected by crashes",
    state: "a top-level variable is visible to all code and is not affected by crashes",
    shared: has("volatile")
      ? `a shared field survives a crash; to clear it, add \`on restart { ${reset} }\``
      : "a shared field also survives a crash",
    volatile: has("durable") && "a volatile field is reset by a crash; use `durable` to keep its value",
    durable: false,
  };
  const note = notes[storage];
  return {
    rule: "syntax",
    span,
    message: "a field can have only one storage keyword",
    hint: `write \`${head} ${name.text}\`${note ? `: ${note}` : ""}`,
    fix: replace(span, head),
  };
}
