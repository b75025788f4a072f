/**
 * A customer who books a seat without a saga, for lock-step. Sagas alone always fill the first service before any
 * other, so no later transaction would ever be refused. The model allows a refusal for any reason, and does not see
 * this customer.
 */
import type { Process, Step } from "lockstep";
import type { Ledger } from "./service.ts";

const customer = "walk-in";

const withoutCustomer = ({ seats, bookings: { [customer]: _, ...bookings } }: Ledger): Ledger => ({ seats, bookings });

/** Adds the input `walkIn` to a service. It books a free seat, if there is one. */
export const withWalkIn = (service: Process): Process => ({
  ...service,
  step(ledger, input, me) {
    if (input.type !== "walkIn") return service.step(ledger, input, me);
    const { state, append } = service.step(ledger, { type: "Execute", from: customer }, me) as Step;
    return state?.bookings[customer].seat ? { state, append } : undefined;
  },
  shows: Object.fromEntries(
    Object.entries(service.shows!).map(([name, show]) => [name, (ledger: Ledger) => show!(withoutCustomer(ledger))]),
  ),
});
