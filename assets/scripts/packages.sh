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

# Prints the command that installs the named packages.
command_for() {
    if has apt-get; then printf 'apt-get update; '; fi
    echo "${installer[*]} $*"
}

# Installs with a single call of sudo, so that a refusal comes only once.
call_installer() {
    [ -n "${installer[*]}" ] || return 1
    ! needs_sudo || has "$sudo" || return 1
    local all=("${missing[@]}" "${wanted[@]}") command
    echo "installing ${all[*]} with $(needs_sudo && echo "$sudo ")${installer[0]} ..."
    command=$(command_for "${all[@]}")
    # The system may not offer the optional package.
    if [ -n "${wanted[*]}" ] && [ -n "${missing[*]}" ]; then command+=" || ${installer[*]} ${missing[*]}"; fi
    as_root env DEBIAN_FRONTEND=noninteractive sh -c "$command" >/dev/null
}

install_packages() {
    if [ -n "${missing[*]}" ]; then
        [ -n "${installer[*]}" ] || fail "found no known package manager: install what Debian calls ${missing[*]}"
        call_installer || fail "can't install ${missing[*]}; ask an administrator to run: $(command_for "${missing[@]}")"
    elif [ -n "${wanted[*]}" ] && ! needs_sudo; then
        call_installer || true
    fi
}
