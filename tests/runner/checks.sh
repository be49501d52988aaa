# shellcheck shell=bash
# Part of tests/run: the formatter, the linters and the check of the logs. Each counts as one test.

# run_check REMEDY COMMAND …
run_check() {
  if "${@:2}"; then
    passed=$((passed + 1))
  else
    add_failure "${*:2}" "$1"
    failed=$((failed + 1))
  fi
}

# run_lint KIND PROGRAM ADVICE: runs a check of tests/lint if its program is there.
run_lint() {
  if has "$2"; then
    run_check "tests/run --only format" tests/lint "$1"
  else
    skip_reasons+=("$3")
    skipped=$((skipped + 1))
  fi
}

check_format() { dotnet tool restore >/dev/null && dotnet csharpier check .; }

# A request can get the right response and still leave a stack trace for the operator.
# Sites whose data a test has damaged have a marker file.
check_logs() {
  local log found=0
  for log in tests/out/*/*.log; do
    [[ $log != tests/out/servers/* && -f $log && ! -e ${log%/*}/damaged-on-purpose ]] || continue
    ! grep -HE -m 2 'An unhandled exception|^Unhandled exception' "$log" | cut -c 1-300 | grep . || found=1
  done
  return $found
}

run_checks() {
  local eslint=''
  announce "format and lint"
  run_check "dotnet csharpier format ." check_format
  run_lint shell shellcheck "No shellcheck on PATH: install it."
  PATH=$PATH:${BROADSHEET_TEST_BACKING:-$BROADSHEET_TEST_CACHE/backing}/bin \
    run_lint workflows actionlint "No actionlint on PATH: install it, or micromamba."
  ! has node || eslint=tests/client/node_modules/.bin/eslint
  run_lint javascript "$eslint" "No ESLint: install Node.js 20.19 or later, with npm."
}
