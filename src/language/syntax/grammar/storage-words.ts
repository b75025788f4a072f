/** The diagnostic for a field with several storage words (`volatile shared x`). */
import { cover, type Diagnostic, replace } from "../../../base/source/index.ts";
import type { FieldDeclaration, Name } from "../tree/index.ts";

type Storage = FieldDeclaration["storage"];

/** The storage word that keeps most of what `words` ask for, and is allowed where the field stands. */
export function intendedStorage(words: readonly Name[], inProcess: boolean): Storage {
  const has = (word: string) => words.some(({ text }) => text === word);
  if (has("ghost")) return "ghost";
  if (!inProcess) return "state";
  if (has("shared")) return "shared";
  return has("durable") && !has("volatile") ? "durable" : "volatile";
}

/** `words` are all that stand before the field's `name`: at least one. */
export function storageMistake(words: readonly Name[], name: Name, inProcess: boolean): Diagnostic {
  const has = (word: string) => words.some(({ text }) => text === word);
  const storage = intendedStorage(words, inProcess);
  const head = has("timer") ? `${storage} timer` : storage;
  const span = cover(words[0]!.span, words.at(-1)!.span);
  const reset = has("timer") ? `stop ${name.text}` : `${name.text} := …`;
  const notes: Readonly<Record<Storage, string | false>> = {
    ghost: "properties read a ghost wherever it is declared, and a crash leaves it unchanged",
    state: "outside a process, all code may use a variable, and a crash leaves it unchanged",
    shared: has("volatile")
      ? `a shared field survives a crash; to clear it, add \`on restart { ${reset} }\``
      : "a shared field survives a crash, too",
    volatile: has("durable") && "it is reset by a crash; a `durable` field survives one",
    durable: false,
  };
  const note = notes[storage];
  return {
    rule: "syntax",
    span,
    message: "a field has only one storage word",
    hint: `write \`${head} ${name.text}\`${note ? `: ${note}` : ""}`,
    fix: replace(span, head),
  };
}
