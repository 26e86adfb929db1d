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

# link_statically NAME [DEPENDENCY]: puts a library into the .tar.gz's program, because other machines may lack it.
# The linker reads a text file with a library's name as a script. The C++ library stays shared, because a static one needs
# a later glibc.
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
assets/scripts/notices.sh >$usr/share/doc/raft-tui/NOTICES

version=$($binary --version | cut -d ' ' -f 2)
name=raft-tui-$version-linux-$(uname -m)
assets/scripts/build.sh program
trap - EXIT
libc=$(objdump -T $binary $usr/bin/raft-tui $usr/lib/raft-tui/* | sed -n 's/.*GLIBC_\([0-9.]*\).*/\1/p' | sort -V | tail -n 1)
tar -czf ".build/dist/$name.tar.gz" --owner=0 --group=0 --transform "s/^usr/$name/" -C .build/dist/deb usr

# The .deb depends on the system's ncurses and zlib instead, so that they get Debian's security updates.
install -s -m 755 $binary $usr/bin
gzip -9n <CHANGELOG.md >$usr/share/doc/raft-tui/NEWS.gz
maintainer='the raft-tui project <raft-tui@example.org>'
gzip -9n >$usr/share/doc/raft-tui/changelog.gz <<END
raft-tui ($version) unstable; urgency=medium

  * The changes of each version are in NEWS.gz.

 -- $maintainer  $(date -R -r CHANGELOG.md)
END
gzip -9n $usr/share/man/man1/raft-tui.1
# The shell reads this file, and never executes it.
sed -i '1{/^#!/d}' $usr/share/bash-completion/completions/raft-tui

cd .build/dist
mkdir deb/DEBIAN
cat >deb/DEBIAN/control <<END
Package: raft-tui
Version: $version
Architecture: $(dpkg --print-architecture)
Maintainer: $maintainer
Depends: libc6 (>= $libc), libgcc-s1, libncursesw6, libstdc++6, libtinfo6, zlib1g
Recommends: qrencode
Section: education
Priority: optional
Description: real Raft cluster in one terminal
 Runs up to nine Raft nodes, and shows what they do when you kill them, cut
 their links or freeze their clock.
END
dpkg-deb --root-owner-group --build deb . >/dev/null
rm -r deb
echo "these need glibc $libc or later, and libstdc++ 6:"
ls -sh1 -- *
