#!/bin/sh
# Usage: guardian.sh FOLDER
# Reads a pipe that only the lab's supervisor holds open. When it closes, kills all processes below FOLDER. SIGKILL also ends a frozen site.
trap '' INT TERM HUP
while read -r _; do :; done
pass=0
while [ $pass -lt 50 ]; do
  found=0
  for entry in /proc/[0-9]*; do
    case "$(readlink "$entry/cwd" 2>/dev/null)" in
      "$1"|"$1"/*) kill -KILL "${entry#/proc/}" 2>/dev/null && found=1 ;;
    esac
  done
  [ $found -eq 0 ] && exit 0
  pass=$((pass + 1))
done
