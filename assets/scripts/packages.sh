# shellcheck shell=bash
# Collects missing packages, and installs them with one call of the system's package manager.

missing=()
wanted=()
# The missing programs for which this system has no package that the tests can use.
unavailable=()
sudo=${ROOT:-sudo}

# `column` is the position of this system's name in a list of a package's names.
if has apt-get; then
    column=1 installer=(apt-get install -y --no-install-recommends)
elif has dnf; then
    column=2 installer=(dnf install -y)
elif has pacman; then
    column=3 installer=(pacman -S --noconfirm --needed)
elif has brew; then
    column=3 installer=(brew install)
else
    column=1 installer=()
fi

# need DEBIAN-NAME [FEDORA-NAME [ARCH-OR-HOMEBREW-NAME]]: notes a missing package.
need() {
    local name=${!column:-$1}
    [[ " ${missing[*]} " == *" $name "* ]] || missing+=("$name")
}

# require PROGRAM: notes a program that can't be installed here, unless it exists.
require() { has "$1" || unavailable+=("$1"); }

is_ubuntu() { grep -qsx ID=ubuntu "${OS_RELEASE:-/etc/os-release}"; }

# want NAME: notes an optional package. It is never the reason for a password or a failure.
want() { wanted+=("$1"); }

needs_sudo() { [ "$(id -u)" != 0 ] && [ "${installer[0]}" != brew ]; }

as_root() { if needs_sudo; then "$sudo" "$@"; else "$@"; fi; }

# command_for PREFIX PACKAGE...: prints the command that installs the packages, with the prefix before each call.
command_for() {
    if has apt-get; then printf '%sapt-get update; ' "$1"; fi
    echo "$1${installer[*]} ${*:2}"
}

# patiently COMMAND...: repeats a command while another program has locked the package manager, as automatic updates do
# on a fresh machine. apt's own option for that doesn't cover all its locks, and dnf5 waits by itself only from 5.4 on.
patiently() {
    local errors status
    local locked='Could not get lock|unable to lock database|Failed to obtain rpm transaction lock'
    while errors=$(LC_ALL=C "$@" 2>&1 >/dev/null); status=$?; [ $status != 0 ]; do
        [[ $errors =~ $locked ]] && [ "${waited:=0}" -lt 900 ] || break
        if [ "$waited" = 0 ]; then
            # pacman's lock outlasts a crash, and its message says which file to remove then.
            [ "$1" != pacman ] || echo "$errors" >&2
            echo "another program is using the package manager: waiting up to 15 minutes for it ..." >&2
        fi
        sleep 3
        waited=$((waited + 3))
    done
    [ -z "$errors" ] || echo "$errors" >&2
    return $status
}

# Installs with a single call of sudo, so that a refusal comes only once.
call_installer() {
    [ -n "${installer[*]}" ] || return 1
    ! needs_sudo || has "$sudo" || return 1
    local all=("${missing[@]}" "${wanted[@]}") command
    echo "installing ${all[*]} with $(needs_sudo && echo "$sudo ")${installer[0]} ..."
    command=$(command_for 'patiently ' "${all[@]}")
    # The system may not offer the optional package.
    if [ -n "${wanted[*]}" ] && [ -n "${missing[*]}" ]; then command+=" || patiently ${installer[*]} ${missing[*]}"; fi
    as_root env DEBIAN_FRONTEND=noninteractive bash -c "$(declare -f patiently); $command"
}

install_packages() {
    if [ -n "${missing[*]}" ]; then
        [ -n "${installer[*]}" ] || fail "found no known package manager: install what Debian calls ${missing[*]}"
        call_installer || fail "can't install ${missing[*]}; ask an administrator to run: $(command_for '' "${missing[@]}")"
    elif [ -n "${wanted[*]}" ] && ! needs_sudo; then
        call_installer || true
    fi
}
