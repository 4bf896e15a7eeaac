# shellcheck shell=bash
# Knows which files the results of a test project depend on. The deep tier resumes by them, and --changed selects by them.
# All paths are relative to the checkout, which must be the current directory.

# Files below these paths count only for the projects that use them. Any other file counts for all projects.
selective_paths='(src|benchmarks|tools|packaging|monitoring|docs/pictures|\.ci|\.github)/'
selective_paths+='|tests/[^/]+/|tests/coverage\.|(docs/.*|[^/]+)\.md$'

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
  # The published program and the packages are made from everything.
  if [[ -n $(find_mentions 'MASSIF_TEST_(PROGRAM|PACKAGES)' "${test_folders[@]}") ]]; then echo '^(src|benchmarks|packaging)/'; fi
}

# Reads paths, one per line, and prints those on which a test project depends.
select_inputs() { # project
  local patterns
  patterns=$(input_patterns "$1" | paste -sd '|')
  SELECTIVE="^($selective_paths)" USED=$patterns awk '$0 !~ ENVIRON["SELECTIVE"] || $0 ~ ENVIRON["USED"]'
}

list_checkout() {
  find . \( -name .git -o -name .build -o -name bin -o -name obj -o -name TestResults \) -prune -o -type f -printf '%P\n' | LC_ALL=C sort
}

# Reads paths, one per line, and prints a hash of their names, contents and modes, and of the settings of the tests.
hash_inputs() {
  local files file
  mapfile -t files
  {
    env | grep '^MASSIF_TEST_' | LC_ALL=C sort || true
    for file in "${files[@]}"; do [[ ! -x $file ]] || echo "executable $file"; done
    printf '%s\0' "${files[@]}" | xargs -0 sha256sum --
  } | sha256sum | cut -c1-32
}

# Prints the paths that differ from a commit, including uncommitted and untracked ones. A renamed file has both of its names.
list_changes() { # commit
  git -c core.quotePath=false diff --name-only --no-renames "$1" --
  git -c core.quotePath=false ls-files --others --exclude-standard
}
