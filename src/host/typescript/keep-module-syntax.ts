/** Compiles TypeScript for the loader of `explore`, which links the modules itself. */
import type { MemberExpression, Program } from "@babel/types";
import type { BabelPath, BabelPlugin } from "./babel.ts";

/** Whether a file exports its values only with `export =` or through `module.exports`, as configuration files often do. */
function exportsAsCommonJs(program: BabelPath<Program>): boolean {
  let assigns = program.node.body.some(({ type }) => type === "TSExportAssignment");
  program.traverse({
    MemberExpression({ node: { object, property } }: BabelPath<MemberExpression>) {
      const name = object.type === "Identifier" ? object.name : "";
      const isExports = name === "exports" || (name === "module" && Object(property).name === "exports");
      assigns ||= isExports && program.scope.hasGlobal(name);
    },
  });
  return (
    assigns && !program.node.body.some((one) => one.type.startsWith("Export") && Object(one).exportKind !== "type")
  );
}

/**
 * jiti always compiles to CommonJS. This plugin hides the module syntax from it: names are printed as they are. A file
 * with CommonJS exports does become CommonJS.
 */
export const keepModuleSyntax: BabelPlugin = () => ({
  pre({ path }) {
    path.node.extra = { ...path.node.extra, isCommonJs: exportsAsCommonJs(path) };
    path.traverse({
      Import: (found: BabelPath) => void found.replaceWith({ type: "Identifier", name: "import" }),
      MetaProperty(found: BabelPath<{ readonly meta: { readonly name: string } }>) {
        if (found.node.meta.name === "import") found.replaceWith({ type: "Identifier", name: "import.meta" });
      },
    });
  },
  visitor: {
    Program({ node }: BabelPath<Program>) {
      if (!node.extra?.isCommonJs) node.sourceType = "script";
    },
  },
});
