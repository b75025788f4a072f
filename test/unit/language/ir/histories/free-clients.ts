/**
 * Builds models whose clients can invoke any operation and receive any response, so that their behaviours are all
 * possible histories of an object.
 */

import { type Diagnostic, spanText } from "../../../../../src/base/source/index.ts";
import { createLibrary } from "../../../../../src/host/files.ts";
import * as ir from "../../../../../src/language/ir/index.ts";
import { parse } from "../../../../../src/language/syntax/index.ts";
import { packageFiles } from "../../../traces/histories/objects.ts";

export interface Subject {
  readonly object: string;
  readonly file: string;
  /** The object's `with` settings, chosen so that eight operations fit. */
  readonly settings?: string;
  /** Type declarations from the object's file that the clients need. */
  readonly types?: string;
}

const of = (name: string) => `spec/objects/${name}.spec`;
const others = "test/unit/language/ir/histories/others.spec";

export const subjects: readonly Subject[] = [
  { object: "Register", file: of("register") },
  { object: "Store", file: of("store") },
  { object: "AppendStore", file: of("store"), settings: "Length = 8", types: "type Text = Seq<Value, 8>" },
  { object: "Queue", file: of("queue"), settings: "Capacity = 8" },
  { object: "Lock", file: of("lock") },
  { object: "LeasedLock", file: of("leased-lock") },
  { object: "Counter", file: of("counter") },
  {
    object: "Registers",
    file: of("registers"),
    settings: "Length = 2, Mode = Mode",
    types: "type Mode = R | W type Accesses = Seq<(Mode, Key, Option<Value>), 2>",
  },
  {
    object: "Bank",
    file: others,
    settings: "Order = Order",
    types: "type Order = Deposit(amount: 1..2) | Withdraw(amount: 1..2) | Freeze",
  },
  { object: "Members", file: others },
  { object: "Semaphore", file: others },
];

export const declarationOf = ({ object, file }: Subject): ir.DeclaredObject =>
  ir.objectsIn(createLibrary(packageFiles).open(file)?.units ?? []).find(({ node }) => node.name.text === object)!;

/**
 * For each operation `f`, a client has an action `f` that takes the arguments and an action `fEnds` that takes the
 * response.
 */
export function freeClients(
  subject: Subject,
  clients: number,
  ranges = "type Count = -8..16 type Token = 0..8",
): string {
  const types: string[] = [];
  const binder = (name: string, { span }: { readonly span: Parameters<typeof spanText>[0] }) => {
    types.push(`type T${types.length} = ${spanText(span)}`);
    return `${name} in T${types.length - 1}`;
  };
  const actions = declarationOf(subject).node.operations.map(({ name: { text }, parameters, result }, at) => {
    const binders = parameters.map(({ name, type }) => binder(name.text, type));
    return `action ${text}${binders.length > 0 ? `(${binders})` : ""} when idle(ops, self) {
        invoke ops.${text}(${parameters.map(({ name }) => name.text)}); asked := ${at + 1} }
      action ${text}Ends${result ? `(${binder("answer", result)})` : ""} when asked = ${at + 1} {
        respond ops ${result ? "with answer" : ""}; asked := 0 }`;
  });
  return `use "${subject.file}" model Free
    type Value = symmetric v[1..2] type Key = symmetric k[1..2] ${ranges} ${subject.types ?? ""} ${types.join(" ")}
    history ops: ${subject.object} by Client ${subject.settings ? `with { ${subject.settings} }` : ""}
    process Client as c[1..${clients}] { durable asked: 0..9 = 0 ${actions.join("\n")} }
    invariant Linear: linearizable(ops)`;
}

/** Lowers a model using the given IR module: the real one, or a copy with a planted bug. */
export function lowered(
  text: string,
  irModule: typeof ir = ir,
): { value?: ir.Model; diagnostics: readonly Diagnostic[] } {
  const { value: file, diagnostics } = parse({ path: "test.spec", text });
  if (diagnostics.length > 0) return { diagnostics };
  const library = createLibrary(packageFiles);
  const program = irModule.link("test.spec", {
    ...library,
    load: (path) => (path === "test.spec" ? { file, failed: false } : library.load(path)),
  }).value!;
  return irModule.lower(program, program.units[0]!, []);
}

export function modelFrom(text: string, irModule: typeof ir = ir): ir.Model {
  const { value, diagnostics } = lowered(text, irModule);
  if (!value)
    throw new Error(diagnostics.map(({ message, span }) => `${message}: ${span && spanText(span)}`).join("\n"));
  return value;
}
