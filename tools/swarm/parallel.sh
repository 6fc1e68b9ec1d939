#!/bin/sh
# Searches seeds on many machines at once, with GNU parallel over ssh. In the folder of the checkout:
#
#   tools/swarm/parallel.sh HOSTS FIRST LAST [--time 60s] [--off RULE] ...
#
# HOSTS is a file with one machine a line: `8/user@host` for eight jobs at a time, `4/:` for four on this one. Each has Node and
# the same checkout at the same path. A job that dies, or whose machine does, is done again elsewhere.
set -eu
hosts=$1 first=$2 last=$3
shift 3
reports=$(mktemp)
trap 'rm -f "$reports"' EXIT

while [ "$first" -le "$last" ]; do
  end=$((first + 49))
  [ "$end" -le "$last" ] || end=$last
  echo "$first..$end"
  first=$((end + 1))
done |
  # Exit code 1 says that a promise broke: that job is done.
  parallel --sshloginfile "$hosts" --workdir "$PWD" --retries 5 \
    "node bin/etcdscope.js swarm --json --seeds {} $* || test \$? -eq 1" > "$reports"

node bin/etcdscope.js swarm merge "$reports"
