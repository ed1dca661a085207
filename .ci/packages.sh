#!/bin/sh
# Checks that everything is installed that a goal of the Makefile needs.
#
#   packages.sh check GROUP...     prints what is missing and how to install it; status 2
#   packages.sh install GROUP...   installs it (Debian, Ubuntu); elsewhere as check
#
# Groups: build test sanitizers figures lint coverage browser mpi; live: for the simulator in the page;
# readers: programs that read exported traces in the tests, and C libraries under test. Tests that need
# them are skipped if they are missing.
#
# Uses only a POSIX shell: a fresh system has no compiler and no pkg-config yet.
set -u
tool=$(dirname "$0")/tool.sh
CLANG=$("$tool" clang)
CC=${CC:-$("$tool" cc)}
mode=$1
shift

missing=""
want() # problem, Debian package if there is one
{
    missing="$missing${2:+ $2}"
    problems="${problems:-}
  $1"
}

need_command() # command, package
{
    command -v "$1" >/dev/null 2>&1 || want "no command $1" "$2"
}

need_library() # pkg-config name, package
{
    pkg-config --exists "$1" 2>/dev/null || want "no library $1" "$2"
}

need_version() # name for tool.sh
{
    command=$("$tool" "$1") && return
    case $1 in
    clang*) want "no command $command" "$command" ;;
    *) want "no $1 of version ${command##*-} or later; Debian 12 has no package for it" ;;
    esac
}

# CC may contain arguments or a version, and only a clang with its version has a package.
need_compiler()
{
    set -- $CC
    if ! command -v "$1" >/dev/null 2>&1; then
        case $1 in
        clang-*) want "no command $1" "$1" ;;
        *) want "no command $1" ;;
        esac
    elif ! printf '#ifndef __has_embed\n#error\n#endif\n' | "$@" -std=gnu23 -E - >/dev/null 2>&1; then
        want "$1 does not know C23; set CC to GCC 16 or Clang 22, or later"
    fi
    [ -e /usr/include/stdio.h ] || [ "$(uname)" != Linux ] || want "no C library headers" libc6-dev
}

need_lua()
{
    for name in lua5.4 lua-5.4 lua54 lua; do
        pkg-config --exists "$name >= 5.4" "$name < 5.5" 2>/dev/null || continue
        folder=$(pkg-config --variable=libdir $name)
        for file in "$folder/liblua5.4.a" "$folder/liblua.a" "$folder/lua5.4/liblua.a"; do
            [ -e "$file" ] && return
        done
        folder=$(pkg-config --variable=prefix $name)/lib
        [ -e "$folder/liblua5.4.a" ] && return
    done
    want "no static Lua 5.4 (liblua5.4.a)" liblua5.4-dev
}

# The packages that belong to clang have its version in their names.
clang_version()
{
    version=$("$CLANG" -dumpversion 2>/dev/null || echo "${CLANG##*-}")
    echo "${version%%.*}"
}

need_sanitizers()
{
    need_version gcc
    need_version clang
    echo 'int main(void) { return 0; }' |
        "$CLANG" -fsanitize=address,undefined -x c -o /dev/null - 2>/dev/null ||
        want "no sanitizers for clang" "libclang-rt-$(clang_version)-dev"
}

# A compiler for WebAssembly.
need_live()
{
    need_version clang
    linker=$("$CLANG" -print-prog-name=wasm-ld 2>/dev/null)
    "$linker" --version 2>/dev/null | grep -q "LLD $(clang_version)\\." ||
        want "no wasm-ld for $CLANG" "lld-$(clang_version)"
    [ -e /usr/include/wasm32-wasi/stdio.h ] || want "no C library for WebAssembly" wasi-libc
    [ -e "$("$CLANG" --target=wasm32-wasip1 -print-libgcc-file-name 2>/dev/null)" ] ||
        want "no compiler library for WebAssembly" "libclang-rt-$(clang_version)-dev-wasm32"
    [ -e "${LUA_SOURCE:-}/src/lua.h" ] || need_command patch patch
    [ -e "${LUA_SOURCE:-}/src/lua.h" ] || need_command xz xz-utils
}

look()
{
    missing="" problems=""
    for group; do
        case $group in
        build)
            need_compiler
            need_command ar binutils
            need_command pkg-config pkg-config
            need_library glib-2.0 libglib2.0-dev
            need_library gmodule-no-export-2.0 libglib2.0-dev
            need_library zlib zlib1g-dev
            need_library libxxhash libxxhash-dev
            need_library sqlite3 libsqlite3-dev
            need_library libzstd libzstd-dev
            need_lua
            ;;
        test)
            need_library criterion libcriterion-dev
            need_command gcc gcc # any version, for modules of users
            need_command pgrep procps
            need_command sqlite3 sqlite3
            need_version clang
            ;;
        browser)
            need_version node
            need_command npm npm
            [ -n "${CHROMIUM:-}" ] || need_command chromium chromium
            [ -n "${FIREFOX:-}" ] || command -v firefox >/dev/null 2>&1 ||
                need_command firefox-esr firefox-esr
            ;;
        sanitizers) need_sanitizers ;;
        live) need_live ;;
        figures) need_command gnuplot gnuplot-nox ;;
        readers)
            need_command gnuplot gnuplot-nox
            need_command jq jq
            need_command python3 python3
            need_command node nodejs
            need_command go golang-go
            need_command tshark tshark
            need_command xmllint libxml2-utils
            need_command pdftotext poppler-utils
            need_command zstd zstd
            [ -e /usr/include/raft.h ] || want "no library libraft" libraft-dev
            [ -e /usr/include/Judy.h ] || want "no library libJudy" libjudy-dev
            ;;
        lint) need_version clang-format ;;
        mpi)
            need_command mpicc libopenmpi-dev
            need_command mpirun openmpi-bin
            ;;
        coverage)
            need_version gcc
            need_command gcovr gcovr
            ;;
        esac
    done
}

look "$@"
[ -z "$problems" ] && exit 0

if [ "$mode" = install ] && [ -n "$missing" ] && command -v apt-get >/dev/null 2>&1; then
    root=""
    [ "$(id -u)" -eq 0 ] || root=sudo
    if [ -z "$root" ] || command -v sudo >/dev/null 2>&1; then
        packages=$(printf '%s\n' $missing | sort -u | tr '\n' ' ')
        echo "Installing with apt-get:" $packages
        $root apt-get -q update &&
            $root env DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends \
                install $packages >/dev/null
        look "$@"
        [ -z "$problems" ] && exit 0
    fi
fi

packages=$(printf '%s\n' $missing | sort -u | tr '\n' ' ')
cat >&2 <<EOT
Some programs or libraries are missing:$problems

EOT
[ -n "$missing" ] || exit 2
if command -v apt-get >/dev/null 2>&1; then
    echo "This command installs them: sudo apt-get install $packages" >&2
    echo "\"make demo\" and \"make test\" install by themselves what they need." >&2
    exit 2
fi
cat >&2 <<EOT
Packages that contain everything, by system:
  Fedora    dnf install pkgconf-pkg-config glib2-devel lua-devel lua-static sqlite-devel
            xxhash-devel libzstd-devel gcc
            for the tests also: criterion-devel clang compiler-rt clang-tools-extra gcovr nodejs npm chromium
            firefox gnuplot jq sqlite
  Arch      pacman -S pkgconf glib2 lua54 sqlite xxhash zstd gcc
            for the tests also: criterion clang gcovr nodejs npm chromium firefox gnuplot jq
  Homebrew  brew install pkg-config glib lua@5.4 sqlite xxhash zstd gcc
            for the tests also: criterion llvm clang-format gcovr node chromium firefox gnuplot jq
EOT
exit 2
