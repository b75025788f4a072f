// Its records are not JSON.
import notes from "./notes.mjs";

const invert = (bytes) => Uint8Array.from(bytes, (byte) => byte ^ 255);
const encoding = {
  encode: (value) => invert(new TextEncoder().encode(JSON.stringify(value))),
  decode: (bytes) => JSON.parse(new TextDecoder().decode(invert(bytes))),
};
export default { ...notes, encoding };
