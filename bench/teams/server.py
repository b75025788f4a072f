"""`server.py [ACTION]` serves teams.spec at $PORT, from SQLite in $FOLDER. ACTION runs without its transaction."""
import json, os, sqlite3, sys, threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

local = threading.local()


def sql(text, *values):
    return local.db.execute(text, values)


def column(text, *values):
    return [row[0] for row in sql(text, *values)]


def members(team):
    return column("select user from members where team = ?", team)


def credits(team):
    return column("select credits from teams where id = ?", team)[0]


def reset(teams, seats):
    sql("drop table if exists teams")
    sql("drop table if exists members")
    sql("create table teams (id integer primary key, seats, credits, closed)")
    sql("create table members (team, user, primary key (team, user))")
    for team in range(1, teams + 1):
        sql("insert into teams values (?, ?, 0, 0)", team, seats)
        sql("insert into members values (?, 1)", team)


def join(team, user):
    if not column("select 1 from teams where id = ? and seats > (select count(*) from members where team = id)", team):
        return False
    return sql("insert or ignore into members values (?, ?)", team, user).rowcount == 1


def leave(team, user):
    return len(members(team)) > 1 and sql("delete from members where team = ? and user = ?", team, user).rowcount == 1


def earn(team):
    sql("update teams set credits = ? where id = ? and not closed", credits(team) + 1, team)


def spend(team):
    return sql("update teams set credits = credits - 1 where id = ? and credits > 0", team).rowcount == 1


def close(team):
    if credits(team) == 0:
        sql("update teams set closed = 1 where id = ?", team)


def reopen(team):
    sql("update teams set closed = 0 where id = ?", team)


def show():
    teams = column("select id from teams")
    return {
        "members": [[team, members(team)] for team in teams],
        "credits": [[team, credits(team)] for team in teams],
        "closed": column("select id from teams where closed"),
    }


class Handler(BaseHTTPRequestHandler):
    protocol_version, disable_nagle_algorithm, wbufsize = "HTTP/1.1", True, -1

    def setup(self):
        super().setup()
        local.db = sqlite3.connect(os.path.join(os.environ["FOLDER"], "teams.db"), isolation_level=None)
        sql("pragma journal_mode = wal")
        sql("pragma synchronous = normal")

    def do_POST(self):
        name, *arguments = self.path.split("/")[1:]
        with local.db:
            if name not in sys.argv[1:]:
                sql("begin immediate")
            body = json.dumps(globals()[name](*map(int, arguments))).encode()
        self.send_response_only(200)
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body)


ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
