#!/bin/sh
# install.sh install|uninstall: called by make. One file lists every installed file and every folder
# that was made for them, so that uninstall removes exactly these, even after an update.
set -eu
root=$DESTDIR$PREFIX
list=$root/lib/dasim/installed-files

folder() # path below the prefix: makes it, and records each folder that did not exist
{
    [ "$1" != . ] && [ ! -d "$root/$1" ] || return 0
    folder "$(dirname "$1")"
    mkdir "$root/$1"
    echo "$1/" >>"$made"
}

put() # mode, file, path below the prefix
{
    folder "$(dirname "$3")"
    cp "$2" "$root/$3.new"
    chmod "$1" "$root/$3.new"
    mv -f "$root/$3.new" "$root/$3"
    echo "$3" >>"$list.new"
}

# Many small files that no program has open: one command copies all of a folder.
put_tree() # folder, path below the prefix in which it is put
{
    find "$1" -type d | sort | while read -r from; do
        folder "$2/$from"
        find "$from" -maxdepth 1 -type f -exec install -m 644 -t "$root/$2/$from" {} +
    done
    find "$1" -type f | sort | sed "s|^|$2/|" >>"$list.new"
}

install()
{
    made=$BUILD_DIR/installed-folders
    mkdir -p "$root"
    : >"$made"
    folder lib/dasim
    : >"$list.new"
    put 755 "$BUILD_DIR/dasim" bin/dasim
    put 644 include/dasim.h include/dasim.h
    put 644 include/dasim_channel.h include/dasim_channel.h
    put 644 "$BUILD_DIR/libdasim-module.a" lib/dasim/libdasim-module.a
    put 644 "$BUILD_DIR/libdasim-foreign.a" lib/dasim/libdasim-foreign.a
    put 644 "$BUILD_DIR/dasim-foreign.o" lib/dasim/dasim-foreign.o
    for name in dasim dasim-foreign; do # the folders of the build become those of the template
        sed -e "s|^includedir=.*|$(grep '^includedir=' include/$name.pc.in)|" \
            -e "s|^libdir=.*|$(grep '^libdir=' include/$name.pc.in)|" \
            "$BUILD_DIR/$name.pc" >"$BUILD_DIR/installed.pc"
        put 644 "$BUILD_DIR/installed.pc" lib/pkgconfig/$name.pc
    done
    (cd "$BUILD_DIR" && find modules -name '*.so') | sort | while read -r file; do
        put 755 "$BUILD_DIR/$file" "lib/dasim/$file"
    done
    if [ -e "$BUILD_DIR/live/simulator.wasm.gz" ]; then # only if `make live` has built it
        put 644 "$BUILD_DIR/live/simulator.wasm.gz" lib/dasim/live/simulator.wasm.gz
    fi
    "$BUILD_DIR/dasim" --man-page >"$BUILD_DIR/dasim.1"
    put 644 "$BUILD_DIR/dasim.1" share/man/man1/dasim.1
    "$BUILD_DIR/dasim" --bash-completion >"$BUILD_DIR/dasim.completion"
    put 644 "$BUILD_DIR/dasim.completion" share/bash-completion/completions/dasim
    put 644 plots/dasim.lua share/dasim/dasim.lua
    put_tree scenarios share/dasim
    if [ -e "$list" ]; then # remove files of the version before that no longer exist
        grep '/$' "$list" >>"$made" || true
        grep -v '/$' "$list" | sort >"$list.old"
        sort "$list.new" | comm -13 - "$list.old" | while read -r file; do rm -f "$root/$file"; done
        rm "$list.old"
    fi
    sort -u "$made" >>"$list.new"
    mv "$list.new" "$list"
    echo "dasim is in $root"
}

uninstall()
{
    if [ ! -e "$list" ]; then
        echo "nothing of dasim is installed in $root" >&2
        exit 2
    fi
    all=$(cat "$list")
    rm -f "$list"
    printf '%s\n' "$all" | grep -v '/$' | tr '\n' '\0' | (cd "$root" && xargs -0 rm -f --)
    printf '%s\n' "$all" | grep '/$' | sort -r | while read -r path; do # inner folders first
        rmdir "$root/$path" 2>/dev/null || true # only if it is empty
    done
}

"$1"
