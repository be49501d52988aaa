# shellcheck shell=bash disable=SC2154 # tests/run sets the options.
# Part of tests/run: the formatter, the linters, and the checks of logs, modules and packages. Each counts as one
# test.

# run_check REMEDY COMMAND …
run_check() {
  if "${@:2}"; then
    passed=$((passed + 1))
  else
    add_failure "${*:2}" "$1"
    failed=$((failed + 1))
  fi
}

# skip_check REASON
skip_check() {
  skip_reasons+=("$1")
  skipped=$((skipped + 1))
}

# run_lint KIND PROGRAM ADVICE: runs a check of tests/lint if its program is there.
run_lint() {
  if has "$2"; then
    run_check "tests/run --only format" tests/lint "$1"
  else
    skip_check "$3"
  fi
}

check_format() { dotnet tool restore >/dev/null && dotnet csharpier check .; }

# A request can get the right response and still leave a stack trace for the operator.
# Sites whose data a test has damaged have a marker file.
check_logs() {
  local log found=0
  # A job that an outage has failed is logged without the type of its exception.
  local faults='An unhandled exception|^Unhandled exception|The job [^ ]+ failed; trying again( |.*exception.type)'
  for log in tests/out/*/*.log; do
    [[ $log != tests/out/servers/* && -f $log && ! -e ${log%/*}/damaged-on-purpose ]] || continue
    ! grep -HE -m 2 "$faults" "$log" | cut -c 1-300 | grep . || found=1
  done
  return $found
}

# Every run of .ci/run must test these, whichever shard it gets.
check_guarantees() {
  local guarantee guarded is_complete=1
  guarded=$(level=quick query_suite endtoend traits; query_suite endtoend traits)
  for guarantee in kill embargo paywall rights crash restore one-mail-per-reader amount-charged; do
    if ! grep -q "^\"guards\": .*\"$guarantee\"" <<<"$guarded"; then
      echo "No test of the gate guards: $guarantee"
      is_complete=0
    fi
  done
  [ $is_complete = 1 ]
}

run_checks() {
  local eslint=''
  announce "format and lint"
  run_check "dotnet csharpier format ." check_format
  run_lint shell shellcheck "No shellcheck on PATH: install it."
  PATH=$PATH:${BROADSHEET_TEST_BACKING:-$BROADSHEET_TEST_CACHE/backing}/bin \
    run_lint workflows actionlint "No actionlint on PATH: install it, or micromamba."
  ! has node || eslint=tests/client/node_modules/.bin/eslint
  run_lint javascript "$eslint" "No ESLint: install Node.js 26 or later, with npm."
}

check_modules() {
  announce "compiling the unit tests of each module"
  run_check "Add the missing reference or file to its project in tests/Modules, as tests/README.md describes." \
    dotnet build tests/Modules/All.proj -c "$configuration" -v quiet -p:CompileOnly=true
}

# Building the packages compiles the product twice more, so only --long does that.
check_packages() {
  local platform=linux-x64 folder=tests/out/packages again='tests/run --only packages --long' kind
  [ "$(uname -m)" != aarch64 ] || platform=linux-arm64
  announce packages
  if ! has jq || ! has dpkg-deb || [ ! -e .git ]; then
    skip_check "The packages need a git checkout on Debian or Ubuntu, with jq."
    return
  fi
  if [ "$level" != long ]; then
    run_check "tests/run --only packages" deploy/packaging/build --check --platforms $platform
    return
  fi
  run_check "$again" deploy/packaging/build $folder --platforms $platform
  [ -f $folder/SHA256SUMS ] || return 0
  for kind in tool archive git deb; do
    if [ $kind = deb ] && ! timeout 30 docker info >/dev/null 2>&1; then
      skip_check "No Docker engine, in which the .deb is installed."
    else
      run_check "$again" tests/packages/run $folder --only $kind
    fi
  done
}
