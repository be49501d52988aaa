# shellcheck shell=bash disable=SC2154 # tests/run sets the options.
# Part of tests/run: builds and runs the test programs, shows their progress, and reports.

declare -A running=() started=() lines_shown=() last_progress=() last_progress_at=()
finished=() failures=() skip_reasons=()
passed=0 failed=0 skipped=0

stop_programs() {
  local pid
  for pid in "${running[@]}"; do kill -9 -- "-$pid" 2>/dev/null || true; done
}

build_tests() {
  local target=Broadsheet.slnx analysers=true
  if [ "$build" = 0 ] || ! wants unit stores endtoend browser; then return; fi
  if [ -n "$module" ]; then
    target=tests/Modules/$module.csproj
  elif [ ${#parts[@]} = 1 ]; then
    target=tests/${projects[${parts[0]}]}
  elif [ "$level" = quick ]; then
    target=tests/Quick.slnf
  fi
  # Analysers take much of a build's time. CI has them from its first build, so that it compiles each project once.
  if [[ $level = quick || (-n $filter && -z $given_level) ]] && ! is_ci; then analysers=false; fi
  [[ -z $module || $configuration = Release ]] || analysers=false
  announce "building $target (a few minutes the first time)"
  dotnet build "$target" -c "$configuration" -v quiet -p:RunAnalyzers=$analysers
}

# Real processes start about a hundred times, so they are compiled ahead, as in the container image. The separate
# restore allows publishing without another build.
compile_programs_ahead() {
  local publication=(deploy/AllInOne --use-current-runtime -p:PublishReadyToRun=true -p:RunAnalyzers=false -v quiet)
  local folder=$PWD/tests/out/programs fingerprint
  fingerprint=$(find "deploy/AllInOne/bin/$configuration/net11.0" -type f -exec cksum {} + | sort)
  if [ "$(cat "$folder/build.txt" 2>/dev/null)" != "$fingerprint" ]; then
    announce "compiling the programs ahead"
    rm -rf "$folder"
    if ! dotnet restore "${publication[@]}" || ! dotnet publish "${publication[@]}" -c "$configuration" --no-build \
      --self-contained false -p:AppendRuntimeIdentifierToOutputPath=false -o "$folder"; then
      echo "The programs are not compiled ahead: the end-to-end tests take longer."
      return
    fi
    echo "$fingerprint" >"$folder/build.txt"
  fi
  export BROADSHEET_TEST_PROGRAMS=$folder
}

# start_program SUITE
start_program() {
  local part=${1/timing/unit} calls=4000 threads=3
  set_program "$1"
  # A real process of a distributed site takes the processor time of several hosted sites.
  [ "$level" != long ] || threads=2
  if needs_whole_machine "$1"; then program+=(-maxThreads "$threads"); fi
  # Most code of a site runs only for seconds. There it does not pay off to compile a method again after 30 calls (1E),
  # with optimisation, but only after 16,384 (4000). Both numbers are hexadecimal.
  [ "$part" != unit ] || calls=1E
  # Idle threads sleep at once, instead of spinning on a core that others need. The process group lets an interrupted
  # run end the sites of a program too.
  BROADSHEET_TEST_LONG=1 BROADSHEET_TEST_LEVEL=$level \
    DOTNET_TC_CallCountThreshold=$calls DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0 \
    setsid "${program[@]}" -reporter verbose -result-xml "tests/out/$1.xml" >"tests/out/$1.txt" 2>&1 &
  running[$1]=$!
  started[$1]=$SECONDS
}

# describe_progress NAME: prints something like "unit 1200 (1 failed)".
describe_progress() {
  awk -v name="$1" '
    /\[FINISHED\]/ { done++ }
    /\[FAIL\]$/ { failed++ }
    END { printf "%s %d%s", name, done, failed ? " (" failed " failed)" : "" }
  ' "tests/out/$1.txt"
}

# show_new_failures NAME: names each failure when it happens, because a run that is cut off never gets to its report.
show_new_failures() {
  local log=tests/out/$1.txt lines
  lines=$(wc -l <"$log")
  head -n "$lines" "$log" | tail -n "+$((${lines_shown[$1]:-0} + 1))" | grep -A 2 '\[FAIL\]$' | cut -c 1-300 || true
  lines_shown[$1]=$lines
}

# list_unfinished_tests NAME
list_unfinished_tests() {
  awk '
    sub(/ \[STARTING\]$/, "") { sub(/^ */, ""); open[$0]++ }
    sub(/ \[FINISHED\].*/, "") { sub(/^ */, ""); open[$0]-- }
    END { for (test in open) if (open[test] > 0) print test }
  ' "tests/out/$1.txt"
}

# watch_for_hang NAME: names the open tests when none has finished for two minutes, and ends the program after fifteen.
# Long tests last as long as the caller says, so a run that may include them is never ended.
watch_for_hang() {
  local progress idle test
  progress=$(describe_progress "$1")
  if [ "$progress" != "${last_progress[$1]:-}" ]; then last_progress[$1]=$progress last_progress_at[$1]=$SECONDS; fi
  idle=$((SECONDS - ${last_progress_at[$1]}))
  [ $idle -ge 120 ] || return 0
  list_unfinished_tests "$1" | cut -c 1-300 | sed 's/^/   still running: /'
  [[ $idle -ge 900 && $level != long && -z $filter${BROADSHEET_TEST_SITE:-} ]] || return 0
  while read -r test; do add_failure "$test did not end" "$invocation"; done < <(list_unfinished_tests "$1")
  kill -9 -- "-${running[$1]}" 2>/dev/null || true
}

# Real processes have deadlines of seconds, which a neighbour makes them miss.
needs_whole_machine() { [ "$1" = endtoend ] && [ "$needs_setup" = 1 ]; }

# can_start NAME: otherwise two programs run at a time, because tests often wait for a disk, a server or a page.
can_start() {
  [ ${#running[@]} -gt 0 ] || return 0
  [ ${#running[@]} = 1 ] && ! needs_whole_machine "$1" && ! needs_whole_machine "${!running[*]}"
}

run_programs() {
  local name waiting=() shown=$SECONDS progress
  mapfile -t waiting < <(list_suites)
  [ ${#waiting[@]} = 0 ] || announce "running ${waiting[*]}"
  while [ $((${#waiting[@]} + ${#running[@]})) -gt 0 ]; do
    while [ ${#waiting[@]} -gt 0 ] && can_start "${waiting[0]}"; do
      start_program "${waiting[0]}"
      waiting=("${waiting[@]:1}")
    done
    sleep 0.5
    for name in "${!running[@]}"; do
      ! kill -0 "${running[$name]}" 2>/dev/null || continue
      unset "running[$name]"
      finished+=("$name")
      note_phase "$name tests" "${started[$name]}"
      show_new_failures "$name"
      announce "finished: $(describe_progress "$name")"
    done
    if [ $((SECONDS - shown)) -ge 20 ] && [ ${#running[@]} -gt 0 ]; then
      shown=$SECONDS progress=''
      for name in "${!running[@]}"; do
        show_new_failures "$name"
        progress+="${progress:+, }$(describe_progress "$name")"
      done
      announce "tests done: $progress${waiting[*]:+; then ${waiting[*]}}"
      for name in "${!running[@]}"; do watch_for_hang "$name"; done
    fi
  done
}

# add_failure WHAT COMMAND
add_failure() { failures+=("[FAIL] $1"$'\n'"       $2"); }

# count_program NAME: prints the failures of a program, and adds its results to the totals.
count_program() {
  local log=tests/out/$1.txt part=${1/timing/unit} totals test name bad left choice
  totals=$(grep -E 'Total: [0-9]+, Errors: ' "$log" | tail -1 || true)
  if [ -z "$totals" ]; then
    grep -vE '\[(STARTING|FINISHED)\]' "$log" | tail -40 || true
    add_failure "$1 ended without a result; see $log" "$invocation"
    failed=$((failed + 1))
    return
  fi
  number() { grep -oE "$1: [0-9]+" <<<"$totals" | grep -oE '[0-9]+' || echo 0; }
  bad=$(($(number Errors) + $(number Failed))) left=$(($(number Skipped) + $(number 'Not Run')))
  passed=$((passed + $(number Total) - $(number Failed) - left)) failed=$((failed + bad)) skipped=$((skipped + left))
  # The line after each skipped test is its reason.
  mapfile -t -O ${#skip_reasons[@]} skip_reasons < <(sed -n '/\[SKIP\]$/{n;s/^ *//p;}' "$log")
  [ $bad -gt 0 ] || return 0
  choice="--only $part"
  [ -z "$module" ] || choice="--module $module"
  echo "== failures of $1"
  sed -E '/\[(STARTING|FINISHED)\]/d; /^  (Discover|Starting|Finished)/d; /\[SKIP\]$/{N;d;}' "$log"
  while read -r test; do
    # The name of the class and the method, without type arguments and the values of a theory.
    name=$(sed -E 's/^Broadsheet\.Tests\.[A-Za-z]+\.//; s/[(<].*//' <<<"$test")
    add_failure "$test" "tests/run $choice --filter $(printf %q "$name")"
  done < <(sed -n 's/ \[FAIL\]$//p' "$log")
  [ "$(number Errors)" = 0 ] || add_failure "$1 had errors outside its tests; see $log" "$invocation"
}

list_tests_of_several_modules() {
  local names
  names=$(sed -n 's|.*<Compile Remove=".*/\(.*Tests\)\.cs".*|\1|p' "tests/Modules/$module.csproj" | xargs)
  [ -z "$names" ] || echo "== these need another module, and run with --only unit: $names"
}

report() {
  local name count reason expected='Cannot mount a tmpfs|No Docker engine|BROADSHEET_TEST_(HOST|NAMESPACE)'
  for name in "${finished[@]}"; do count_program "$name"; done
  # CI allows only the skips that this script cannot prevent: a privilege, Docker, a running site, the corpora.
  [ -n "${BROADSHEET_CORPORA:-}" ] || expected+='|BROADSHEET_CORPORA'
  if [ ${#skip_reasons[@]} -gt 0 ]; then
    echo "== skipped (tests/out/*.txt names the tests)"
    while read -r count reason; do
      echo "$count: $reason"
      if is_ci && [[ ! $reason =~ $expected ]]; then
        add_failure "$count skipped, which CI does not allow: $reason" "grep -B1 -F '${reason:0:30}' tests/out/*.txt"
        failed=$((failed + count)) skipped=$((skipped - count))
      fi
    done < <(printf '%s\n' "${skip_reasons[@]}" | sort | uniq -c)
  fi
  if [ $((passed + failed + skipped)) = 0 ]; then
    failures+=("[FAIL] No test's name contains $filter.")
    [ "$level" != gate ] || failures+=("       Only the tests of --gate were searched.")
    failed=1
  fi
  [ -z "$module" ] || list_tests_of_several_modules
  report_cost
  announce "done${shard:+: shard $shard of --$level}"
  [ ${#failures[@]} = 0 ] || printf '%s\n' "${failures[@]}"
  echo "$passed passed, $failed failed, $skipped skipped"
  [ $failed = 0 ]
}
