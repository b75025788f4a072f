// Checks the Python service against bookings.spec. Its requests overlap.
import { Service } from "./service.mjs";

export const definitionOf = (service) => ({
  model: new URL("bookings.spec", import.meta.url),
  runs: { Guests: 6, Seats: 2 },
  system: {
    // PostgreSQL is slow to start, so the runs share it, and each empties the tables.
    async start({ Seats }) {
      await service.start();
      await service.send("PUT", `/seats/${Seats}`);
      return service;
    },
    actions: {
      book: async (service, { guest }) => (await service.send("PUT", `/guests/${guest}`)).status,
      cancel: (service, { guest }) => service.send("DELETE", `/guests/${guest}`),
    },
    shows: async (service) => (await service.send("GET", "/guests")).body,
    answers: ["status"],
    randomCalls: 500,
    timeout: 30_000,
  },
});

export default definitionOf(new Service());
