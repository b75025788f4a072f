"""A booking service on PostgreSQL. Each request is one transaction, at the default level READ COMMITTED."""

import json
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2

SCHEMA = """
    CREATE TABLE workshop (seats integer NOT NULL);
    CREATE TABLE bookings (id serial PRIMARY KEY, guest integer NOT NULL UNIQUE, seated boolean NOT NULL);
"""


def reset(sql, seats):
    sql.execute("DELETE FROM bookings; DELETE FROM workshop; INSERT INTO workshop VALUES (%s)", [seats])
    return 200, None


def book(sql, guest):
    sql.execute("SELECT (SELECT count(*) FROM bookings WHERE seated) < seats FROM workshop")
    (is_free,) = sql.fetchone()
    sql.execute("INSERT INTO bookings (guest, seated) VALUES (%s, %s) ON CONFLICT DO NOTHING", [guest, is_free])
    if sql.rowcount == 0:
        return 409, None
    return (201 if is_free else 202), None


def cancel(sql, guest):
    sql.execute("DELETE FROM bookings WHERE guest = %s RETURNING seated", [guest])
    if sql.fetchone() == (True,):
        sql.execute("UPDATE bookings SET seated = true WHERE id = (SELECT min(id) FROM bookings WHERE NOT seated)")
    return 200, None


def list_guests(sql):
    sql.execute("SELECT guest, seated FROM bookings ORDER BY id")
    rows = sql.fetchall()
    return 200, {
        "seated": [guest for guest, seated in rows if seated],
        "waiting": [guest for guest, seated in rows if not seated],
    }


ROUTES = {
    ("PUT", "seats"): reset,
    ("PUT", "guests"): book,
    ("DELETE", "guests"): cancel,
    ("GET", "guests"): list_guests,
}


def create_server(dsn, port, locks):
    """Returns a server on a loopback port. Each HTTP connection gets a thread and a database connection."""

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"
        disable_nagle_algorithm = True

        def handle(self):
            self.database = psycopg2.connect(dsn)
            try:
                super().handle()
            except ConnectionError:
                pass
            finally:
                self.database.close()

        def respond(self):
            name, *numbers = self.path.split("/")[1:]
            try:
                with self.database, self.database.cursor() as sql:
                    if locks and self.command != "GET":
                        sql.execute("SELECT FROM workshop FOR UPDATE")
                    status, result = ROUTES[self.command, name](sql, *map(int, numbers))
            except Exception as error:
                status, result = 500, repr(error)
            body = json.dumps(result).encode()
            self.send_response_only(status)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        do_GET = do_PUT = do_DELETE = respond

    return ThreadingHTTPServer(("127.0.0.1", port), Handler)
