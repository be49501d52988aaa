# shellcheck shell=bash disable=SC2034,SC2154 # tests/run sets the options, and reads the choice.
# Part of tests/run: turns the level, the filter and the shard into the arguments of each test program.
#
# A suite is a part with tests, or "timing" for the unit tests that measure processor time. Those have a process of
# their own, because the garbage of other tests would disturb them.

declare -A projects=([unit]=Unit [timing]=Unit [stores]=Stores [endtoend]=EndToEnd [browser]=Browser)
# The methods of each suite that a filter or a shard has chosen, one on each line.
declare -A chosen_methods=()

# Prints the suites of this run, the longest first.
list_suites() {
  local suite
  for suite in endtoend browser timing unit stores; do
    wants "${suite/timing/unit}" || continue
    [[ $suite != timing || $level = all || $level = long ]] || continue
    [[ -z $filter$shard || -n ${chosen_methods[$suite]:-} ]] || continue
    echo "$suite"
  done
}

# set_program SUITE: sets program to the command that runs the suite's chosen tests. xUnit takes a test that has any
# -trait, no -trait- and any -method. Rows of a theory have their own traits, so they are listed before the run.
set_program() {
  local method
  program=("tests/${projects[$1]}/bin/$configuration/net11.0/Broadsheet.Tests.${projects[$1]}")
  [ -z "$module" ] || program=("tests/Modules/bin/$module/$configuration/net11.0/Broadsheet.Tests.Unit")
  [ -x "${program[0]}" ] || { echo "run: ${program[0]} is not built; leave out --no-build" >&2; exit 2; }
  program+=(-noColor -noLogo -noAutoReporters -preEnumerateTheories)
  case "$1:${BROADSHEET_TEST_SITE:+running}" in
    unit:*) program+=(-trait- measures=time) ;;
    timing:*) program+=(-trait measures=time) ;;
    endtoend:running) program+=(-trait shape=running) ;;
    endtoend:) program+=(-trait- shape=running) ;;
  esac
  case "$level" in
    quick)
      program+=(-trait- level=all -trait- duration=slow -trait- duration=long)
      [ "$1" != endtoend ] || program+=(-trait level=quick) ;;
    gate) program+=(-trait level=gate -trait- duration=long) ;;
    all) [ -n "$filter${BROADSHEET_TEST_SITE:-}" ] || program+=(-trait- duration=long) ;;
  esac
  for method in ${chosen_methods[$1]:-}; do program+=(-method "$method"); done
}

# query_suite SUITE KIND [FILTER…]: prints the methods, tests or traits of the chosen tests.
query_suite() {
  set_program "$1"
  # A list begins with the runner's name, despite -noLogo.
  "${program[@]}" -list "$2" "${@:3}" | sed '/^$/d; /^xUnit\.net /d'
}

# has_long_test NAME: whether the run includes this long end-to-end class.
has_long_test() {
  if [ -n "$filter$shard" ]; then
    [[ ${chosen_methods[endtoend]:-} == *"$1"* ]]
  else
    wants endtoend && [ "$level" = long ]
  fi
}

# Keeps the parts in which the filter matches, and does without servers if the SDK is enough for all matches.
choose_matches() {
  local suite part traits matching=()
  needs_setup=0
  for suite in "${!projects[@]}"; do
    part=${suite/timing/unit}
    wants "$part" || continue
    chosen_methods[$suite]=$(query_suite "$suite" methods -method "*$filter*")
    [ -n "${chosen_methods[$suite]}" ] || continue
    matching+=("$part")
    traits=$(query_suite "$suite" traits)
    if [[ $suite = browser || $traits =~ \"(all|long)\" ]]; then needs_setup=1; fi
  done
  for part in format modules packages; do
    wants $part || continue
    matching+=("$part")
    needs_setup=1
  done
  parts=("${matching[@]}")
}

list_tests() {
  local name
  [ ${#parts[@]} -gt 0 ] || reject "no test's name contains $filter"
  for name in $(list_suites); do query_suite "$name" tests; done
  for name in format modules packages; do ! wants $name || echo $name; done
}
