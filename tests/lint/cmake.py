"""cmake ROOT: each library declares the layer of its folder, and lists its sources by name."""
import os
import re
import sys

import lint

LIBRARY = re.compile(r"^\s*rehome_library\(\s*(\S+)(?:\s+LAYER\s+(\d+))?")


def main(root):
    layers = lint.Layers()
    findings = lint.Findings()
    for path in lint.files(root, "CMakeLists.txt", ".cmake"):
        findings.seen += 1
        with open(os.path.join(root, path), encoding="utf-8") as source:
            for number, line in enumerate(source, 1):
                code = line.split("#")[0]
                if re.search(r"\bGLOB(_RECURSE)?\b", code):
                    findings.add(path, number, "name the sources, no GLOB")
                library = LIBRARY.match(code)
                folder = library and layers.folder(path)
                if library and folder is None:
                    findings.add(path, number, f"{library[1]} is in no layer (tests/lint/layers.txt)")
                elif library and library[2] != str(layers.layer(folder)):
                    findings.add(path, number, f"{library[1]} is in layer {layers.layer(folder)}")
    findings.end("files")


main(sys.argv[1])
