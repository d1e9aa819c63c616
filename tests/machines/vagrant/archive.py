#!/usr/bin/env python3
"""archive.py FOLDER STATE: serve FOLDER on the loopback, as an archive of packages. It also answers what is meant for a proxy.

The port is written to STATE/port, and the login that a client shows to a proxy to STATE/login.
"""

import base64
import functools
import http.server
import pathlib
import sys
import urllib.parse

FOLDER, STATE = map(pathlib.Path, sys.argv[1:3])


class Archive(http.server.SimpleHTTPRequestHandler):
    def do_GET(self):
        if login := self.headers.get("Proxy-Authorization"):
            (STATE / "login").write_bytes(base64.b64decode(login.split()[1]))

        self.path = urllib.parse.urlsplit(self.path).path
        super().do_GET()

    def log_message(self, *_):
        pass


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(Archive, directory=str(FOLDER)))
(STATE / "port.new").write_text(str(server.server_port))
(STATE / "port.new").replace(STATE / "port")
server.serve_forever()
