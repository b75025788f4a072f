// Checks the Python service against bookings.spec. Its requests overlap.
import { server } from "lockstep";

/** `fetch` opens another connection if all are busy, so requests can overlap. */
async function send({ url }, method, path) {
  const response = await fetch(url + path, { method });
  const body = await response.json();
  if (response.status >= 500) throw new Error(`${method} ${path}: ${response.status} ${body}`);
  return { status: response.status, body };
}

export const definitionOf = (flags) => ({
  model: new URL("bookings.spec", import.meta.url),
  runs: { Guests: 6, Seats: 2 },
  system: {
    // PostgreSQL is slow to start, so the runs share it, and each empties the tables.
    ...server(`python3 -B run.py ${flags}`, {
      shared: true,
      setup: (service, { Seats }) => send(service, "PUT", `/seats/${Seats}`).then(() => service),
    }),
    actions: {
      book: async (service, { guest }) => (await send(service, "PUT", `/guests/${guest}`)).status,
      cancel: (service, { guest }) => send(service, "DELETE", `/guests/${guest}`),
    },
    shows: async (service) => (await send(service, "GET", "/guests")).body,
    answers: ["status"],
    randomCalls: 500,
    timeout: 30_000,
  },
});

export default definitionOf("");
