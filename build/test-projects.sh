# shellcheck shell=bash disable=SC2154 # Sourced by tests.sh, which sets $dotnet, $results, $tier, $fail_skips and the counts.
# Runs test projects side by side, and counts their results.

# Sets $record to the file in which a project's tests note that they have passed. See tests/Harness/ResumingFramework.cs.
find_record() { # project, phase
  local directory
  record=
  [[ $tier == Deep ]] || return 0
  directory=$passes/$1/$(list_checkout | select_inputs "$1" | hash_inputs)
  if [[ ! -d $directory ]]; then
    rm -rf "${passes:?}/$1"
    mkdir -p "$directory"
  fi
  record=$directory/$2
  (( !restart )) || rm -f "$record"
  [[ ! -s $record ]] || say "resuming $1: what has passed on the same files is counted, but not run again (--restart runs it)"
}

run_project() { # project, phase, niceness, filter expression
  local log=$results/$1.$2.log began=$SECONDS record
  find_record "$1" "$2"
  # Optimizing the processes of VSTest would take longer than their work. The tests get their own threshold from tests.runsettings.
  # Not into a pipe, which a leftover process would keep open.
  MASSIF_TEST_TIER=$tier MASSIF_TEST_PASSED=$record DOTNET_TC_CallCountThreshold=FFFF DOTNET_EnableWriteXorExecute=0 \
    nice -n "$3" "$dotnet" test "tests/$1/bin/Release/net11.0/Massif.$1.dll" --nologo --settings tests/tests.runsettings \
    --results-directory "$results" --logger "trx;LogFileName=$1.$2.trx" --filter "$4" -- "xUnit.FailSkips=$fail_skips" >"$log" 2>&1 ||
    echo "exit code $?" >>"$log"
  note_duration "$1.$2" "$began"
  grep -vE '^($|No test matches|Starting test execution|A total of|VSTest version|Test run for|Results File|Data collector .* All tests finished)' \
    "$log" || true
}

# Must run in a subshell that has started nothing else, because the processor time is that of all its children.
note_duration() { # name, start in $SECONDS
  times >"$results/$1.times"
  awk -F '[ms ]' -v name="$1" -v wall=$((SECONDS - $2)) \
    'NR == 2 { printf "%s\t%d s\t%d s of processor time\n", name, wall, 60 * ($1 + $4) + $2 + $5 }' \
    "$results/$1.times" >>"$results/durations.tsv"
  rm "$results/$1.times"
}

# Starts lanes in the background. Each lane takes the next project that no other has claimed.
start_lanes() { # phase, lanes, niceness, filter expression, projects...
  local phase=$1 lanes=$2 niceness=$3 expression=$4 project lane selection; shift 4
  (( $# )) || return 0
  for (( lane = 0; lane < lanes; lane++ )); do
    (
      trap - INT QUIT # A background job would ignore these, and so would the programs under test.
      for project; do
        mkdir "$results/$project.$phase.claimed" 2>/dev/null || continue
        selection=$expression
        if [[ $phase == cpu ]] && ! only_computes "$project"; then selection+='&Load=Cpu'; fi
        (run_project "$project" "$phase" "$niceness" "$selection")
      done
    ) &
  done
}

# Waits for all lanes, and adds their results to the counts.
finish_lanes() {
  local claim name projects=()
  wait # Also for publishing, whose processes are no leftovers.
  for claim in "$results"/*.claimed; do
    [[ -d $claim ]] || continue
    rmdir "$claim"
    name=$(basename "$claim" .claimed)
    count_log "$results/$name.log"
    projects+=("$name")
  done
  check_leftovers "${projects[*]:-}" && return
  failed=$((failed + 1))
  # Any of these tests may have left the process, so a resumed run must not skip them.
  [[ $tier != Deep ]] || for name in "${projects[@]}"; do rm -f "$passes/${name%.*}"/*/"${name##*.}"; done
}

count_log() { # file
  local line before=$failed counts='^[A-Z][a-z]+! +- Failed: +([0-9]+), Passed: +([0-9]+), Skipped: +([0-9]+)'
  while IFS= read -r line; do
    if [[ $line =~ $counts ]]; then
      failed=$((failed + BASH_REMATCH[1])) passed=$((passed + BASH_REMATCH[2])) skipped=$((skipped + BASH_REMATCH[3]))
    elif [[ $line =~ ^([0-9]+)\ passed,\ ([0-9]+)\ failed$ && $1 == */mutants.log ]]; then
      passed=$((passed + BASH_REMATCH[1])) failed=$((failed + BASH_REMATCH[2]))
    elif [[ $line == "exit code "* ]] && (( failed == before )); then
      failed=$((failed + 1)) # A test process that crashed or hung counts as failed.
    fi
  done <"$1"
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
