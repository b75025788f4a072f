/** Decides whether a TypeScript file needs the project's compiler, or only loses its types. */
import type { Node } from "../../instrumentation/javascript/index.ts";
import type { ProjectConfig } from "./project-config.ts";

/** Syntax that has no meaning without a compiler. */
const isCompiledSyntax = (node: Node): boolean =>
  node.type === "JSXElement" ||
  node.type === "JSXFragment" ||
  node.type === "ClassAccessorProperty" ||
  (node.type === "VariableDeclaration" && node.kind.endsWith("using"));

/** Babel does not merge namespaces or inline declared constants, and takes a member of an imported enum for a number. */
const needsTypes = (node: Node): boolean =>
  (node.type === "TSModuleBlock" &&
    node.body.some((one) => /^(?:Variable|Function|Class|TSEnum)Declaration$/.test(Object(one).declaration?.type))) ||
  (node.type === "TSEnumDeclaration" && Boolean(node.declare)) ||
  (node.type === "TSEnumMember" && /^(?:MemberExpression|Identifier)$/.test(node.initializer?.type ?? ""));

const isDecorated = (node: Node): boolean => "decorators" in node && Boolean(node.decorators?.length);
const parametersOf = (node: Node): readonly Node[] => ("params" in node ? node.params : []);
const hasDecorator = (node: Node): boolean => isDecorated(node) || parametersOf(node).some(isDecorated);

/** The parts of `node` on which `tsc` reports a decorator as a type error, and then leaves it out. */
function undecoratable(node: Node, isExperimental: boolean): readonly Node[] {
  if (node.type === "TSDeclareMethod") return [node, ...node.params];
  if (!isExperimental)
    return node.type === "ClassProperty" && (node.declare || node.abstract) ? [node] : parametersOf(node);
  if (node.type === "ClassExpression") return [node, ...node.body.body, ...node.body.body.flatMap(parametersOf)];
  return Object(node).key?.type === "PrivateName" ? [node, ...parametersOf(node)] : [];
}

/** Throws if the file needs a compiler that the project lacks, or has a decorator that the compiler would drop. */
export function needsCompiler(file: string, nodes: readonly Node[], config: ProjectConfig | undefined): boolean {
  const assignsFields = config !== undefined && !config.definesFields;
  const first = nodes.find(
    (node) =>
      hasDecorator(node) ||
      (assignsFields && node.type === "ClassProperty") ||
      isCompiledSyntax(node) ||
      needsTypes(node),
  );
  if (!first) return false;
  const placeOf = (node: Node): string => `${file}:${node.loc!.start.line}`;
  if (!config?.compiler) {
    const what = hasDecorator(first)
      ? "the decorator"
      : first.type === "ClassProperty"
        ? "the class field"
        : "the code";
    const advice = `${config ? "" : "add a `tsconfig.json`, and "}run \`npm install -D typescript\``;
    throw new Error(`${what} at ${placeOf(first)} needs the project's compiler: ${advice}`);
  }
  const isExperimental = Boolean(config.options.experimentalDecorators);
  const dropped = nodes.flatMap((node) => undecoratable(node, isExperimental)).find(isDecorated);
  if (!dropped) return true;
  const setting = `${isExperimental ? "with" : "without"} \`experimentalDecorators\``;
  throw new Error(`\`tsc\` drops the decorator at ${placeOf(dropped)} ${setting}: remove it, or change ${config.file}`);
}
