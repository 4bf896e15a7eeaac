#!/bin/sh
# The steps that the maintainer scripts of the .deb and the .rpm share. packaging/build puts this text at the top of each script.
set -e

program=/usr/libexec/massif/massif
stopped_units=/run/massif-stopped-units

has_systemd() { [ -d /run/systemd/system ]; }

# Runs each step to its end, and succeeds. rpm cannot roll back, and a failed scriptlet would keep it from removing the package.
finish() {
  for step; do "$step" || echo "massif: the step $step failed" >&2; done
}

# install.sh puts its units in /etc/systemd/system, where they would silently override those of the package.
reject_manual_installation() {
  [ ! -e "$program" ] || return 0
  found=
  for file in /usr/bin/massif /etc/systemd/system/massif-*@.service /etc/systemd/system/massif-*@.timer \
    /etc/systemd/system/massif-agent.service; do
    if [ -f "$file" ]; then found="$found $file"; fi
  done
  [ -n "$found" ] || return 0
  cat >&2 <<TEXT
massif: Massif is already installed with install.sh. Nothing was changed.
To switch to the package, stop the nodes and remove the old program link and units. The data in /etc/massif stays.
  systemctl stop 'massif-*'
  rm$found
Then install the package again and start the nodes.
TEXT
  exit 1
}

# A running node loads parts of the program on demand, so its files must not be replaced. Only units can be restarted from here.
reject_unmanaged_nodes() {
  found=
  for process in /proc/[0-9]*; do
    # shellcheck disable=SC3013 # dash and bash have -ef. It does not match the same path in a container.
    [ "$process/exe" -ef "$program" ] || continue
    if grep -qE '/massif-([a-z]+@[^/]+|agent)\.service' "$process/cgroup" 2>/dev/null; then continue; fi
    command=$(tr '\0' '\n' <"$process/cmdline" 2>/dev/null | sed -n 2p)
    case $command in core | edge | relay | gateway | member | agent | console | up | ledger | warden)
      found="$found ${process#/proc/} ($command)" ;;
    esac
  done
  [ -n "$found" ] || return 0
  echo "massif: these processes run the installed version outside the units of the package:$found" >&2
  echo "Stop them and try again. Nothing was changed." >&2
  exit 1
}

# The directories of removed wardens and copies for other machines do not count. Without systemd, there is no way to tell.
is_warden_in_use() {
  ! has_systemd || systemctl is-enabled --quiet "massif-warden@${1##*/}" 2>/dev/null ||
    systemctl is-active "massif-warden@${1##*/}" | grep -q '^activ'
}

# A warden would not start its node from a release that the domain does not allow. packaging/build adds write_release_list.
reject_disallowed_release() {
  [ -f "${program%/*}/SHA256SUMS" ] && [ -z "${MASSIF_SKIP_RELEASE_CHECK:-}" ] || return 0
  for settings in /etc/massif/wardens/*/warden.yaml; do
    [ -f "$settings" ] || continue
    is_warden_in_use "${settings%/*}" || continue
    list=$(mktemp -d)
    (cd "$list" && write_release_list)
    allowed=yes
    "$program" release verify "$list" --list-only --warden "${settings%/*}" || allowed=
    rm -r "$list"
    [ -z "$allowed" ] || continue
    echo "massif: the warden in ${settings%/*} would not start this release. Nothing was changed." >&2
    echo "Sign or allow it first; see /usr/share/doc/massif/docs/operate/upgrade.md." >&2
    exit 1
  done
}

# Stops the running units and records them for start_stopped_units.
stop_units() {
  has_systemd || return 0
  units=$(systemctl list-units --plain --no-legend --state=active,activating 'massif-*@*.service' 'massif-*@*.timer' massif-agent.service |
    cut -d ' ' -f 1 | sed '/^massif-supervised@/d') # Wardens stop and start these.
  [ -n "$units" ] || return 0
  # A timer starts the next backup, and the start of a node its attestation.
  echo "$units" | sed '/^massif-backup@.*\.service$/d; /^massif-attest@/d' >>"$stopped_units"
  echo "$units" | xargs echo "massif: stopping"
  echo "$units" | xargs systemctl stop
}

start_stopped_units() {
  has_systemd || return 0
  systemctl daemon-reload
  [ -f "$stopped_units" ] || return 0
  sort -u "$stopped_units" | xargs echo "massif: starting"
  sort -u "$stopped_units" | xargs -r systemctl start || echo "massif: a unit did not start; see systemctl status 'massif-*'" >&2
  rm "$stopped_units"
}

before_unpacking() {
  reject_manual_installation
  reject_unmanaged_nodes
  reject_disallowed_release
  stop_units
}

create_user() {
  getent group massif >/dev/null || groupadd --system massif
  getent passwd massif >/dev/null ||
    useradd --system --gid massif --no-create-home --home-dir /nonexistent --shell /usr/sbin/nologin massif
}

before_removal() {
  stop_units
  rm -f "$stopped_units"
}

# Keys, events and the user who owns them are never removed.
after_removal() {
  if has_systemd; then systemctl daemon-reload; fi
  for directory in /etc/massif /var/lib/massif-agent /var/lib/massif-holder /var/lib/massif-refresh /var/log/massif; do
    if [ -n "$(find "$directory" -type f 2>/dev/null | head -n 1)" ]; then echo "massif: keeping the data in $directory"; fi
  done
}

disable_units() {
  [ -e /usr/bin/massif ] || rm -f /etc/systemd/system/multi-user.target.wants/massif-*@*.service \
    /etc/systemd/system/multi-user.target.wants/massif-agent.service /etc/systemd/system/timers.target.wants/massif-*@*.timer
}
