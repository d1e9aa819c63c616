#!/usr/bin/env python3
"""mirror.py FOLDER STATE: serve the files of FOLDER on the loopback, as a mirror of Debian's images does.

The address is written to STATE/address, and each request to STATE/requests as `NAME FIRST-BYTE`. Files in STATE make it misbehave
when it sends an image:

  no-ranges   it ignores a request for a part, and sends the whole image
  break       it closes the connection after half of the image
  stall       it sends half of the image, and the rest when this file is removed
  next/       after it has sent an image, the files of this folder replace those of FOLDER
"""

import http.server
import pathlib
import re
import sys
import time

FOLDER, STATE = map(pathlib.Path, sys.argv[1:3])


class Mirror(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        file = FOLDER / pathlib.PurePosixPath(self.path).name
        asked = re.fullmatch(r"bytes=(\d+)-", self.headers.get("Range", ""))
        first = int(asked[1]) if asked and not (STATE / "no-ranges").exists() else 0
        with open(STATE / "requests", "a") as requests:
            print(file.name, first, file=requests)

        if not file.is_file():
            return self.send_error(404)
        content = file.read_bytes()
        if first and first >= len(content):
            return self.send_error(416)

        self.send_response(206 if first else 200)
        if first:
            self.send_header("Content-Range", f"bytes {first}-{len(content) - 1}/{len(content)}")
        self.send_header("Content-Length", str(len(content) - first))
        self.end_headers()

        if file.suffix == ".qcow2":
            self.send_image(content[first:])
        else:
            self.wfile.write(content[first:])

    def send_image(self, content):
        half = len(content) // 2
        self.wfile.write(content[:half])
        if (STATE / "break").exists():
            return

        while (STATE / "stall").exists():
            time.sleep(0.02)
        for newer in STATE.glob("next/*"):
            newer.replace(FOLDER / newer.name)
        self.wfile.write(content[half:])

    def log_message(self, *_):
        pass


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Mirror)
(STATE / "address.new").write_text(f"http://127.0.0.1:{server.server_port}/latest")
(STATE / "address.new").replace(STATE / "address")
server.serve_forever()
