/**
 * Mutates a model so that it usually still parses, but has a value of another type, a name of another kind, or a
 * declaration or statement in another place.
 */
import { type Span, spanText } from "../../../src/base/source/index.ts";
import { parse } from "../../../src/language/syntax/index.ts";
import type { Dice } from "../soundness/dice.ts";

type Category = "declaration" | "statement" | "expression" | "type" | "name";

interface Site {
  readonly category: Category;
  /** The kind of the parent and the name of the property. Choosing this first makes rare positions as likely as others. */
  readonly position: string;
  readonly span: Span;
}

function categoryOf(node: object, key: string): Category | undefined {
  if ("text" in node) return "name";
  if (!("kind" in node) || ["units", "outcomes", "target"].includes(key)) return undefined;
  if (key === "statements" || key === "steps") return "statement";
  if (key === "declarations") return "declaration";
  return String(node.kind).endsWith("Type") ? "type" : "expression";
}

function sitesIn(node: unknown, parent: string, key: string): readonly Site[] {
  if (Array.isArray(node)) return node.flatMap((item) => sitesIn(item, parent, key === "body" ? "declarations" : key));
  if (typeof node !== "object" || node === null || key === "span") return [];
  const kind = "kind" in node ? String(node.kind) : parent;
  const inner = Object.entries(node).flatMap(([name, part]) => sitesIn(part, kind, name));
  const category = categoryOf(node, key);
  return category && "span" in node
    ? [{ category, position: `${parent}.${key}`, span: node.span as Span }, ...inner]
    : inner;
}

const list = (text: string): readonly string[] => text.trim().split(/\s*;\s+/);

/** In these, `$old` is the replaced text, and `$type` or the name of another category is a random part of the model. */
const templates: Readonly<Record<Category, readonly string[]>> = {
  expression: list(`
    $name; $name; $type; None; {}; []; None.value; head([]); 0; -1; 300; True; self; msg; round; Int; Bool; (1..0);
    Some($old); {$old}; [$old]; ($old, $expression); { a: $old }; $old.value; $old.$name; $old[$expression];
    ($old + 1); $name($old); old($old); (always $old); (eventually $old); canReach($old); enabled($name); taken($name);
    inbox($name); sent($name); inFlight($name); expired($name); correct($name); fresh($name); knows($old); len($old);
    (if True then $old else $expression); (if $expression then $old else $old); (let z = $expression in $old);
    (let z: $type = $old in z); (choose z in {$old}); (forall z in $expression: $old); {z for z in $old};
    [$old][1]; ($old = $expression); ($old union $expression); ($old with { $name: $expression });
    fold(z = $old for y in 1..2: $expression); (if enabled($name) then $old else $old);
    (if (eventually True) then $old else $old)`),
  type: list(`
    $name; Int; Bool; 1..0; 0..0; -1..1; 0..$expression; Option<$old>; Set<$old>; Seq<$old, 0>; Bag<$old, 2>;
    Map<$type, $old>; ($old, $type); { a: $old }; Left | Right(a: $old); symmetric z[1..2]; z[1..0] ordered`),
  name: list("self; msg; value; up; None; Some; Int; done; tick; crash; restart; disconnect; len; _"),
  statement: list(`
    return; return $expression; require $expression; goto $name; start $name; stop $name; reply $name; broadcast $name;
    send $name to $expression; $name := $expression; insert $expression into $name; var z = $expression; $name();
    pick z in $expression; for z in $expression { $old }; if $expression { $old }; respond $name`),
  declaration: list(`
    state z: $type = $expression; durable z: $type in $expression; ghost z: Bool = $expression; state z: $type;
    volatile timer z: $type; param Z = $expression; assume $expression; type Z; define z = $expression;
    action z { $statement }; urgent action z when $expression { }; procedure z() { $statement };
    on round { $statement }; on restart { $statement }; on $name { $statement }; task z { step y { $statement } };
    after $name { $statement }; invariant Z: $expression; step invariant Z: $expression; property Z: $expression;
    axiom Z: $expression; possible Z: $expression; initially $expression; constraint $expression;
    terminal when $expression; fair weak $name; fair strong $name for each $name; fault crash; fault loss;
    fault duplication; fault partition; fault pause; fault drift; fault disconnect; fault attacker;
    fault byzantine { who: $expression }; fault crash { of: $name }; network set carries $name;
    network synchronous rounds 1 carries $name; network fifo capacity 0 carries $name; satisfies $name; refines $name;
    run z { $name }; run z { expect $expression }; message Z { z: $type }`),
};

/** Returns a function that generates mutants of `text`, each with one change. */
export function mutatorOf(text: string): (dice: Dice) => string {
  const sites = sitesIn(parse({ path: "model.spec", text }).value?.units, "file", "units");
  return (dice) => {
    const wanted = dice.one(["expression", "expression", "expression", "declaration", "statement", "type", "name"]);
    const choose = (category: string): Site => {
      const ofCategory = sites.filter((site) => site.category === category);
      if (ofCategory.length === 0) return dice.one(sites);
      const position = dice.one([...new Set(ofCategory.map((site) => site.position))]);
      return dice.one(ofCategory.filter((site) => site.position === position));
    };
    const { category, span } = choose(wanted);
    const part = dice.chance(category === "name" ? 80 : 25) ? `$${category}` : dice.one(templates[category]);
    const isLine = category === "declaration" || category === "statement";
    const template = isLine ? dice.one(["", part, `${part}\n$old`, `$old\n${part}`, `$old\n${part}`]) : part;
    const replacement = template.replace(/\$(\w+)/g, (_, name) => spanText(name === "old" ? span : choose(name).span));
    return text.slice(0, span.start) + replacement + text.slice(span.end);
  };
}
