#!/bin/sh
# The versions that dasim needs, and the commands that have them.
#
#   tool.sh NAME    NAME: gcc, clang, clang-format or node; cc: gcc if it is there, else clang
#
# Prints NAME if this command is new enough, and otherwise the name with its version, such as
# clang-22. The status is 1 if that command is missing, too.
case $1 in
cc) "$0" gcc >/dev/null && exec "$0" gcc || exec "$0" clang ;;
gcc) version=16 ;;
clang | clang-format) version=22 ;;
node) version=26 ;;
esac

found=$("$1" --version 2>/dev/null | grep -o "[0-9][0-9]*\.[0-9][0-9]*\.[0-9]" | head -n 1)
found=${found%%.*}
if [ "${found:-0}" -ge "$version" ]; then
    echo "$1"
else
    echo "$1-$version"
    command -v "$1-$version" >/dev/null 2>&1 || exit 1 # after 127, make would drop the output
fi
