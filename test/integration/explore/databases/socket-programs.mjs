/** Programs that run both in a search and in real Node. `port` is that of a server that answers `request`. */
import { AsyncLocalStorage } from "node:async_hooks";
import { once } from "node:events";
import http from "node:http";
import net from "node:net";
import tls from "node:tls";

const host = "127.0.0.1";
const request = "*2\r\n$3\r\nGET\r\n$8\r\ngreeting\r\n";
/** Needs no certificate. */
export const anonymousTls = { ciphers: "aNULL:@SECLEVEL=0", maxVersion: "TLSv1.2", rejectUnauthorized: false };

const storage = new AsyncLocalStorage();
const within = (name, run) => storage.run(name, run);

/** Makes a program return the context in which each of its callbacks first ran. */
const recording = (program) => async (ports) => {
  const seen = {};
  const note = (name) => () => {
    seen[name] ??= storage.getStore() ?? "none";
  };
  const watch = (name, emitter, events) => {
    for (const event of events.split(" ")) emitter.on(event, note(`${name} ${event}`));
    return emitter;
  };
  await program({ ...ports, note, watch });
  return seen;
};

const closing = (emitter) => new Promise((resolve) => emitter.once("close", resolve));

const conversation = (open, close) =>
  recording(async ({ note, watch, ...ports }) => {
    const socket = await within("open", () => open(ports, note));
    watch("socket", socket, "secureConnect data timeout end error close");
    within("setTimeout", () => socket.setTimeout(1));
    within("first", () => socket.write(request, note("first write")));
    await Promise.all([once(socket, "data"), once(socket, "timeout")]);
    within("second", () => socket.once("data", note("second data")).write(request, note("second write")));
    await once(socket, "data");
    within("close", () => close(socket, note));
    await closing(socket);
  });

const plain = ({ port }, note) => net.connect(port, host, note("connect"));
const secure = ({ tlsPort }) => tls.connect({ port: tlsPort, host, ...anonymousTls });
const end = (socket, note) => socket.end(note("finish"));

async function upgraded({ tlsPort }) {
  const socket = net.connect(tlsPort, host);
  await once(socket, "connect");
  const result = within("upgrade", () => tls.connect({ socket, ...anonymousTls }));
  await once(result, "secureConnect");
  return result;
}

const exchange = (body, respond, onResponse) =>
  recording(async ({ note, watch }) => {
    const server = watch("server", http.createServer(), "listening connection request close");
    const served = new Promise((resolve) =>
      server.on("request", (incoming, response) => {
        resolve(closing(incoming.socket));
        watch("server socket", incoming.socket, "close");
        watch("response", response, "finish close");
        within("handler", () => watch("incoming", incoming, "data end"));
        incoming.on("end", () => within("respond", () => respond(response, note("response write"))));
      }),
    );
    await within("listen", () => once(server.listen(0, host), "listening"));
    const options = { host, port: server.address().port, method: body ? "POST" : "GET", agent: false };
    const outgoing = within("request", () => http.request(options));
    watch("outgoing", outgoing, "socket finish response error close");
    outgoing.on("response", (reply) => {
      within("reader", () => watch("reply", reply, "data end error"));
      within("abort", () => onResponse?.(outgoing, reply));
    });
    within("send", () => outgoing.end(body));
    await Promise.all([closing(outgoing), served]);
    await within("close", () => closing(server.close()));
  });

export const contexts = {
  "a socket that ends": conversation(plain, end),
  "a socket that is destroyed": conversation(plain, (socket) => socket.destroy(new Error("stop"))),
  "a TLS socket": conversation(secure, end),
  "a socket that is upgraded to TLS": conversation(upgraded, end),
  "a GET": exchange(undefined, (response, done) => response.end("ok", done)),
  "a POST": exchange("body", (response, done) => response.end("ok", done)),
  "a handler that calls enterWith": recording(async ({ watch }) => {
    const server = http.createServer((incoming, response) => {
      storage.enterWith("handler");
      watch("incoming", incoming, "data end").on("end", () => response.end());
    });
    const { port } = (await listening(server)).address();
    await closing(http.request({ host, port, method: "POST", agent: false }).end("body"));
    await closing(server.close());
  }),
  "a request that the server drops": exchange(undefined, (response) => response.destroy()),
  "a response that the client drops": exchange(
    undefined,
    (response, done) => response.write("part", done),
    (outgoing, reply) => reply.once("data", () => within("abort", () => outgoing.destroy())),
  ),
};

const after = async (event, emitter) => once(emitter, event).then(() => emitter);
const listening = (server = http.createServer()) => after("listening", server.listen(0, host));
const connected = ({ port }, socket = new net.Socket()) => after("connect", socket.connect(port, host).resume());

/** Each leaves a handle in some state. */
export const handles = {
  "a server": () => listening(),
  "an unref'ed server": async () => (await listening()).unref(),
  "a server that is unref'ed before it listens": () => listening(http.createServer().unref()),
  "a server that is ref'ed again": async () => (await listening()).unref().ref(),
  "a closed server": async () => closing((await listening()).close()),
  "a socket": connected,
  "a TLS socket": (ports) => after("secureConnect", secure(ports)),
  "an unref'ed socket": async (ports) => (await connected(ports)).unref(),
  "a socket that is unref'ed before it connects": (ports) => connected(ports, new net.Socket().unref()),
  "a socket that is ref'ed again": async (ports) => (await connected(ports)).unref().ref(),
  "an ended socket": async (ports) => closing((await connected(ports)).end()),
  "a destroyed socket that is ref'ed": async (ports) => closing((await connected(ports)).destroy().ref()),
  "an unanswered request": async () => {
    const server = (await listening()).unref();
    http.get({ host, port: server.address().port });
    await once(server, "request");
  },
};
