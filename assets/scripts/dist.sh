#!/usr/bin/env bash
# Makes a .tar.gz and a .deb in .build/dist, for machines without Swift.
. assets/scripts/common.sh
umask 022

static=$PWD/.build/static
usr=.build/dist/deb/usr

find_library() {
    local path
    path=$(compile_c "-print-file-name=$1")
    [ -e "$path" ] || fail "can't find $1: install the package that has it"
    echo "$path"
}

# link_statically NAME [DEPENDENCY]: puts a library into the program, because other machines may lack it. The linker reads
# a text file with a library's name as a script. The C++ library stays shared, because a static one needs a later glibc.
link_statically() {
    local name files=''
    for name; do files+=" \"$(find_library "lib$name.a")\""; done
    echo "GROUP($files )" >"$static/lib$1.so"
}

rm -rf .build/dist "$static" $binary
# Other targets must not get the program with these libraries, so it is linked again below, or deleted after a failure.
trap 'rm -f $binary' EXIT
mkdir -p "$static"
link_statically ncursesw tinfo
link_statically z
RAFT_TUI_LIBRARIES=$static assets/scripts/build.sh program

assets/scripts/install.sh install $usr zsh/vendor-completions >/dev/null
install -D -m 644 LICENSE $usr/share/doc/raft-tui/copyright
# The program loads this copy if the system has none.
install -m 644 "$(find_library libsodium.so)" $usr/lib/raft-tui
for license in /usr/share/doc/libsodium-dev/copyright /usr/share/licenses/libsodium/LICENSE; do
    [ ! -e $license ] || install -m 644 $license $usr/share/doc/raft-tui/copyright-libsodium
done

version=$($binary --version | cut -d ' ' -f 2)
libc=$(objdump -T $binary $usr/lib/raft-tui/* | sed -n 's/.*GLIBC_\([0-9.]*\).*/\1/p' | sort -V | tail -n 1)
name=raft-tui-$version-linux-$(uname -m)
assets/scripts/build.sh program
trap - EXIT

cd .build/dist
tar -czf "$name.tar.gz" --owner=0 --group=0 --transform "s/^usr/$name/" -C deb usr

gzip -9n deb/usr/share/man/man1/raft-tui.1
mkdir deb/DEBIAN
cat >deb/DEBIAN/control <<END
Package: raft-tui
Version: $version
Architecture: $(dpkg --print-architecture)
Maintainer: the raft-tui project <raft-tui@example.org>
Depends: libc6 (>= $libc), libgcc-s1, libstdc++6
Recommends: qrencode
Section: education
Priority: optional
Description: a real Raft cluster in one terminal
 Runs up to nine Raft nodes and shows what they do when you kill, cut off or freeze them.
END
dpkg-deb --root-owner-group --build deb . >/dev/null
rm -r deb
echo "these need glibc $libc or later, and libstdc++ 6:"
ls -sh1 -- *
