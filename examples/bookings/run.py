"""Runs the service at $PORT on a private PostgreSQL, whose address it writes to $FOLDER/dsn. SIGTERM removes both."""

import glob
import os
import pwd
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from contextlib import closing, contextmanager
from pathlib import Path

try:
    import psycopg2
except ImportError:
    # Debian's modules are installed only for its own Python, which may not be the first in PATH.
    python = "/usr/bin/python3"
    if sys.executable != python and os.path.exists(python):
        os.execv(python, [python, "-B", *sys.argv])
    sys.exit("found no Python with psycopg2; install it, on Debian with `apt-get install python3-psycopg2`")

from service import SCHEMA, create_server


def find_programs():
    """Returns the folder of PostgreSQL's programs, which Debian does not put in PATH."""
    debian = sorted(glob.glob("/usr/lib/postgresql/*/bin"), reverse=True)
    initdb = shutil.which("initdb", path=os.pathsep.join([*os.get_exec_path(), *debian]))
    if not initdb:
        sys.exit("PostgreSQL is not installed; install it, on Debian with `apt-get install postgresql`")
    return os.path.dirname(os.path.realpath(initdb))


@contextmanager
def private_postgres():
    """Yields the connection string of a new server, which listens only on a Unix socket in a private folder."""
    programs = find_programs()
    # TMPDIR may be too long for the path of a socket, or closed to the user nobody.
    with tempfile.TemporaryDirectory(prefix="bookings-", dir="/tmp") as folder:
        log = os.path.join(folder, "log")
        options = {"cwd": folder, "stdin": subprocess.DEVNULL, "stderr": subprocess.STDOUT}
        if os.getuid() == 0:  # PostgreSQL refuses to run as root.
            nobody = pwd.getpwnam("nobody")
            os.chown(folder, nobody.pw_uid, nobody.pw_gid)
            options.update(user=nobody.pw_uid, group=nobody.pw_gid, extra_groups=[])

        def fail():
            with open(log) as text:
                sys.exit(f"PostgreSQL does not start: {text.read()}")

        with open(log, "w") as output:
            initdb = [f"{programs}/initdb", "-D", "data", "-U", "postgres", "-A", "trust", "--no-locale", "--no-sync"]
            if subprocess.call(initdb, stdout=output, **options) != 0:
                fail()
            # -F skips fsync, which only a power failure would need.
            postgres = [f"{programs}/postgres", "-D", "data", "-h", "", "-k", folder, "-F"]
            server = subprocess.Popen(postgres, stdout=output, **options)
        try:
            dsn = f"host={folder} user=postgres"
            while not accepts_connections(dsn):
                if server.poll() is not None:
                    fail()
                time.sleep(0.02)
            yield dsn
        finally:
            server.send_signal(signal.SIGQUIT)
            server.wait()


def accepts_connections(dsn):
    try:
        psycopg2.connect(dsn).close()
        return True
    except psycopg2.OperationalError:
        return False


# Variables such as PGPORT are meant for another database.
for name in [name for name in os.environ if name.startswith("PG")]:
    del os.environ[name]
signal.signal(signal.SIGTERM, lambda *_: sys.exit())
with private_postgres() as dsn:
    with closing(psycopg2.connect(dsn)) as database, database:
        database.cursor().execute(SCHEMA)
    Path(os.environ["FOLDER"], "dsn").write_text(dsn)
    create_server(dsn, int(os.environ["PORT"]), locks="--lock" in sys.argv).serve_forever()
