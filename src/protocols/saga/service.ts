/**
 * A service with numbered seats, like the flights in §1. Its transaction books a seat, and the compensation cancels
 * that booking. The compensation does not restore an earlier state, because other sagas may have booked in the
 * meantime. A single record both applies a request and deduplicates it, so a crash cannot separate the two.
 */
import type { Process } from "lockstep";
import type { Service } from "./model.ts";

interface Booking {
  readonly saga: string;
  readonly outcome: "Done" | "Refused" | "Compensated";
  /** The seat number, which is not compared with the model. */
  readonly seat?: number;
}

export interface Ledger {
  readonly seats: readonly number[];
  /** The latest record for each saga. */
  readonly bookings: { readonly [saga: string]: Booking | null };
}

interface Own {
  readonly state: Ledger;
  readonly disk: { readonly journal: readonly Booking[] };
  readonly inputs: { readonly type: "seat"; readonly saga: string };
  readonly sends: { readonly type: "seat"; readonly to: string; readonly saga: string; readonly seat: number | null };
}

export const service: Process<Service, Own> = {
  recover: ({ journal = [] }, { nodes, parameters }) =>
    journal.reduce(enter, {
      seats: Array.from({ length: parameters.Places }, (_, at) => at + 1),
      bookings: Object.fromEntries(nodes.Coordinator.map((saga) => [saga, null])),
    }),

  shows: {
    free: (ledger) => vacant(ledger).length,
    outcome: ({ bookings }) =>
      Object.fromEntries(Object.entries(bookings).map(([saga, booking]) => [saga, booking?.outcome ?? "Unknown"])),
  },

  step(ledger, input) {
    const { from: saga } = input;
    const known = ledger.bookings[saga];
    const record = (booking: Booking) => ({ state: enter(ledger, booking), append: { journal: [booking] } });
    switch (input.type) {
      // Ti. A refusal is recorded too, because it must be final: the coordinator will not compensate it.
      case "Execute": {
        const [seat] = vacant(ledger);
        const booking: Booking = known ?? (seat ? { saga, outcome: "Done", seat } : { saga, outcome: "Refused" });
        const send = { type: booking.outcome === "Done" ? "Executed" : "Refuse", to: input.from } as const;
        return booking === known ? { send } : { ...record(booking), send };
      }

      // Ci. It may arrive before Ti, in which case the record prevents Ti from taking effect.
      case "Compensate": {
        const send = { type: "Undone", to: input.from } as const;
        return known?.outcome === "Compensated" ? { send } : { ...record({ saga, outcome: "Compensated" }), send };
      }

      case "seat":
        return {
          send: { type: "seat", to: input.from, saga: input.saga, seat: ledger.bookings[input.saga]?.seat ?? null },
        };
    }
  },
};

const enter = (ledger: Ledger, booking: Booking): Ledger => ({
  ...ledger,
  bookings: { ...ledger.bookings, [booking.saga]: booking },
});

const vacant = ({ seats, bookings }: Ledger): readonly number[] =>
  seats.filter((seat) => Object.values(bookings).every((booking) => booking?.seat !== seat));
