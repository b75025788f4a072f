"""Serves cachetools' `TTLCache` to Lockstep, with a clock that only the call `wait` advances."""

import cachetools
import lockstep


class Driver:
    def __init__(self, me, disk):
        self.now, self.found, self.evicted = 0, None, []
        evicted = self.evicted

        class Cache(cachetools.TTLCache):
            def popitem(self):
                """The library calls this to make room."""
                key, value = super().popitem()
                evicted.append(key)
                return key, value

        self.cache = Cache(me.parameters["Capacity"], me.parameters["Life"], timer=lambda: self.now)

    def step(self, call, out):
        self.evicted.clear()
        if call["type"] == "put":
            self.cache[call["key"]] = call["value"]
        elif call["type"] == "get":
            self.found = self.cache.get(call["key"])
        elif call["type"] == "pop":
            self.found = self.cache.pop(call["key"], None)
        elif call["type"] == "wait":
            self.now += 1

    def show(self):
        # `len` and `list` would remove the expired entries, and so could hide a bug. Iteration changes nothing.
        return {"present": {key for key in self.cache}, "found": self.found, "evicted": self.evicted}


lockstep.serve(Driver)
