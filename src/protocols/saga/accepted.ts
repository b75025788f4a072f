/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is) => ({ Service: { seat: { saga: is.text }, walkIn: {} } });
