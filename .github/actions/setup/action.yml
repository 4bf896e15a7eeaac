name: Set up
description: Provides what the scripts in .ci expect, which is the .NET SDK and micromamba. They install everything else.
runs:
  using: composite
  steps:
    # The runner's user owns the checkout, but the container runs as root.
    - run: git config --system --add safe.directory '*'
      shell: bash
    # The profile of the runner's Ubuntu also confines rsyslogd in a container, where it then cannot read the files of the tests.
    - if: runner.environment == 'github-hosted'
      run: |
        apparmor=/sys/kernel/security/apparmor
        [[ -d $apparmor ]] || mount -t securityfs securityfs /sys/kernel/security || true
        if grep -qs '^rsyslogd ' "$apparmor/profiles"; then printf rsyslogd >"$apparmor/.remove"; fi
      shell: bash
    - uses: actions/setup-dotnet@a98b56852c35b8e3190ac28c8c2271da59106c68 # v6.0.0
      with:
        global-json-file: global.json
    - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
      with:
        init-shell: none
        generate-run-shell: false
