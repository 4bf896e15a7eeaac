# shellcheck shell=bash disable=SC2154 # Sourced by tests.sh, which sets $dotnet, $results, $passes and the counts.
# Measures the branch coverage of the fast tier per project, and compares it with tests/coverage.tsv.

# In percentage points. Some branches depend on timing, so two runs of the same code differ slightly.
coverage_tolerance=0.5
coverage_record=tests/coverage.tsv

# Reads paths, and prints those that can change the coverage.
select_coverage_inputs() { grep -vE '^(docs|\.github|\.ci|tests/Mutants)/|^[^/]+\.md$|^tests/failing-seeds\.' || true; }

collect_coverage() { # report
  "$dotnet" tool restore &&
    MASSIF_REWRITE='' DOTNET_COVERAGE_TELEMETRY_OPTOUT=1 "$dotnet" tool run dotnet-coverage collect \
      --settings tests/coverage.config --output-format cobertura --output "$1" -- ./massif test
}

# Reads a Cobertura report, and prints the covered and all branches of each source file.
count_branches() { # report
  ROOT=$PWD awk -v OFS='\t' '
    function attribute(name) { match($0, " " name "=\"[^\"]*"); return substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) }
    /<class / {
      file = attribute("filename")
      if (index(file, ENVIRON["ROOT"] "/") == 1) file = substr(file, length(ENVIRON["ROOT"]) + 2)
      sub(/^\/_\//, "", file) # How a CI build names the checkout.
    }
    /<methods>/ { is_repeated = 1 } # A class lists its lines again after its methods.
    /<\/methods>/ { is_repeated = 0 }
    /condition-coverage=/ && !is_repeated && file ~ /^src\// && file !~ /\/obj\// {
      split(attribute("condition-coverage"), parts, /[(\/)]/)
      covered[file] += parts[2]
      branches[file] += parts[3]
    }
    END { for (file in branches) print file, covered[file], branches[file] }' "$1" | LC_ALL=C sort
}

# Reads the branches of files, and prints the percentage of each project.
sum_by_project() {
  awk -F '\t' '
    { split($1, path, "/"); covered[path[2]] += $2; branches[path[2]] += $3 }
    END { for (project in branches) printf "%s\t%.1f\n", project, 100 * covered[project] / branches[project] }' | LC_ALL=C sort
}

# Prints a line for each project. Fails if one has fallen, or is in only one of the two files.
compare_coverage() { # measured, recorded
  awk -F '\t' -v tolerance="$coverage_tolerance" '
    FILENAME == ARGV[1] { recorded[$1] = $2; next }
    {
      problem = ""
      if (!($1 in recorded)) problem = "  NOT RECORDED"
      else if ($2 < recorded[$1] - tolerance) problem = "  FELL from " recorded[$1] " %"
      printf "%-24s %5.1f %% of branches%s\n", $1, $2, problem
      if (problem) has_failed = 1
      delete recorded[$1]
    }
    END {
      for (project in recorded) { printf "%-24s NOT MEASURED\n", project; has_failed = 1 }
      exit has_failed
    }' "$2" "$1"
}

# Counts as one test. The branches of each file are left in .build/passed/coverage.
check_coverage() {
  local directory files projects
  if [[ $(uname -m) != x86_64 ]]; then
    say "the coverage is not measured, because dotnet-coverage can instrument a running program only on x86_64"
    skipped=$((skipped + 1))
    return
  fi

  directory=$passes/coverage/$(list_checkout | select_coverage_inputs | grep -vxF "$coverage_record" | hash_inputs)
  files=$directory/files.tsv
  projects=$directory/projects.tsv
  if [[ ! -s $projects ]] || (( restart )); then
    say "measuring the coverage of the fast tier"
    rm -rf "${passes:?}/coverage"
    mkdir -p "$directory"
    if ! collect_coverage "$directory/cobertura.xml" >"$results/coverage.log" 2>&1; then
      cat "$results/coverage.log"
      failed=$((failed + 1))
      return
    fi
    count_branches "$directory/cobertura.xml" >"$files"
    sum_by_project <"$files" >"$projects"
  fi

  if [[ ${MASSIF_REWRITE:-} == 1 ]]; then cp "$projects" "$coverage_record"; fi
  if compare_coverage "$projects" "$coverage_record" && [[ -s $projects ]]; then
    passed=$((passed + 1))
  else
    echo "Add tests; ${files#"$PWD"/} has each file. MASSIF_REWRITE=1 ./massif test --deep Coverage records the measured values."
    failed=$((failed + 1))
  fi
}
