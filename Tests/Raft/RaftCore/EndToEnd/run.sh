#!/usr/bin/env bash
# Whether another package can depend on this one by URL and version, and use the library as its page says.
#
# usage: run.sh [SWIFT...]
set -euo pipefail
root=$(cd "${0%/*}/../../../.." && pwd)
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT

# A copy, because git refuses to clone another user's checkout, as in a container.
mkdir "$directory/raft-tui"
cp -R "$root"/* "$directory/raft-tui"
git -C "$directory/raft-tui" init -q
git -C "$directory/raft-tui" add -A
git -C "$directory/raft-tui" -c user.name=test -c user.email=test@example.org commit -q --no-gpg-sign -m release
git -C "$directory/raft-tui" tag 1.2.3
mkdir "$directory/course"
cd "$directory/course"
cat >Package.swift <<END
// swift-tools-version: 6.2
import PackageDescription

let package = Package(
    name: "course", platforms: [.macOS(.v15)],
    dependencies: [.package(url: "file://$directory/raft-tui", from: "1.2.3")],
    targets: [.executableTarget(name: "counter", dependencies: [.product(name: "RaftCore", package: "raft-tui")])])
END
mkdir -p Sources/counter
page="$directory/raft-tui/assets/docs/reference/library.md"
cp "$root/Tests/Raft/RaftCore/EndToEnd/counter/main.swift" Sources/counter
# Each module in one compiler run, without an index and debug information, because the build is used once.
once=(--quiet --disable-index-store -debug-info-format none -Xswiftc -wmo -Xswiftc -num-threads -Xswiftc 1)
if "${@:-swift}" build --build-system native --version >/dev/null 2>&1; then once+=(--build-system native); fi
"${@:-swift}" run "${once[@]}" counter | tee counters
diff counters <(awk '/^It prints:$/ { found = 1 } found && /^```$/ { fence++; next } found && fence == 1' "$page")
echo "ok: the example of RaftCore prints what its page says"
