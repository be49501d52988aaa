# shellcheck shell=bash disable=SC2154 # tests/run sets the options.
# Part of tests/run: tells where the time of a run went.

phases=()

format_time() { printf '%d:%02d' $(($1 / 60)) $(($1 % 60)); }

# note_phase NAME START: the phase began when SECONDS was START, and ends now.
note_phase() { phases+=("$(printf '%7s  %s' "$(format_time $((SECONDS - $2)))" "$1")"); }

# run_phase NAME COMMAND …
run_phase() {
  local start=$SECONDS
  "${@:2}"
  note_phase "$1" $start
}

# Prints the seconds, the name and the number of tests of each class.
sum_class_times() {
  local name
  for name in "${finished[@]}"; do
    [ ! -f "tests/out/$name.xml" ] || grep -o '<test [^>]*' "tests/out/$name.xml" || true
  done | awk '
    function read(name) {
      match($0, " " name "=\"[^\"]*")
      return substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3)
    }
    { class = read("type"); sub(/^Broadsheet\.Tests\./, "", class); seconds[class] += read("time"); tests[class]++ }
    END { for (class in tests) printf "%5.0f s  %s (%d)\n", seconds[class], class, tests[class] }'
}

report_cost() {
  echo "== time per phase; some overlap"
  printf '%s\n' "${phases[@]}"
  [ ${#finished[@]} -gt 0 ] || return 0
  # TestSite.cs leaves a file for each site, named after its type.
  echo "== sites started: $(find tests/out/sites -type f | wc -l)"
  find tests/out/sites -type f -printf '%f\n' | cut -d. -f1 | sort | uniq -c | sort -rn
  echo "== slowest classes, with their number of tests"
  LC_ALL=C sum_class_times | sort -rn | sed -n 1,10p
}
