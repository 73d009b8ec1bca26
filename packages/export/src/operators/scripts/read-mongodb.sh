#!/bin/sh
# Runs in the server's pod. The first two lines of the input are the login, the argument is the script to run.
IFS= read -r MONGODB_USER
IFS= read -r MONGODB_PASSWORD
export MONGODB_USER MONGODB_PASSWORD
exec mongosh --quiet --norc --eval "$1"
