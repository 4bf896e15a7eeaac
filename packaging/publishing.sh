# shellcheck shell=bash disable=SC2034 # Sourced by publish and publish-agent, which use $runtime.

prepare_output() { # directory; sets $out and $runtime
  case $(uname -sm) in
    "Linux x86_64") runtime=linux-x64 ;;
    "Linux aarch64") runtime=linux-arm64 ;;
    *) say "packages can be built only on Linux for x86_64 or aarch64, not on $(uname -sm)"; exit 2 ;;
  esac
  find_dotnet
  check_sdk
  mkdir -p "$1"
  out=$(cd "$1" && pwd)
  [[ -z $(ls -A "$out") ]] || { say "$out is not empty"; exit 2; }
  umask 022
  track_processes
  trap stop_tracked_processes EXIT
}

write_manuals() {
  mkdir "$out/man" "$out/completions"
  "$out/massif" help --man "$out/man" >/dev/null
  "$out/massif" completion bash >"$out/completions/massif.bash"
  "$out/massif" completion zsh >"$out/completions/massif.zsh"
  "$out/massif" completion fish >"$out/completions/massif.fish"
}

# Prints the license of each NuGet package in a program, as the package states it.
package_notices() { # its deps.json
  local cache package file
  cache=$(sdk nuget locals global-packages --list --force-english-output | sed 's/^global-packages: //')
  echo "Massif includes the following third-party software."
  sed -nE 's/^ *"path": "(.*)",?$/\1/p; s/^ *"runtimepack\.([^"]*)": \{$/\L\1/p' "$1" | sort -u | while read -r package; do
    printf '\n==== %s ====\n' "$package"
    sed -nE 's/.*<(authors|copyright|license|licenseUrl|projectUrl)( [^>]*)?>([^<]*)<.*/\1: \3/p' "$cache/$package"/*.nuspec
    while read -r file; do echo; cat "$file"; done < <(find "$cache/$package" -maxdepth 1 -iregex '.*/\(licen[sc]e\|third.?party\)[^/]*' | sort)
  done
}
