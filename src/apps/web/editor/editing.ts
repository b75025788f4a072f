/** Standard code editing features: key bindings, brackets, indentation, undo and search. */
import { acceptCompletion, closeBrackets, closeBracketsKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { bracketMatching, indentOnInput, indentService } from "@codemirror/language";
import { searchKeymap } from "@codemirror/search";
import { EditorState, type Extension } from "@codemirror/state";
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";

const byBrackets = indentService.of((context, offset) => {
  let above = context.lineAt(offset, -1);
  const isBeingBroken = context.simulatedBreak === offset;
  if (!isBeingBroken && above.from > 0) above = context.lineAt(above.from - 1, -1);
  while (above.text === "" && above.from > 0) above = context.lineAt(above.from - 1, -1);
  const opens = /[{([]$/.test(above.text.split("//")[0]!.trimEnd());
  const closes = /^\s*[})\]]/.test(context.textAfterPos(offset));
  const indentation = context.countColumn(above.text, above.text.search(/\S|$/));
  return Math.max(0, indentation + (Number(opens) - Number(closes)) * context.unit);
});

export const editing = (): Extension => [
  EditorState.tabSize.of(2),
  EditorState.languageData.of(() => [
    { commentTokens: { line: "//" }, closeBrackets: { brackets: ["(", "[", "{", '"'] }, indentOnInput: /^\s*\}$/ },
  ]),
  lineNumbers(),
  EditorView.lineWrapping,
  highlightSpecialChars({ addSpecialChars: /\p{Bidi_Control}/u }),
  history(),
  byBrackets,
  indentOnInput(),
  bracketMatching(),
  closeBrackets(),
  keymap.of([
    ...closeBracketsKeymap,
    ...searchKeymap,
    ...historyKeymap,
    // The page uses Mod-Enter to start a check.
    ...defaultKeymap.filter(({ key }) => key !== "Mod-Enter"),
    { key: "Tab", run: acceptCompletion },
    indentWithTab,
  ]),
];
