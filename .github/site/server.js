/** Serves the built site on localhost. VitePress's own server would listen on every interface. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { preview } from "vite";

/** Returns a middleware that adds the missing slash to the address of a folder, and shows `404.html` for an unknown one. */
const fallbackFor = (output, base) => (request, response, next) => {
  const { pathname, search } = new URL(`http://localhost${request.url}`);
  if (existsSync(join(output, pathname, "index.html")))
    response.writeHead(302, { location: `${base}${pathname}/`.replace(/\/+/g, "/") + search }).end();
  else if (pathname.endsWith(".html") && existsSync(join(output, decodeURI(pathname)))) next();
  else response.writeHead(404, { "content-type": "text/html" }).end(readFileSync(join(output, "404.html")));
};

/** Serves the folder `output` below the path `base`. Returns the site's address. */
export async function serve(output, base, port) {
  // Vite calls the inner function after it has installed its middleware for static files.
  const configurePreviewServer = (server) => () => void server.middlewares.use(fallbackFor(output, base));
  const { resolvedUrls } = await preview({
    configFile: false,
    root: import.meta.dirname,
    base,
    appType: "mpa",
    plugins: [{ name: "fallback", configurePreviewServer }],
    build: { outDir: output },
    preview: { port, cors: false },
  });
  return resolvedUrls.local[0];
}
