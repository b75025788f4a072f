/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";

export const accepted: Requests = (is) => ({ Site: { write: { account: is.scalar, balance: is.number } } });
