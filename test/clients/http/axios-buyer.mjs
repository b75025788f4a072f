/** Buys one item with the default adapter of axios, and returns the status or the error code. */
import axios from "axios";

export async function buy(url, options) {
  try {
    return (await axios.post(url, { count: 1 }, options)).status;
  } catch (error) {
    return error.response?.status ?? error.code;
  }
}
