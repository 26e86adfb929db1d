#!/usr/bin/env python3
"""Checks on Linux what can be known about a build on a Mac. It links nothing, and runs nothing.

usage: typecheck.py HEADERS [MODULE...]    after make build-tests; HEADERS is a directory with Apple's C headers

- Modules that use the C library are type-checked with Apple's declarations in the place of glibc's.
- Modules that use a part of Foundation are type-checked with the whole, which has more names. A Mac has only the whole.
- The C files are checked with Apple's headers.
- No source names a module that a Mac lacks, or a type that needs macOS 26 without asking for the version.
"""

import json
import os
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

HEADERS = """stdio stdlib string unistd fcntl errno signal spawn poll time pthread pthread/qos dirent termios limits locale
    langinfo pwd math netdb ifaddrs net/if arpa/inet netinet/in sys/stat sys/file sys/resource sys/wait sys/socket
    sys/ioctl sys/mman sys/statvfs sys/utsname mach-o/dyld""".split()
ROOT = Path(__file__).resolve().parents[3]


def tool(*words, **options):
    return subprocess.run([str(word) for word in words], capture_output=True, text=True, **options)


def errors(result):
    found = sorted(set(re.findall(r"(?m)^[/<].*error: .*", result.stderr)))
    return found or ([result.stderr[-2000:] or f"status {result.returncode}"] if result.returncode else [])


def require(result):
    if result.returncode:
        sys.exit("FAILED: " + "\n".join(errors(result)))
    return result.stdout


def clang(headers):
    return ["clang", "-target", "arm64-apple-macos15", "-nostdlibinc", "-isystem", headers]


def declarations(headers, place):
    """Returns the declarations of Apple's headers, as Swift imports them."""
    includes = "".join(f"#include <{name}.h>\n" for name in HEADERS)
    (place / "all.h").write_text(require(tool(*clang(headers), "-E", "-dD", "-P", "-", input=includes)))
    (place / "module.modulemap").write_text('module AppleHeaders [system] { header "all.h" export * }')
    target = json.loads(require(tool("swiftc", "-print-target-info")))["target"]["triple"]
    text = require(tool(
        "swift-synthesize-interface", "-module-name", "AppleHeaders", "-I", place, "-target", target, "-Xcc", "-fblocks"))
    return re.sub(r"(?m)^import .*", "", text).replace("AppleHeaders.", "")


def with_bodies(text):
    # Swift can import these, but not declare them.
    text = re.sub(r"@convention\(\w+\) |, RawRepresentable\b|OptionSet, ", "", text).replace("__builtin_va_list", "CVaListPointer")
    text = re.sub(r"(?m)^ *public (var timezone:|.*: _\b).*", "", text)
    # Swift on a Mac gives the bits of a file's mode their type.
    text = re.sub(r"(var S_I\w+): Int32", r"\1: mode_t", text)
    text = re.sub(r"(?m)^( *public .*(?:func |init\().*)$", r"\1 { fatalError() }", text)
    text = text.replace("{ get }", "{ fatalError() }").replace("{ get set }", "{ get { fatalError() } set {} }")
    return re.sub(r"(?m)^public (?:var|let) ([^{\n]*)$", r"public var \1 { get { fatalError() } set {} }", text)


def make_darwin(headers, place):
    """Writes the module Darwin, and returns the import of each name in it. It is in Swift, because Apple's C types would clash with those of glibc, which the other
    modules bring along. The types have a module of their own, because C lets a function have the name of a type."""
    (place / "c").mkdir()
    text = with_bodies(declarations(headers, place / "c"))
    function = r"(?m)^(?:@.*\n)*public func .*\n"
    sources = {
        "DarwinTypes": re.sub(function, "", text),
        "Darwin": "@_exported import DarwinTypes\n" + "".join(re.findall(function, text))
                  + Path(__file__).with_name("Overlay.swift").read_text(),
        "MachO": ""}
    for name, source in sources.items():
        (place / f"{name}.swift").write_text(source)
        require(tool(
            "swiftc", "-emit-module", "-parse-as-library", "-module-name", name, "-I", place, "-suppress-warnings",
            "-o", place / f"{name}.swiftmodule", place / f"{name}.swift"))
    imports = {}
    for module, source in sources.items():
        for kind, name in re.findall(r"(?m)^public (func|var|struct|typealias) (\w+)", source):
            # A name of both a type and a function can't be imported by itself.
            line = f"import {kind} {module}.{name}"
            imports[name] = line if imports.get(name, line) == line else None
    return imports


def modules():
    """Returns the files of each module of this package, and the compiler's options for it in the last build."""
    found = {}
    for line in re.findall(r'(?m)^ *args: (\["[^"]*swiftc".*)', (ROOT / ".build/release.yaml").read_text()):
        words = json.loads(line)
        # Only what was built has a list of files.
        if "-c" not in words or not (listed := Path(words[words.index("-c") + 1][1:])).exists():
            continue
        files = [Path(name.strip("'\"")) for name in listed.read_text().splitlines()]
        if files[0].is_relative_to(ROOT) and not files[0].is_relative_to(ROOT / ".build"):
            kept = {"-Xcc", "-I", "-module-name", "-package-name", "-swift-version", "-enable-upcoming-feature",
                    "-module-cache-path"}
            options = [word for pair in zip(words, words[1:]) if pair[0] in kept for word in pair]
            host = Path(words[0]).resolve().parents[1] / "lib/swift/host"
            options += ["-plugin-path", host / "plugins", "-plugin-path", host / "plugins/testing"]
            options += ["-in-process-plugin-server-path", host / "libSwiftInProcPluginServer.so"]
            found[words[words.index("-module-name") + 1]] = files, options
    return found


def with_darwin(text, darwin):
    """Returns a source with Darwin in the place of the C library that Platform passes on."""
    # Linux's Foundation passes glibc on, so such a file can't be checked.
    if re.search(r"(?m)^import Foundation$", text):
        return text
    own = "".join(path.read_text() for path in (ROOT / "Sources/System/Platform").glob("*.swift"))
    types = sorted(set(re.findall(r"(?m)^package (?:final )?(struct|enum|class) (\w+)", own))) + [("enum", "System")]
    # A name that is imported by itself hides glibc's, which SwiftNIO passes on.
    named = sorted(darwin[word] for word in set(re.findall(r"\w+", text)) if darwin.get(word))
    text = re.sub(r"(?<![.\w])open\((?=.*\bO_)", "Darwin.open(", text)
    imports = "; ".join(["import Darwin"] + named + [f"import {kind} Platform.{name}" for kind, name in types])
    text = re.sub(r"\bPlatform\.(?=[a-z])", "Darwin.", text).replace("os(Linux)", "os(macOS)")
    return re.sub(r"(?m)^import Platform$", imports, text)


def with_foundation(text):
    return re.sub(r"(?m)^import Essentials$", "import Essentials; import Foundation", text)


def check(files, options, rewrite, place, is_whole=False):
    """Type-checks the files that `rewrite` changes. Returns the errors; None if it changes none."""
    folder = Path(tempfile.mkdtemp(dir=place))
    words = []
    for file in files:
        text = file.read_text()
        changed = rewrite(text)
        (folder / file.name).write_text(changed)
        words += ["-primary-file"] if changed != text or is_whole else []
        words.append(folder / file.name)
    if "-primary-file" not in words:
        return None
    words += [] if any(file.name == "main.swift" for file in files) else ["-parse-as-library"]
    found = errors(tool("swiftc", "-frontend", "-typecheck", *options, *words))
    # SwiftNIO was built with glibc's types. On a Mac it takes Apple's.
    same_type = r"type 'DarwinTypes\.(\w+)' to expected argument type 'SwiftGlibc\.\1'"
    return [line.replace(f"{folder}/", "") for line in found if not re.search(same_type, line)]


def unavailable(files):
    """Returns the lines that a Mac with macOS 15 can't compile, as far as names show it."""
    found = []
    for file in files:
        lines = file.read_text().splitlines()
        for number, line in enumerate(lines):
            is_guarded = any("#available(macOS 26" in before for before in lines[max(0, number - 2):number])
            is_new = re.search(r"\b(UTF8Span|InlineArray)\b|\.(span|utf8Span|mutableSpan)\b(?!\()", line)
            if is_new and not is_guarded or re.match(r"import (FoundationEssentials|Glibc)\b", line):
                found.append(f"{file.name}:{number + 1}: {line.strip()}")
    return found


def main():
    headers, chosen = Path(sys.argv[1]).resolve(), sys.argv[2:]
    failures = []

    def report(name, found):
        if found is not None:
            print("\n".join([f"FAILED: {name}", *found]) if found else f"ok: {name}", flush=True)
            failures.extend(found)

    with tempfile.TemporaryDirectory() as directory:
        place = Path(directory)
        darwin = make_darwin(headers, place)
        all_modules = modules()
        checks = {}
        for name, (files, options) in all_modules.items():
            if not chosen or name in chosen:
                checks[f"{name} with Apple's headers"] = partial(
                    check, files, options + ["-I", place], partial(with_darwin, darwin=darwin), place, name == "Platform")
                checks[f"{name} with the whole Foundation"] = partial(check, files, options, with_foundation, place)
        # No test builds the benchmarks.
        for file in sorted(ROOT.glob("Tests/Benchmarks/*/main.swift")) if not chosen else []:
            files = sorted(file.parent.glob("*.swift"))
            checks[f"the benchmark {file.parent.name}"] = partial(check, files, all_modules["Program"][1], str, place, True)
        with ThreadPoolExecutor(os.cpu_count()) as pool:
            for name, found in zip(checks, pool.map(lambda run: run(), checks.values())):
                report(name, found)
        report("names", unavailable([file for files, _ in all_modules.values() for file in files]))
    # Zig has no curses.h, and the compiler embeds CTexts' files from the package's directory.
    for file in sorted(ROOT.glob("Sources/System/C[SNT]*/*.c")):
        if file.parent.name != "CNcurses" and not file.name.startswith("preload"):
            words = clang(headers) + ["-fsyntax-only", "-Werror", "-I", file.parent / "include", file]
            report(file.name, errors(tool(*words, cwd=ROOT)))
    sys.exit(1 if failures or not all_modules else 0)


if __name__ == "__main__":
    main()
