/** Blocking calls to a worker thread. */

export { BlockingChannel, type NumberedRequest, sendReply, type ThreadEnd } from "./blocking-channel.ts";
