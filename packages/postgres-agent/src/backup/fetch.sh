#!/bin/sh
# Usage: fetch.sh NAME DESTINATION
# The restore_command of PostgreSQL. It writes the name of the requested file into a folder, and waits until the file appears there. A new process that
# reads the archive itself would take longer to start than replaying a segment.
folder=$(dirname "$0")
: > "$folder/wanted/$1"
until [ -e "$folder/ready/$1" ] || [ -e "$folder/missing/$1" ]; do
  [ -d "$folder/wanted" ] || exit 255
  sleep 0.02
done
[ -e "$folder/ready/$1" ] && mv "$folder/ready/$1" "$2"
