// A stand-in for one Redis server, with what redlock needs: its three Lua scripts, on keys that expire.
export class Redis {
  keys = {};

  acquire(key, value, ms) {
    if (this.holder(key) !== undefined) return 0;
    this.keys[key] = { value, expires: Date.now() + ms };
    return 1;
  }

  extend(key, value, ms) {
    if (this.holder(key) !== value) return 0;
    this.keys[key] = { value, expires: Date.now() + ms };
    return 1;
  }

  release(key, value) {
    if (this.holder(key) !== value) return 0;
    delete this.keys[key];
    return 1;
  }

  holder(key) {
    const entry = this.keys[key];
    return entry && Date.now() < entry.expires ? entry.value : undefined;
  }
}
