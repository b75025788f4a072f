"""Lets Lockstep check Python code that keeps its state in memory.

Write a class with the methods `step(input, out)` and `show()`, and pass it to `serve`. Lockstep then creates as many
nodes as it needs, and replays their inputs to return to a state. See docs/code/compare.md#programs-in-other-languages in the Lockstep package.
"""

import collections
import dataclasses
import enum
import functools
import hashlib
import io
import json
import logging
import os
import random
import re
import sys
import threading
import traceback
import types
import weakref

__all__ = ["Effects", "Log", "Me", "fingerprint", "serve"]

Me = collections.namedtuple("Me", "name peers names nodes parameters")
Me.__doc__ = "A node's name, its peers, its name in each role, all nodes by process type, and the model's parameters."


class Effects:
    """Records what a step does, in the order of the calls. Lockstep may crash the node between any two of them.

    Values are copied at once, so the node may modify them afterwards.
    """

    def __init__(self):
        self._effects = []
        self._is_unchanged = False
        self.messages = []
        """The messages sent so far, each with its `type`, `to` and fields. A `Log` adds `from`."""

    def store(self, /, **fields):
        """Replaces these fields on disk, atomically."""
        self._effects.append({"store": _plain(fields)})

    def append(self, field, *items):
        """Adds items to a list on disk, atomically."""
        self._effects.append({"append": {field: _plain(items)}})

    def send(self, to, message_type, /, **fields):
        """Sends a message."""
        message = _plain({**fields, "type": message_type, "to": to})
        self.messages.append(message)
        self._effects.append({"send": message})

    def set_timer(self, input_type, milliseconds):
        """Starts or restarts a timer. When it expires, the node receives an input of this type."""
        self._effects.append({"later": {"type": input_type, "after": milliseconds}})

    def cancel_timer(self, input_type):
        """Stops a timer."""
        self.set_timer(input_type, None)

    def unchanged(self):
        """Asserts that the input has not changed the node's memory, so that it is left out of the node's history."""
        self._is_unchanged = True

    def applied_to(self, disk):
        """Returns the disk after the writes of this step."""
        after = dict(disk)
        for effect in self._effects:
            after.update(effect.get("store", {}))
            for field, items in effect.get("append", {}).items():
                after[field] = after.get(field, []) + items
        return _plain(after)


def _plain(value):
    """Returns a copy as JSON data. Sets become sorted lists, enum members their names, and dataclasses objects."""
    if isinstance(value, enum.Enum):
        return value.name
    if value is None or isinstance(value, (str, int, float)):
        return value
    if dataclasses.is_dataclass(value):
        return {field.name: _plain(getattr(value, field.name)) for field in dataclasses.fields(value)}
    if isinstance(value, tuple) and hasattr(value, "_asdict"):
        return _plain(value._asdict())
    if isinstance(value, dict):
        pairs = [[_plain(key), _plain(item)] for key, item in value.items()]
        return dict(pairs) if all(isinstance(key, (str, int)) for key, _ in pairs) else {"#map": pairs}
    if isinstance(value, (set, frozenset)):
        return sorted(map(_plain, value), key=json.dumps)
    if isinstance(value, (list, tuple, collections.deque)):
        return [_plain(item) for item in value]
    raise TypeError(f"a value of type {type(value).__name__} cannot be written as JSON")


# ------------------------------------------------------------------------------------------------------------- serving

_IDENTITIES = {"fingerprint": "id", "show": "shows", "history": "history"}


def serve(boot, identity="fingerprint", ignore=()):
    """Answers requests until standard input is closed. From now on, standard output goes to standard error.

    `boot(me, disk)` creates a node from its disk, which is empty on the first start. It is usually the node's class.

    `identity` says when two states of a node count as one: if they have the same "fingerprint" (or the node's method
    `state_id()` returns the same text), if they "show" the same, or only if they have the same "history". `ignore` lists
    attributes to leave out of the fingerprint.
    """
    if identity not in _IDENTITIES:
        raise ValueError(f"identity is {identity!r}; expected one of {', '.join(map(repr, _IDENTITIES))}")
    answers = os.fdopen(os.dup(1), "w", encoding="utf-8")
    # Text that was printed earlier and is still buffered goes to standard error too.
    os.dup2(2, 1)
    sys.stdout.flush()
    sys.stdout = sys.stderr
    nodes = {}

    def answer(request):
        op, handle, out = request.get("op"), request.get("handle"), Effects()
        if op is None:
            return {"protocol": "lockstep-stateful/1", "identity": _IDENTITIES[identity]}
        if op == "drop":
            nodes.pop(handle, None)
            return {}
        if op == "boot":
            nodes[handle] = boot(Me(*(request["me"][field] for field in Me._fields)), request["disk"])
        elif op == "step" and handle in nodes:
            _step(nodes[handle], request["input"], out)
        else:
            return {"error": f"cannot {op} node {handle}"}
        node, result = nodes[handle], {}
        if "shows" in request["want"]:
            result.update(shows=_plain(node.show()), effects=out._effects, unchanged=out._is_unchanged)
        if "id" in request["want"]:
            result["id"] = str(node.state_id()) if hasattr(node, "state_id") else fingerprint(node, ignore)
        return result

    for line in sys.stdin.buffer:
        request = json.loads(line)
        try:
            text = json.dumps(answer(request), allow_nan=False, separators=(",", ":"))
        except (Exception, SystemExit) as error:
            nodes.pop(request.get("handle"), None)
            if isinstance(error, _Unhashable):
                text = json.dumps({"error": str(error), "undecided": True})
            else:
                text = json.dumps({"error": f"{type(error).__name__}: {error}", "stack": _stack_of(error)})
        answers.write(text + "\n")
        answers.flush()


def _step(node, given, out):
    result = node.step(given, out)
    # The body of such a function has not run.
    if isinstance(result, (types.CoroutineType, types.GeneratorType)):
        result.close()
        raise TypeError("`step` must handle its input before it returns; call asyncio.run inside it")


def _stack_of(error):
    frames = [frame for frame in traceback.extract_tb(error.__traceback__) if frame.filename != __file__]
    return "\n".join(f"{frame.name} ({frame.filename}:{frame.lineno})" for frame in reversed(frames[-30:]))


# -------------------------------------------------------------------------------------------------------- fingerprints

_SCALARS = (type(None), bool, int, float, complex, str, bytes, range)
_LOCK, _RLOCK = type(threading.Lock()), type(threading.RLock())
_HEAP_TYPE, _IMMUTABLE_TYPE = 1 << 9, 1 << 8


def fingerprint(value, ignore=()):
    """Hashes a value and everything that it refers to, including private attributes and the variables of closures.

    `ignore` lists attributes to leave out, as "name" or "Class.name". Raises TypeError for an object whose state cannot
    be read, such as a running generator or an open file.
    """
    text = _Serializer(frozenset(ignore), {}).text(value, None)
    return hashlib.sha256(text.encode("utf-8", "backslashreplace")).hexdigest()[:32]


class _Serializer:
    def __init__(self, ignored, visited):
        self.ignored = ignored
        # By address: the number of the object, and the object, which must stay alive so that the address is not reused.
        self.visited = visited

    def text(self, root, root_path):
        """A path is None for the node, or else the path of the owner, the owner, and a position or an attribute's name."""
        words, pending = [], [(root, root_path)]
        while pending:
            value, path = pending.pop()
            word = self.word_for(value)
            if word is None:
                items, attributes = list(self.items_of(value, path)), sorted(self.attributes_of(value))
                word = f"{_name_of(type(value))}({len(items)},{[name for name, _ in attributes]})"
                pending.extend((part, (path, value, step)) for step, part in reversed([*enumerate(items), *attributes]))
            words.append(word)
        return ",".join(words)

    def word_for(self, value):
        """Returns None if the parts of the value must be visited."""
        kind = type(value)
        if kind in _SCALARS:
            return repr(value)
        if isinstance(value, enum.Enum):
            return f"{_name_of(kind)}({value.name or value.value})"
        if isinstance(value, logging.Logger) or value is sys.__stdout__ or value is sys.__stderr__:
            return kind.__name__
        if isinstance(value, types.ModuleType):
            return f"module {value.__name__}"
        if isinstance(value, type):
            return _name_of(value)
        # Whether two immutable values are the same object does not matter.
        if isinstance(value, (types.MethodType, types.CodeType)):
            return None
        if isinstance(value, (tuple, frozenset)) and not getattr(value, "__dict__", None):
            return None
        if id(value) in self.visited:
            return f"#{self.visited[id(value)][0]}"
        self.visited[id(value)] = (len(self.visited), value)
        return None

    def items_of(self, value, path):
        if isinstance(value, dict):
            factory = [value.default_factory] if isinstance(value, collections.defaultdict) else []
            base = collections.OrderedDict if isinstance(value, collections.OrderedDict) else dict
            return [part for pair in base.items(value) for part in pair] + factory
        if isinstance(value, collections.deque):
            return [*collections.deque.__iter__(value), value.maxlen]
        if isinstance(value, (list, tuple)):
            return (list if isinstance(value, list) else tuple).__iter__(value)
        if isinstance(value, (set, frozenset)):
            return self.sorted_members(value, path)
        if isinstance(value, bytearray):
            return [bytes(value)]
        if isinstance(value, _LOCK):
            return [value.locked()]
        if isinstance(value, _RLOCK):
            return [value._is_owned(), re.search(r"count=(\d+)", repr(value))[1]]
        if isinstance(value, (io.BytesIO, io.StringIO)):
            # The last part of the state holds the attributes.
            return [] if value.closed else value.__getstate__()[:-1]
        if isinstance(value, types.FunctionType):
            cells = value.__closure__ or ()
            return [value.__module__, value.__qualname__, value.__code__, value.__defaults__, value.__kwdefaults__, *cells]
        if isinstance(value, types.CodeType):
            return [value.co_firstlineno, value.co_code, value.co_consts, value.co_names, value.co_varnames]
        if isinstance(value, types.CellType):
            return _contents_of(value)
        if isinstance(value, types.MethodType):
            return [value.__func__, value.__self__]
        if isinstance(value, types.BuiltinFunctionType):
            return [value.__qualname__, value.__self__]
        if isinstance(value, functools.partial):
            return [value.func, value.args, value.keywords]
        if isinstance(value, re.Pattern):
            return [value.pattern, value.flags]
        if isinstance(value, weakref.ref):
            return [value()]
        if isinstance(value, random.Random):
            return [repr(value.getstate())]
        # An instance of a Python class has only attributes. A built-in type reveals its state to `pickle`.
        if all(_is_python_class(base) for base in type(value).__mro__[:-1]):
            return []
        try:
            reduced = value.__reduce_ex__(2)
        except (TypeError, ValueError):
            raise _refusal(value, path) from None
        if isinstance(reduced, str):
            return [reduced]
        _, arguments, state, *items = (*reduced, None)[:5]
        # Attributes are hashed separately, without the ignored ones.
        is_attributes = isinstance(state, dict) and state.keys() == getattr(value, "__dict__", {}).keys()
        return [arguments, None if is_attributes else state, *(list(some or ()) for some in items)]

    def sorted_members(self, members, path):
        def text_of(member):
            return _Serializer(self.ignored, dict(self.visited)).text(member, (path, members, 0))

        try:
            return sorted(members, key=text_of) if len(members) > 1 else members
        except RecursionError:
            raise _refusal(members, path) from None

    def attributes_of(self, value):
        classes = type(value).__mro__
        found = dict(getattr(value, "__dict__", {}))
        for base in classes:
            for name, member in vars(base).items() if "__slots__" in vars(base) else ():
                if isinstance(member, types.MemberDescriptorType) and hasattr(value, name):
                    found[name] = getattr(value, name)
        prefixes = ["", *(f"{base.__name__}." for base in classes)] if self.ignored else []
        return [pair for pair in found.items() if not any(prefix + pair[0] in self.ignored for prefix in prefixes)]


def _name_of(kind):
    return f"{kind.__module__}.{kind.__qualname__}"


def _is_python_class(kind):
    """Whether a class adds only attributes to the state of its bases."""
    if kind.__flags__ & (_HEAP_TYPE | _IMMUTABLE_TYPE) != _HEAP_TYPE:
        return kind.__basicsize__ == object.__basicsize__
    return kind.__bases__ != (object,) or "__dict__" in vars(kind) or "__slots__" in vars(kind)


def _contents_of(cell):
    try:
        return [cell.cell_contents]
    except ValueError:  # The variable has not been assigned yet.
        return []


class _Unhashable(TypeError):
    """A limit of the fingerprint, and not a fault of the node."""


def _refusal(value, path):
    steps, attribute = [], None
    while path:
        path, owner, step = path
        if isinstance(step, str):
            steps.append(f".{step}")
            attribute = attribute or f"{type(owner).__name__}.{step}"
        elif isinstance(owner, dict) and step < 2 * len(owner):
            steps.append(f"[{list(owner)[step // 2]!r}]")
        elif isinstance(owner, (list, tuple, collections.deque)):
            steps.append(f"[{step}]")
    advice = f'list "{attribute}" in `ignore`, or ' if attribute else ""
    return _Unhashable(
        f"cannot fingerprint the {type(value).__name__} at node{''.join(reversed(steps))}; "
        f"{advice}give the node a `state_id` method"
    )


# ---------------------------------------------------------------------------------------------------------------- logs


class Log:
    """Runs the steps of nodes that live in one process, one at a time, and writes a log for `check conform`.

    `constants` holds the model's parameters, except those that only bound the search. `nodes` names the model's
    processes. For the variables in `sequences`, only the changed end is written. Start every node before the first other
    step, and call `close` or use `with` to end the log.
    """

    def __init__(self, file, model, nodes, constants=None, sequences=()):
        self._file = file
        self._header = {"trace": "lockstep/1", "model": model, "constants": constants or {}, "nodes": list(nodes)}
        self._sequences = sequences
        self._nodes, self._shown, self._events = {}, {}, {}
        # The header names the variables of every node, so lines wait here until all nodes have started.
        self._waiting = []
        self._lock = threading.Lock()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def start(self, name, node):
        """Adds a node that has just booted, gives it the input "start", and returns the effects.

        If the name has been started before, logs a crash and a restart instead, and the input is "restart".
        """
        with self._lock:
            is_restart = name in self._nodes
            self._nodes[name] = node
            if not is_restart:
                self._shown[name], self._events[name] = _plain(node.show()), 0
                return self._step(name, {"type": "start", "from": name}, None)
            self._write_header()
            where = {"node": name, "i": self._events[name]}
            self._write({"fault": "crash", **where})
            out, sent = self._run(name, {"type": "restart", "from": name})
            self._shown[name] = _plain(node.show())
            self._write({"fault": "restart", **where, "set": self._shown[name], "msg": {"sent": sent}})
            return out

    def step(self, name, given):
        """Gives a node an input that is not a message, such as `{"type": "timeout"}`, and returns the effects."""
        with self._lock:
            self._write_header()
            return self._step(name, {"from": name, **_plain(given)}, None)

    def deliver(self, message):
        """Delivers one of the `messages` of an earlier step, and returns the effects."""
        with self._lock:
            self._write_header()
            return self._step(message["to"], _without(_plain(message), "to"), _logged(message))

    def lost(self, message):
        """Logs that a message will never be delivered."""
        with self._lock:
            self._write({"fault": "loss", "msg": _logged(message)})

    def close(self):
        """Ends the log. It does not close the file."""
        with self._lock:
            self._write_header()
            self._write({"end": self._events})
            self._file.flush()

    def _run(self, name, given):
        out = Effects()
        _step(self._nodes[name], _plain(given), out)
        out.messages = [{**message, "from": name} for message in out.messages]
        return out, [_logged(message) for message in out.messages if message["to"] in self._header["nodes"]]

    def _step(self, name, given, received):
        out, sent = self._run(name, given)
        before, shown = self._shown[name], _plain(self._nodes[name].show())
        self._shown[name] = shown
        changes = {
            variable: _sequence_delta(before[variable], value) if variable in self._sequences else value
            for variable, value in shown.items()
            if before.get(variable) != value
        }
        if changes or sent or received:
            self._events[name] += 1
            event = {"node": name, "i": self._events[name], "set": changes, "msg": {"sent": sent}}
            if received:
                event["msg"]["received"] = received
            else:
                event.update(input=given["type"], args=_without(given, "type", "from"))
            self._write(event)
        return out

    def _write_header(self):
        if self._waiting is None:
            return
        waiting, self._waiting = self._waiting, None
        variables = {name: sorted(shown) for name, shown in self._shown.items()}
        logged = {"args": False, "msg": True, "pre": False, "steps": True, "faults": ["crash", "restart"]}
        for line in [{**self._header, "order": ["lines"], "logged": {"variables": variables, **logged}}, *waiting]:
            self._write(line)

    def _write(self, line):
        if self._waiting is None:
            self._file.write(json.dumps(line, separators=(",", ":")) + "\n")
        else:
            self._waiting.append(line)


def _without(fields, *names):
    return {name: value for name, value in fields.items() if name not in names}


def _logged(message):
    fields = _without(message, "type", "from", "to")
    return {"message": message["type"], "from": message["from"], "to": message["to"], "fields": fields}


def _sequence_delta(before, after):
    kept = next((at for at, (old, new) in enumerate(zip(before, after)) if old != new), min(len(before), len(after)))
    return {"#keep": kept, "#append": after[kept:]}
