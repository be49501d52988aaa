# shellcheck shell=bash disable=SC2154 # tests/run sets the options.
# Part of tests/run: installs the servers and tools of the chosen parts, and starts each shared server once.

if [ $EUID = 0 ]; then cache=/var/tmp; else cache=${XDG_CACHE_HOME:-$HOME/.cache}; fi
cache=${BROADSHEET_TEST_CACHE:-$cache/broadsheet-tests}
export BROADSHEET_TEST_CACHE=$cache
server_pids=() setup_pid='' container=''
declare -A starting=()

stop_servers() {
  local pid
  for pid in "${server_pids[@]}" $setup_pid; do kill -9 "$pid" 2>/dev/null || true; done
  [ -z "$container" ] || docker rm --force --volumes "$container" >/dev/null
}

install_debian_packages() {
  local packages=() sudo=()
  if wants browser && [ -z "${BROADSHEET_TEST_CHROMIUM:-}" ] && ! has chromium-headless-shell; then
    packages+=(chromium-headless-shell fonts-dejavu-core fonts-noto-core)
  fi
  if wants endtoend browser && ! has ffmpeg; then packages+=(ffmpeg); fi
  if wants format && ! has shellcheck; then packages+=(shellcheck); fi
  if wants endtoend packages && ! has jq; then packages+=(jq); fi
  [ ${#packages[@]} -gt 0 ] || return 0
  echo "Installing ${packages[*]}"
  [ $EUID = 0 ] || sudo=(sudo -n)
  "${sudo[@]}" apt-get -qq update &&
    "${sudo[@]}" env DEBIAN_FRONTEND=noninteractive apt-get -qq install -y --no-install-recommends "${packages[@]}" >/dev/null
}

# provide VARIABLE NAME [VERSION]: fills a folder of the cache with tests/NAME/setup, unless VARIABLE names another.
provide() {
  local folder=$cache/$2${3:+-$3}
  [ -z "${!1:-}" ] || return 0
  if "tests/$2/setup" "$folder" "${@:3}"; then
    printf 'export %s=%q\n' "$1" "$folder" >>tests/out/servers/variables
  else
    echo "tests/$2/setup failed, so the tests that need it are skipped."
  fi
}

# The test of the C# client generates and builds it without a network.
restore_kiota() (
  cd tests/client/csharp && dotnet tool restore >/dev/null && dotnet restore -v quiet
)

# Runs in the background, and leaves what it has found in tests/out/servers/variables.
set_up() {
  if [ $EUID = 0 ] || unshare --user --map-current-user --pid --fork --mount-proc true; then
    provide BROADSHEET_TEST_BACKING backing
  else
    echo "RabbitMQ and MongoDB cannot be started: allow user namespaces, which tests/backing/run needs."
  fi
  if has apt-get; then
    if is_ci; then install_debian_packages || echo "The Debian packages could not be installed."; fi
    if wants endtoend; then
      provide BROADSHEET_TEST_PROMETHEUS prometheus
      provide BROADSHEET_TEST_PROXIES proxies
      if has_long_test PostfixTests; then provide BROADSHEET_TEST_POSTFIX postfix; fi
    fi
  fi
  if wants endtoend; then provide BROADSHEET_TEST_FFMPEG ffmpeg; fi
  if has_long_test BlueskyServerTests; then provide BROADSHEET_TEST_BLUESKY bluesky; fi
  if has_long_test RollingUpgradeTests || has_long_test MirrorRollingTests ||
    has_long_test that_the_last_release_has_filled; then
    provide BROADSHEET_TEST_RELEASE release
  fi
  if has_long_test SoldSubscriptionTests; then provide BROADSHEET_TEST_RELEASE_04 release 8410a463; fi
  if wants endtoend && [ "$level" != gate ]; then restore_kiota || echo "Kiota could not be restored."; fi
  has npm || return 0
  if wants format endtoend; then
    npm ci --prefix tests/client --prefer-offline --engine-strict --silent || echo "npm ci failed in tests/client."
  fi
  if wants format; then
    npm ci --prefix services/Newsroom/Editor --prefer-offline --silent || echo "npm ci failed for the newsroom."
  fi
}

begin_setup() {
  announce "installing servers and tools, once, into $cache"
  : >tests/out/servers/variables
  set_up &
  setup_pid=$!
}

finish_setup() {
  wait "$setup_pid"
  setup_pid=''
  # shellcheck source=/dev/null
  . tests/out/servers/variables
}

# Sets port to the first of four that stay bound until this script ends, as LoopbackPorts.cs does for the tests. Bash
# cannot bind a socket; Perl comes with git.
reserve_port() {
  local holder
  # shellcheck disable=SC2016 # Perl's variables.
  exec {holder}< <(exec perl -MSocket -e '
    sub reserve {
      socket(my $socket, PF_INET, SOCK_STREAM, 0) or die "socket: $!";
      bind($socket, sockaddr_in(shift, INADDR_LOOPBACK)) or return 0;
      setsockopt($socket, SOL_SOCKET, SO_REUSEADDR, 1);
      push @held, $socket;
      (sockaddr_in(getsockname($socket)))[0];
    }
    do { $first = reserve(0) or die "bind: $!" } until 3 == grep { reserve($first + $_) } 1 .. 3;
    $| = 1;
    print "$first\n";
    sleep;' 2>&1)
  server_pids+=($!)
  read -r -u "$holder" port
}

# wait_for_port PORT NAME
wait_for_port() {
  local deadline=$((SECONDS + 300))
  until (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null; do
    [ $SECONDS -lt $deadline ] || { echo "run: $2 did not start; see tests/out/servers/$2.log" >&2; exit 1; }
    sleep 0.2
  done
}

# start_server KIND [ARGUMENT]: starts a server of tests/backing without waiting for it, and sets port.
start_server() {
  reserve_port
  tests/backing/run "$BROADSHEET_TEST_BACKING" "$PWD/tests/out/servers/$1" "$1" "$port" "${@:2}" \
    >"tests/out/servers/$1.log" 2>&1 &
  server_pids+=($!)
  disown
  starting[$1]=$port
}

start_servers() {
  local backing=${BROADSHEET_TEST_BACKING:-}
  [ -z "${BROADSHEET_TEST_SITE:-}" ] || wants unit stores browser || return 0
  if wants stores endtoend browser && [ -z "${BROADSHEET_TEST_MONGODB:-}" ]; then
    port=''
    if [ -n "$backing" ]; then
      IN_MEMORY=1 start_server mongodb
    elif has docker && container=$(docker run --detach --ulimit nofile=64000 --publish 127.0.0.1::27017 mongo:8.0); then
      port=$(docker port "$container" 27017 | sed 's/.*://')
      starting[mongodb]=$port
    fi
    [ -z "$port" ] || export BROADSHEET_TEST_MONGODB="mongodb://127.0.0.1:$port/?directConnection=true"
  fi
  if wants endtoend browser && [ -n "$backing" ]; then
    VIRTUAL_HOSTS=32 start_server rabbitmq
    export BROADSHEET_TEST_RABBITMQ=amqp://guest:guest@127.0.0.1:$port
  fi
  if wants stores && [ -z "${BROADSHEET_TEST_S3:-}" ] && [ -n "$backing" ]; then
    start_server minio secret-of-the-tests
    export BROADSHEET_TEST_S3="s3://broadsheet:secret-of-the-tests@tests?endpoint=http://127.0.0.1:$port"
  fi
  if wants unit && [ -z "${BROADSHEET_TEST_OPENSEARCH:-}" ] && [ -n "$backing" ]; then
    start_server opensearch
    export BROADSHEET_TEST_OPENSEARCH=http://127.0.0.1:$port
  fi
  [ ${#starting[@]} = 0 ] || announce "starting ${!starting[*]}"
}

wait_for_servers() {
  local name
  for name in "${!starting[@]}"; do wait_for_port "${starting[$name]}" "$name"; done
}
