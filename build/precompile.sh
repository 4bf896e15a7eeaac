# shellcheck shell=bash disable=SC2154 # Sourced by the launcher, which sets $root, $dotnet and $massif.
# Mirrors the built program in .build/readytorun, with native code for the assemblies that nodes use and links to all other files.
# Each assembly is compiled on its own, so its code stays valid when another assembly or the runtime changes.

is_precompiled_kind() { # file name
  case $1 in
    Massif.Simulation.dll | Massif.RuleLanguages.dll) return 1 ;;
    massif*.dll | Massif.*.dll | Akka.dll | Akka.Hosting.dll | YamlDotNet.dll | ZstdSharp.dll | K4os.Compression.LZ4.dll) ;;
    NSec.Cryptography.dll | System.CommandLine.dll | System.Configuration.ConfigurationManager.dll | System.IO.Hashing.dll) ;;
    DuckDB.NET.*.dll) ;; # Each SQL statement starts a process.
    Microsoft.Extensions.*.dll) ;; # These replace the precompiled ones of an older runtime.
    *) return 1 ;;
  esac
}

# Sets $stale to the names of the files that the mirror lacks. A compiled assembly has the modification time of its source.
find_stale() { # source directory, mirror
  local file copy
  stale=()
  for file in "$1"/*; do
    copy=$2/${file##*/}
    if [[ ! -e $copy || $copy -nt $file || $copy -ot $file ]]; then stale+=("${file##*/}"); fi
  done
}

update_mirror() { # compiler, source directory, mirror
  local crossgen=$1 from=$2 to=$3 name directory runtime references=() told=
  while read -r name runtime directory; do
    # The list is in ascending order, and the compiler uses the first reference with a given name.
    if [[ $runtime == 11.* ]]; then references=(-r "${directory:1:-1}/$runtime/*.dll" ${references[@]+"${references[@]}"}); fi
  done < <("$dotnet" --list-runtimes)
  mkdir -p "$to" || return
  for name in "${stale[@]}"; do
    if ! is_precompiled_kind "$name"; then
      ln -sfn "../../${massif%/*}/$name" "$to/$name" || return
      continue
    fi
    [[ -n $told ]] || say "precompiling for a faster startup (MASSIF_PRECOMPILE=0 skips this)"
    told=1
    # Taken first, because a build may replace the source while it is being compiled.
    mkdir -p "$to/.part" && touch -r "$from/$name" "$to/.part/time" || return
    if ! "$crossgen" "$from/$name" -o "$to/.part/$name" -O -r "$from/*.dll" ${references[@]+"${references[@]}"} >&2; then
      say "warning: $name could not be precompiled and will start more slowly"
      cp "$from/$name" "$to/.part/$name" || return
    fi
    # Renamed into place, because running nodes have the old file mapped.
    touch -r "$to/.part/time" "$to/.part/$name" && mv -f "$to/.part/$name" "$to/$name" || return
  done
}

# Points $massif to the precompiled program. Leaves it alone if there is no compiler or the mirror cannot be written.
precompile() {
  local from=$root/${massif%/*} to=$root/.build/readytorun record=$root/src/Cli/obj/crossgen.path crossgen stale code=0
  [[ ${MASSIF_PRECOMPILE:-} != 0 && -f $record ]] || return 0
  find_stale "$from" "$to"
  if (( ${#stale[@]} )); then
    crossgen=$(<"$record")
    [[ -x $crossgen && -w $root/.build ]] || return 0
    lock
    find_stale "$from" "$to" # Another process may just have done the work.
    (( ! ${#stale[@]} )) || update_mirror "$crossgen" "$from" "$to" || code=1
    unlock
  fi
  if (( code == 0 )); then massif=.build/readytorun/massif.dll; fi
}
