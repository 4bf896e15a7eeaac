# shellcheck shell=bash
# Knows which files the results of a test project depend on. The deep tier resumes by them, and --changed selects by them.
# All paths are relative to the checkout, which must be the current directory.

# Files below these paths count only for the projects that use them. Any other file counts for all projects.
selective_paths='(src|benchmarks|tools|packaging|monitoring|docs/pictures|\.ci|\.github)/'
selective_paths+='|tests/[^/]+/|tests/coverage\.|tests/failing-seeds\.|(docs/.*|[^/]+)\.md$'

untracked_folders='\./(\.git|\.build|\.idea|\.vs|\.vscode|dist)|.*/(bin|obj|TestResults)'

# Prints the folder of a project, and those of all projects that it references, directly or not.
referenced_folders() { # folder
  local pending=("$1" tests/Harness) seen=' ' folder reference
  while (( ${#pending[@]} )); do
    folder=${pending[0]}
    pending=("${pending[@]:1}")
    [[ -d $folder && $seen != *" $folder "* ]] || continue
    seen+="$folder "
    echo "$folder"
    while read -r reference; do
      pending+=("$(realpath -ms --relative-to=. "$folder/$reference")")
    done < <(sed -nE 's|.*<ProjectReference Include="([^"]*)/[^/"]*".*|\1|p' "$folder"/*.csproj)
  done
}

# Prints each match of a pattern in the sources and project files of some folders, once.
find_mentions() { # pattern, folders...
  grep -rhoE --include='*.cs' --include='*.csproj' --exclude-dir={bin,obj} "$@" | LC_ALL=C sort -u || true
}

# Prints patterns for the selective paths that a test project uses: its projects, and whatever its test code names.
input_patterns() { # project
  local folders test_folders
  mapfile -t folders < <(referenced_folders "tests/$1")
  mapfile -t test_folders < <(printf '%s\n' "${folders[@]}" | grep '^tests/')
  printf '^%s/\n' "${folders[@]}"
  find_mentions '[A-Za-z0-9_-]+\.md\b' "${test_folders[@]}" | sed 's|.*|(^\|/)&$|'
  find_mentions '"docs", "[a-z]+"\)' "${test_folders[@]}" | sed 's|.*"\(.*\)").*|^docs/\1/|'
  find_mentions '[A-Za-z.]+\.Tests[/"]' "${test_folders[@]}" | sed 's|\(.*\).|^tests/\1/|'
  find_mentions '["/](benchmarks|packaging|monitoring|\.ci|\.github)[/"]' "${test_folders[@]}" | sed 's|.\(.*\).|^\1/|'
  # The harness defines the sweeps, and every project references it.
  if [[ -n $(find_mentions 'SeedSweep' "tests/$1") ]]; then echo '^tests/failing-seeds\.'; fi
  # The published program and the packages are made from everything.
  if [[ -n $(find_mentions 'MASSIF_TEST_(PROGRAM|PACKAGES)' "${test_folders[@]}") ]]; then echo '^(src|benchmarks|packaging)/'; fi
}

# Reads paths, one per line, and prints those on which a test project depends.
select_inputs() { # project
  local patterns
  patterns=$(input_patterns "$1" | paste -sd '|')
  SELECTIVE="^($selective_paths)" USED=$patterns awk '$0 !~ ENVIRON["SELECTIVE"] || $0 ~ ENVIRON["USED"]'
}

# Sets $snapshot to a line for each file: its hash, a flag for executables, a tab and its path. It must precede the build,
# so that a file that is edited during a run does not inherit the passes of the program that was built without the edit.
take_snapshot() {
  snapshot=$(
    find . -regextype posix-extended -regex "$untracked_folders" -prune -o -type f -printf '%P\0' |
      LC_ALL=C sort -z | xargs -0 sha256sum --zero -- | tr '\0' '\n' |
      while IFS= read -r line; do
        if [[ -x ${line:66} ]]; then flag=x; else flag=-; fi
        printf '%s%s\t%s\n' "${line:0:64}" "$flag" "${line:66}"
      done
  )
  # Only the user's, because those of the launcher depend on the filter. Leaving out a test changes no other result.
  settings=$(env | grep '^MASSIF_TEST_' | grep -v '^MASSIF_TEST_EXCLUDE=' | LC_ALL=C sort || true)
}

list_checkout() { cut -f 2- <<<"$snapshot"; }

# Reads paths, one per line, and prints a hash of their names, contents and modes, and of the settings of the tests.
hash_inputs() {
  {
    echo "$settings"
    awk -F '\t' 'FILENAME == "-" { is_input[$0] = 1; next } $2 in is_input' - <(echo "$snapshot")
  } | sha256sum | cut -c1-32
}

# Prints the paths that differ from a commit, including uncommitted and untracked ones. A renamed file has both of its names.
list_changes() { # commit
  git -c core.quotePath=false diff --name-only --no-renames "$1" --
  git -c core.quotePath=false ls-files --others --exclude-standard
}
