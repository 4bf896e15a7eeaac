# shellcheck shell=bash disable=SC2154 # Sourced by the launcher, which sets $root, $dotnet and $program.
# ./massif test [--system | --deep] [FILTER]    The tiers are described in docs/internals/testing.md.
source "$root/build/processes.sh"
source "$root/build/test-inputs.sh"
source "$root/build/test-projects.sh"
source "$root/build/coverage.sh"

passed=0 failed=0 skipped=0
passes=$root/.build/passed

usage() {
  cat <<'TEXT'
Usage: ./massif test [--system | --deep [--restart] [--changed [COMMIT]]] [FILTER]

  (no option)   the fast tier: everything that needs only the .NET SDK
  --system      real processes, a browser, servers and packages; .ci/install installs what they need
  --deep        mutants, seed sweeps, random faults and coverage; skips what has passed on the same files
  --restart     with --deep: run that again too
  --changed     with --deep: only what the changes since COMMIT can affect (default: since origin/HEAD or the upstream branch)
  --published   with --system or --deep: use the program that packaging/publish has put in .build/published
  --build-only  build the tests and run none
  FILTER        part of the name of a test project, class or method; with --deep also Coverage, Mutants or Mutants/NAME
TEXT
}

# These projects only compute. The others have tests with real timeouts, which CPU-bound ones must not delay.
cpu_bound=" Analysis Architecture Cep Conformance Domain Events Get Ledger Mutation Reb.Protocol RuleLanguages Simulation Storage Vault "
# These start first, in this order, so that no lane is left alone with one of them at the end.
longest=(Simulation Integration WebConsole Mis.Edge Mis.Core Archive Cli Packaging Compatibility Ledger Client Reb)

only_computes() { [[ $cpu_bound == *" ${1%.Tests} "* ]]; } # project

mentions() { grep -rqE --include='*.cs' --exclude-dir={bin,obj} "$2" "tests/$1"; } # project, pattern

# Starting a project takes seconds, so a filter starts only those whose sources have its last part.
may_have_test() { grep -rqiF --include='*.cs' --exclude-dir={bin,obj} -e "${2##*.}" "${1%/*}"; } # project file, filter

is_affected() { [[ -z $changes || -n $(select_inputs "$1" <"$changes") ]]; } # project

longest_first() { # project files; prints the names of the projects
  local name file
  for name in "${longest[@]}"; do [[ " $* " != *"/$name.Tests.csproj "* ]] || echo "$name.Tests"; done
  for file; do
    name=$(basename "$file" .csproj)
    [[ " ${longest[*]} " == *" ${name%.Tests} "* ]] || echo "$name"
  done
}

# Nodes start several times faster from the program that the packages ship, so the process tests start that.
publish_program() { # whether to build the packages too
  if (( !published )); then
    rm -rf "$MASSIF_TEST_PROGRAM"
    packaging/publish "$MASSIF_TEST_PROGRAM" 2>"$results/publish.log" || { cat "$results/publish.log"; return 1; }
  fi
  (( $1 )) || return 0
  rm -rf "$MASSIF_TEST_PACKAGES"
  local agent=''
  if (( published )) && [[ -f $MASSIF_TEST_PROGRAM-agent/SHA256SUMS ]]; then agent=$MASSIF_TEST_PROGRAM-agent; fi
  PUBLISHED=$MASSIF_TEST_PROGRAM PUBLISHED_AGENT=$agent AGENT_BUILD=trimmed COMPRESSION=1 \
    packaging/build "$MASSIF_TEST_PACKAGES" >"$results/packages.log" 2>&1 || { cat "$results/packages.log"; return 1; }
}

# Starts publishing in the background, if the projects in $timed need it.
start_publishing() { # filter
  local packs=0
  [[ $tier != Fast && " ${timed[*]:-} " == *" Integration.Tests "* ]] || return 0
  export MASSIF_TEST_PROGRAM=$root/.build/published
  # Without rpmbuild the package tests are skipped.
  if [[ $tier == System && -z $1 && -z ${MASSIF_TEST_PACKAGES:-} ]] && command -v rpmbuild >/dev/null; then
    export MASSIF_TEST_PACKAGES="$root/.build/the packages"
    packs=1
  fi
  { publish_program "$packs" || touch "$results/unpublished"; } &
  publishing=$!
}

# Sets $cpu and $timed to the projects that have tests of each kind in the tier, and adds the filter to $expression if it names tests.
select_projects() { # filter
  local project projects=()
  # A filter that matches projects selects all their tests. Any other filter selects tests by name in all projects.
  for project in tests/*"$1"*/*.Tests.csproj; do [[ ! -f $project ]] || projects+=("$project"); done
  if (( ! ${#projects[@]} )); then
    for project in tests/*/*.Tests.csproj; do ! may_have_test "$project" "$1" || projects+=("$project"); done
    expression+="&FullyQualifiedName~$1"
  fi
  for project in $(longest_first ${projects[@]+"${projects[@]}"}); do
    [[ $tier == Fast ]] || mentions "$project" "Tier\.(FastAnd|AgainIn)?$tier\)" || continue
    is_affected "$project" || continue
    if only_computes "$project"; then cpu+=("$project"); continue; fi
    timed+=("$project")
    if [[ $tier != System ]] && mentions "$project" 'TestLoad\.Cpu\)'; then cpu+=("$project"); fi
  done
}

run_projects() { # filter
  local expression cpu=() timed=() publishing='' cpu_lanes=2 timed_lanes=3 niceness=10
  case $tier in
    Fast) expression='Tier!=System&Tier!=Deep' ;;
    System) expression='Tier=System&Tier!=Deep' cpu_lanes=1 timed_lanes=1 niceness=0 ;; # More at once miss real time limits.
    Deep) expression='(Tier=Deep|Tier=FastAndDeep)' cpu_lanes=1 timed_lanes=1 niceness=0 ;;
  esac
  [[ -z ${MASSIF_TEST_EXCLUDE:-} ]] || expression+="&FullyQualifiedName!~$MASSIF_TEST_EXCLUDE"
  select_projects "$1"
  start_publishing "$1"

  # At a low priority, the fast tests that only compute get the processor time that the others leave idle.
  # The many processes of the system tier would starve them. Those of the deep tier have time budgets, so they run alone.
  [[ $tier != Deep ]] || wait
  start_lanes cpu "$cpu_lanes" "$niceness" "$expression" ${cpu[@]+"${cpu[@]}"}
  if [[ $tier == Deep ]]; then finish_lanes; elif [[ -n $publishing ]]; then wait "$publishing"; fi

  [[ $tier == System ]] || expression+='&Load!=Cpu'
  if [[ -e $results/unpublished ]]; then
    failed=$((failed + 1))
  else
    start_lanes timed "$timed_lanes" 0 "$expression" ${timed[@]+"${timed[@]}"}
  fi
  finish_lanes
}

run_mutants() { # filter
  local arguments=()
  (( !restart )) || arguments+=(--restart)
  [[ -z $changes ]] || arguments+=(--changed-files "$changes")
  [[ -z $1 ]] || arguments+=("$1")
  { "$dotnet" tools/Mutation/bin/Release/net11.0/Massif.Mutation.dll ${arguments[@]+"${arguments[@]}"} 2>&1 || echo "exit code $?"; } |
    tee "$results/mutants.log"
  count_log "$results/mutants.log"
}

run_tier() { # tier, filter
  local tier=$1 filter=$2 results=$root/.build/test-results/$1 fail_skips=false
  # shellcheck disable=SC2034 # run_project reads it.
  if [[ $tier == Fast || ${CI:-} == true ]]; then fail_skips=true; fi
  mkdir -p "${results%/*}"
  exec 8>"$results.lock" # Another run would delete the logs from which this one counts its failures.
  flock -n 8 || { say "another run of this tier is going on, waiting for it"; flock 8; }
  rm -rf "$results"
  mkdir "$results"
  case $tier:$filter in
    Deep:Coverage) check_coverage ;;
    Deep:Mutants) run_mutants '' ;;
    Deep:Mutants/*) run_mutants "${filter#Mutants/}" ;;
    Deep:)
      run_mutants ''
      if [[ -z $changes || -n $(select_coverage_inputs <"$changes") ]]; then check_coverage; fi
      run_projects ''
      ;;
    *) run_projects "$filter" ;;
  esac
  flock --unlock 8
}

# Sets $changes to a file with the paths that differ from a commit.
find_changes() { # commit, or nothing for the branch into which this one is merged
  local base
  if [[ -z $1 ]]; then
    base=$(git merge-base HEAD origin/HEAD 2>/dev/null || git merge-base HEAD '@{upstream}' 2>/dev/null) ||
      { say "this branch has no upstream branch; name a commit: --changed COMMIT"; exit 2; }
  else
    base=$(git rev-parse --verify --quiet "$1^{commit}" 2>/dev/null) ||
      { say "--changed: $1 is not a commit of this checkout; a filter goes before --changed"; exit 2; }
  fi
  changes=$root/.build/changed-files
  mkdir -p "$root/.build"
  list_changes "$base" >"$changes"
  say "files changed since ${base:0:8}: $(wc -l <"$changes")"
}

refuse() { say "$1"; usage >&2; exit 2; }

run_tests() {
  local tiers=() filter='' build_only=0 restart=0 published=0 only_changed=0 since='' changes='' tier
  while (( $# )); do
    case $1 in
      --system) tiers+=(System) ;;
      --deep) tiers+=(Deep) ;;
      --restart) restart=1 ;;
      --changed=*) only_changed=1 since=${1#*=} ;;
      --changed)
        only_changed=1
        if [[ $# -gt 1 && $2 != -* ]]; then since=$2; shift; fi
        ;;
      --published) published=1 ;;
      --build-only) build_only=1 ;;
      -h | --help) usage; exit 0 ;;
      -*) refuse "unknown option $1" ;;
      *) [[ -z $filter ]] || refuse "more than one filter: $filter and $1"; filter=$1 ;;
    esac
    shift
  done
  cd "$root" || exit
  filter=${filter#tests/}
  filter=${filter%/}
  if [[ " ${tiers[*]:-} " != *" Deep "* ]]; then
    (( !restart )) || refuse "--restart needs --deep"
    [[ $filter != Coverage && ${filter%%/*} != Mutants ]] || refuse "$filter needs --deep"
  fi
  if (( only_changed )); then
    [[ ${tiers[*]:-} == Deep ]] || refuse "--changed needs --deep, and no other tier"
    find_changes "$since"
  fi

  track_processes
  trap 'jobs -p | xargs -r kill 2>/dev/null || true; stop_tracked_processes' EXIT
  use_writable_home
  take_snapshot
  build tests Massif.sln "${program[@]}" tests tools Massif.sln || { echo "0 passed, 0 failed"; exit 1; }
  stop_tracked_processes # The compiler server.
  (( !build_only )) || return 0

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

  if (( passed + failed + skipped == 0 )); then
    if [[ -n $changes ]]; then say "the changes affect no selected test"; else say "no test matches \"$filter\""; fi
  fi
  if (( skipped )); then echo "$skipped skipped, because they need root or a program that .ci/install installs"; fi
  echo "$passed passed, $failed failed"
  # A run without any test is a mistake, unless the changes affect none.
  (( !failed )) && { (( passed )) || [[ -n $changes && -z $filter ]]; }
}
