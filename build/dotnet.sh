# shellcheck shell=bash
# Finds the .NET SDK and prepares its environment. Sourced by the launcher and the packaging scripts, which set $root to the checkout.
: "${root:?}"

say() { echo "massif: $*" >&2; }

no_sdk() {
  say "$1"
  cat >&2 <<'TEXT'

Massif needs the .NET 11 SDK. Install it with one of these, then run the same command again:

  Ubuntu         sudo apt-get update && sudo apt-get install -y dotnet-sdk-11.0
  Debian         . /etc/os-release && curl -fsSLo /tmp/ms.deb "https://packages.microsoft.com/config/debian/$VERSION_ID/packages-microsoft-prod.deb" \
                   && sudo dpkg -i /tmp/ms.deb && sudo apt-get update && sudo apt-get install -y dotnet-sdk-11.0
  Fedora         sudo dnf install -y dotnet-sdk-11.0
  macOS          brew install --cask dotnet-sdk
  anywhere else  curl -fsSL https://dot.net/v1/dotnet-install.sh | bash -s -- --channel 11.0
                 (needs no root; installs to ~/.dotnet, where Massif finds it)
TEXT
  exit 2
}

find_dotnet() { # Sets $dotnet.
  local candidate
  for candidate in "$(command -v dotnet || true)" "${DOTNET_ROOT:-/nonexistent}/dotnet" "${HOME:-/nonexistent}/.dotnet/dotnet"; do
    if [[ -x $candidate ]]; then dotnet=$candidate; return; fi
  done
  no_sdk "dotnet was not found."
}

# The SDK and NuGet write to the home directory. If that is read-only or missing, they get one in the checkout.
use_writable_home() {
  [[ ! -w ${HOME:-/nonexistent} && -z ${DOTNET_CLI_HOME:-} ]] || return 0
  export DOTNET_CLI_HOME=$root/.build/home
  mkdir -p "$DOTNET_CLI_HOME" 2>/dev/null && [[ -w $DOTNET_CLI_HOME ]] && return
  say "neither the home directory (${HOME:-not set}) nor the checkout is writable; set DOTNET_CLI_HOME to a writable directory"
  exit 2
}

check_sdk() { # In the checkout, because global.json determines the allowed SDKs.
  use_writable_home
  (cd "$root" && "$dotnet" --version >/dev/null 2>&1) ||
    no_sdk "the SDK is too old or missing: found $("$dotnet" --list-sdks 2>/dev/null | sed 's/ .*//' | tr '\n' ' ')"
}

# Runs a command of the SDK in the checkout. The compiler is short-lived, so it runs faster without these two features of the runtime.
sdk() (
  [[ -w ${HOME:-/nonexistent} ]] || export HOME=${DOTNET_CLI_HOME:-} # The runtime keeps its named mutexes there.
  cd "$root" && DOTNET_TieredPGO=0 DOTNET_EnableWriteXorExecute=0 "$dotnet" "$@"
)

export DOTNET_NOLOGO=1 DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_SKIP_FIRST_TIME_EXPERIENCE=1
