# shellcheck shell=bash disable=SC2154 # tests/run sets the options.
# Part of tests/run: cuts the tests of a level into shards. docs/decisions/0031 explains the method.

# Seconds of tests in a shard. Starting its servers and programs adds about a minute.
shard_seconds=540

# list_kind SECONDS SUITE [FILTER…]: prints "SECONDS SUITE METHOD" for each method that the filter matches. Classes
# come in the order of a hash, because those with similar names are similarly slow.
list_kind() {
  query_suite "$2" methods "${@:3}" | LC_ALL=C awk -v kind="$1 $2" '
    BEGIN { for (code = 1; code < 256; code++) codes[sprintf("%c", code)] = code }
    {
      class = $0
      sub(/\.[^.]*$/, "", class)
      hash = 0
      for (at = 1; at <= length(class); at++) hash = (hash * 257 + codes[substr(class, at, 1)]) % 1000003
      printf "%07d %s %s\n", hash, kind, $0
    }' | LC_ALL=C sort | cut -d ' ' -f 2-
}

# A number is the mean time that one method adds to a run on two cores, in seconds. A method counts for the first
# kind that matches it. Each suite has a line without a filter, so no test can be left out.
list_kinds() {
  if [ "$level" = long ]; then
    # These take longer than a shard, but a higher number would only leave other shards empty.
    echo "$shard_seconds packages packages"
    list_kind $shard_seconds endtoend -method '*.A_hundred_thousand_readers_are_accounted_for_after_twenty_kills'
    list_kind 300 endtoend -class '*.RollingUpgradeTests'
    list_kind 3 endtoend -trait duration=repetition
    list_kind 60 endtoend -trait duration=long
    list_kind 180 unit -trait duration=long
    list_kind 180 stores -trait duration=long
  fi
  list_kind 300 endtoend -class '*.EveryHangUpTests'
  list_kind 5 endtoend -trait level=all
  list_kind 0.8 endtoend
  list_kind 5.5 browser
  list_kind 15 timing
  list_kind 0.12 unit
  list_kind 0.6 stores
  echo "45 format format"
  echo "60 modules modules"
  echo "30 packages packages"
}

list_costs() { list_kinds | awk '!seen[$3]++'; }

count_shards() {
  list_costs | LC_ALL=C awk -v size=$shard_seconds '{ total += $1 } END { if (NR) print int(total / size) }'
}

# Keeps the parts and methods of the shard K/N: the K-th of N slices of the list that take equally long.
choose_shard() {
  local slice suite method
  slice=$(list_costs | LC_ALL=C awk -v number="${shard%/*}" -v count="${shard#*/}" '
    { middle[NR] = total + $1 / 2; total += $1; test[NR] = $2 " " $3 }
    END { for (line = 1; line <= NR; line++) if (int(middle[line] / total * count) + 1 == number) print test[line] }')
  [ -n "$slice" ] || reject "shard $shard has no tests, so use fewer shards"
  parts=()
  while read -r suite method; do
    wants "${suite/timing/unit}" || parts+=("${suite/timing/unit}")
    chosen_methods["$suite"]+=$method$'\n'
  done <<<"$slice"
}
