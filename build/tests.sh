# shellcheck shell=bash disable=SC2154 # Sourced by the launcher, which sets $root, $dotnet and $program.
# ./massif test [--system | --deep] [FILTER]    The tiers are described in docs/internals/testing.md.
source "$root/build/processes.sh"

passed=0 failed=0 skipped=0

usage() {
  cat <<'TEXT'
Usage: ./massif test [--system | --deep [--restart]] [FILTER]

  (no option)   the fast tier: everything that needs only the .NET SDK
  --system      real processes, a browser, servers and packages; .ci/install installs what they need
  --deep        mutants, seed sweeps and random faults; skips those that have passed on the same files
  --restart     with --deep: run those again too
  --published   with --system or --deep: use the program that packaging/publish has put in .build/published
  --build-only  build the tests and run none
  FILTER        part of the name of a test project, class or method
TEXT
}

# These projects only compute. The others have tests with real timeouts, which never run beside CPU-bound ones.
cpu_bound=" Analysis Architecture Cep Conformance Domain Events Get Ledger Reb.Protocol RuleLanguages Simulation Storage Vault "
# These start first, in this order, so that no lane is left alone with one of them at the end.
longest=(Simulation Integration Mis.Edge Archive WebConsole Packaging Compatibility Ledger Mis.Core Client Reb)

run_project() { # log name, project, filter expression
  local directory=tests/$2/bin/Release/net10.0 record=
  [[ $tier != Deep || -z $passes ]] || record=$passes/$1
  # Optimizing the processes of VSTest would take longer than their work. The tests get their own threshold from tests.runsettings.
  # Not into a pipe, which a leftover process would keep open.
  MASSIF_TEST_TIER=$tier MASSIF_TEST_PASSED=$record DOTNET_TC_CallCountThreshold=FFFF DOTNET_EnableWriteXorExecute=0 \
    "$dotnet" test "$directory/Massif.$2.dll" --nologo --settings tests/tests.runsettings \
    --results-directory "$results" --logger "trx;LogFileName=$1.trx" --filter "$3" -- "xUnit.FailSkips=$fail_skips" >"$results/$1.log" 2>&1 ||
    echo "exit code $?" >>"$results/$1.log"
  grep -vE '^($|No test matches|Starting test execution|A total of|VSTest version|Test run for|Results File|Data collector .* All tests finished)' \
    "$results/$1.log" || true
}

count() { # log name
  local line before=$failed counts='^[A-Z][a-z]+! +- Failed: +([0-9]+), Passed: +([0-9]+), Skipped: +([0-9]+)'
  while IFS= read -r line; do
    if [[ $line =~ $counts ]]; then
      failed=$((failed + BASH_REMATCH[1])) passed=$((passed + BASH_REMATCH[2])) skipped=$((skipped + BASH_REMATCH[3]))
    elif [[ $line == "exit code "* ]] && (( failed == before )); then
      failed=$((failed + 1)) # A test process that crashed or hung counts as failed.
    fi
  done <"$results/$1.log"
}

# Runs projects in a number of lanes. Each lane takes the next project that no other has claimed.
run_phase() { # phase, lanes, filter expression, projects...
  local phase=$1 lanes=$2 expression=$3 project lane; shift 3
  (( $# )) || return 0
  for (( lane = 0; lane < lanes; lane++ )); do
    (
      trap - INT QUIT # A background job would ignore these, and so would the programs under test.
      for project; do
        mkdir "$results/$project.$phase.claimed" 2>/dev/null || continue
        if [[ $phase == cpu && $cpu_bound != *" ${project%.Tests} "* ]]; then
          run_project "$project.$phase" "$project" "$expression&Load=Cpu"
        else
          run_project "$project.$phase" "$project" "$expression"
        fi
      done
    ) &
  done
  wait # Also for publishing, whose processes are no leftovers.
  for project; do
    rmdir "$results/$project.$phase.claimed"
    count "$project.$phase"
  done
  check_leftovers "$*" && return
  failed=$((failed + 1))
  # Any of these tests may have left the process, so a resumed run must not skip them.
  [[ -z $passes ]] || for project; do rm -f "$passes/$project.$phase"; done
}

# Sets $passes to the directory in which the tests record what has passed on the present files. See tests/Harness/ResumingFramework.cs.
find_passes() { # whether to restart
  local tree records=$root/.build/passed
  tree=$(cd "$root" && { env | grep '^MASSIF_TEST_' || true; find . \( -name .git -o -name .build -o -name bin -o -name obj -o -name TestResults \) -prune \
    -o -type f -perm -u+x -print -exec sha256sum {} + -o -type f -exec sha256sum {} +; } | LC_ALL=C sort | sha256sum)
  passes=$records/${tree%% *}
  if [[ -d $passes ]] && (( !$1 )); then
    say "resuming: tests that have passed on these files are counted, but not run again (--restart runs them)"
  else
    rm -rf "$records"
    mkdir -p "$passes"
  fi
}

# Nodes start several times faster from the program that the packages ship, so the process tests start that.
publish_program() { # whether to build the packages too
  if (( !published )); then
    rm -rf "$MASSIF_TEST_PROGRAM"
    packaging/publish "$MASSIF_TEST_PROGRAM" 2>"$results/publish.log" || { cat "$results/publish.log"; return 1; }
  fi
  (( $1 )) || return 0
  rm -rf "$MASSIF_TEST_PACKAGES"
  PUBLISHED=$MASSIF_TEST_PROGRAM COMPRESSION=1 packaging/build "$MASSIF_TEST_PACKAGES" >"$results/packages.log" 2>&1 ||
    { cat "$results/packages.log"; return 1; }
}

check_leftovers() { # projects
  local process
  for _ in {1..100}; do # A process that was told to stop may need a moment.
    [[ -n $(tracked_processes) ]] || return 0
    sleep 0.1
  done
  for process in $(tracked_processes); do echo "process $process is left from $1: $(tr '\0' ' ' <"/proc/$process/cmdline")"; done
  stop_tracked_processes
  return 1
}

mentions() { grep -rqE --include='*.cs' --exclude-dir={bin,obj} "$2" "tests/$1"; } # project, pattern

longest_first() { # project files; prints the names of the projects
  local name file
  for name in "${longest[@]}"; do [[ " $* " != *"/$name.Tests.csproj "* ]] || echo "$name.Tests"; done
  for file; do
    name=$(basename "$file" .csproj)
    [[ " ${longest[*]} " == *" ${name%.Tests} "* ]] || echo "$name"
  done
}

run_tier() { # tier, filter
  local tier=$1 filter=$2 expression project projects=() cpu=() timed=() lanes=1 fail_skips=false packs=0
  local results=$root/.build/test-results/$1
  case $tier in
    Fast) expression='Tier!=System&Tier!=Deep' lanes=2 fail_skips=true ;;
    System) expression='Tier=System&Tier!=Deep' lanes=2 ;;
    Deep) expression='(Tier=Deep|Tier=FastAndDeep)' ;;
  esac
  if [[ ${CI:-} == true ]]; then fail_skips=true; fi
  # A filter that matches projects selects all their tests. Any other filter selects tests by name in all projects.
  for project in tests/*"$filter"*/*.Tests.csproj; do [[ ! -f $project ]] || projects+=("$project"); done
  if (( ! ${#projects[@]} )); then
    projects=(tests/*/*.Tests.csproj)
    expression+="&FullyQualifiedName~$filter"
  fi
  for project in $(longest_first "${projects[@]}"); do
    [[ $tier == Fast ]] || mentions "$project" "Tier\.(FastAnd)?$tier\)" || continue
    if [[ $cpu_bound == *" ${project%.Tests} "* ]]; then cpu+=("$project"); continue; fi
    timed+=("$project")
    if [[ $tier != System ]] && mentions "$project" 'TestLoad\.Cpu\)'; then cpu+=("$project"); fi
  done
  rm -rf "$results"
  mkdir -p "$results"
  if [[ $tier != Fast && " ${timed[*]:-} " == *" Integration.Tests "* ]]; then
    export MASSIF_TEST_PROGRAM=$root/.build/published
    # Packing is CPU-bound, so it happens before the timed phase. Without rpmbuild the package tests are skipped.
    if [[ $tier == System && -z $filter && -z ${MASSIF_TEST_PACKAGES:-} ]] && command -v rpmbuild >/dev/null; then
      export MASSIF_TEST_PACKAGES="$root/.build/the packages"
      packs=1
    fi
    { publish_program "$packs" || touch "$results/unpublished"; } &
    [[ $tier == System ]] || wait # Much of publishing uses one processor, and so do the few CPU-bound system tests.
  fi
  run_phase cpu "$lanes" "$expression" ${cpu[@]+"${cpu[@]}"}
  wait
  [[ ! -e $results/unpublished ]] || { failed=$((failed + 1)); return; }
  [[ $tier == System ]] || expression+='&Load!=Cpu'
  [[ $tier != Fast ]] || lanes=3 # These tests wait for much of their time.
  run_phase timed "$lanes" "$expression" ${timed[@]+"${timed[@]}"}
}

run_tests() {
  local tiers=() filter='' build_only=0 restart=0 published=0 passes='' argument tier
  for argument; do
    case $argument in
      --system) tiers+=(System) ;;
      --deep) tiers+=(Deep) ;;
      --restart) restart=1 ;;
      --published) published=1 ;;
      --build-only) build_only=1 ;;
      -h | --help) usage; exit 0 ;;
      -*) say "unknown option $argument"; usage >&2; exit 2 ;;
      *) [[ -z $filter ]] || { usage >&2; exit 2; }; filter=$argument ;;
    esac
  done
  track_processes
  trap 'jobs -p | xargs -r kill 2>/dev/null || true; stop_tracked_processes' EXIT
  use_writable_home
  if [[ ${tiers[*]:-} == *Deep* ]]; then find_passes "$restart"; fi
  build tests Massif.sln "${program[@]}" tests Massif.sln || { echo "0 passed, 0 failed"; exit 1; }
  stop_tracked_processes # The compiler server.
  (( !build_only )) || return 0
  cd "$root" || exit
  PATH=$root/.build/syslog-ng/usr/start:$PATH:$root/.build/tools # From .ci/install.
  export DOTNET_CLI_UI_LANGUAGE=en # The counts are read from the output of dotnet.
  if (( ${#tiers[@]} )); then
    for tier in "${tiers[@]}"; do run_tier "$tier" "$filter"; done
  else
    for tier in Fast System Deep; do # A filter may name tests of another tier.
      run_tier "$tier" "$filter"
      if [[ -z $filter ]] || (( passed + failed + skipped )); then break; fi
    done
  fi
  if (( skipped )); then echo "$skipped skipped, because they need root or a program that .ci/install installs"; fi
  echo "$passed passed, $failed failed"
  (( !failed && passed ))
}
