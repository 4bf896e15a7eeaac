namespace Massif.Packaging.Tests;

/// <summary>What .ci/release does to a repository. A small one has stand-ins for the slow scripts that record and build.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ReleaseScriptTests : IDisposable
{
    // Each stand-in appends its name to the file "calls", and fails while there is a file "NAME-fails".
    private const string Repository = """
        export GIT_CONFIG_GLOBAL=/dev/null outside=$1
        mkdir -p "$1"/repository/{.ci,packaging/helm/massif,tests/Compatibility.Tests/Recorder}
        cp .ci/release "$1/repository/.ci" && cp .gitignore "$1/repository" && cd "$1/repository"
        stand_in() {
          printf '#!/bin/sh -e\ncd "$(dirname "$0")" && cd "$(git rev-parse --show-toplevel)"\n' >"$1"
          printf '%s\necho %s >>"$outside/calls"\n[ ! -e "$outside/%s-fails" ]\n' "$3" "$2" "$2" >>"$1"
          chmod +x "$1"
        }
        commit() { git add --all && git commit --quiet --allow-empty -m change; }
        corpus=tests/Compatibility.Tests/Releases/1.2.3 rules=src/Admin/Rules/rules-1.2.3.yaml
        stand_in .ci/install install :
        stand_in tests/Compatibility.Tests/Recorder/record-release record "mkdir -p $corpus ${rules%/*}; touch $corpus/data $rules"
        stand_in packaging/release build 'mkdir "$1"; git rev-parse HEAD >"$1/commit"'
        echo '  <Version>1.2.3</Version>' >Directory.Build.props
        printf 'version: 1.2.3\nappVersion: 1.2.3\n' >packaging/helm/massif/Chart.yaml
        printf '# Changelog\n\n## 1.2.3\n\n- A change.\n\n## 1.2.2\n\n- Another.\n' >CHANGELOG.md
        echo '| 1.2.x | Yes |' >SECURITY.md
        git init --quiet && git config user.name test && git config user.email test@example.org && commit
        state() { git show-ref --head; git status --porcelain; }

        """;

    private readonly TemporaryDirectory _directory = new();

    [Theory]
    [InlineData(":", "", "usage")]
    [InlineData(":", "1.2", "not a version")]
    [InlineData(":", "1.2.4", "Directory.Build.props")]
    [InlineData("touch untracked", "1.2.3", "not clean")]
    [InlineData("git checkout --quiet --detach", "1.2.3", "no branch")]
    [InlineData("git tag v1.2.3", "1.2.3", "the tag v1.2.3 exists")]
    [InlineData("sed -i /appVersion/s/3/2/ packaging/helm/massif/Chart.yaml; commit", "1.2.3", "appVersion")]
    [InlineData("sed -i s/1.2.3/Unreleased/ CHANGELOG.md; commit", "1.2.3", "CHANGELOG.md")]
    [InlineData("sed -i '/A change/d' CHANGELOG.md; commit", "1.2.3", "CHANGELOG.md")]
    [InlineData("sed -i s/1.2/1.1/ SECURITY.md; commit", "1.2.3", "SECURITY.md")]
    [InlineData("mkdir -p $corpus; touch $corpus/data; commit", "1.2.3", "Releases/1.2.3 exists")]
    [InlineData("mkdir -p ${rules%/*}; touch $rules; commit", "1.2.3", "rules-1.2.3.yaml exists")]
    [InlineData("mkdir -p ${corpus%3}2; touch ${corpus%3}2/data; commit", "1.2.3", "no upgrade from 1.2.2")]
    [InlineData("mkdir -p dist/1.2.3", "v1.2.3", "dist/1.2.3 exists")]
    [InlineData("export RELEASE_KEY=/missing", "1.2.3", "RELEASE_KEY")]
    [InlineData(":", "--from-tag v1.2.3", "no tag v1.2.3")]
    [InlineData("git tag v1.2.3", "--from-tag v1.2.3", "v1.2.3 lacks")]
    public async Task An_unmet_precondition_is_named_before_anything_runs(string change, string arguments, string expected)
    {
        var result = await Bash.TryAsync($"{Repository}{change}\n.ci/release {arguments}", _directory.Path);
        Assert.Contains(expected, result.Error, StringComparison.Ordinal);
        Assert.Equal(2, result.Code);
        Assert.False(File.Exists(_directory["calls"]));
    }

    [Theory]
    [InlineData("record", "install record install record build")]
    [InlineData("build", "install record build install build")]
    public async Task A_failed_run_changes_nothing_and_the_next_one_completes_it(string step, string calls) =>
        Assert.Equal(calls, await CallsAsync($"""
            before=$(state)
            touch "$outside/{step}-fails"
            if .ci/release 1.2.3; then exit 1; fi
            [[ $(state) == "$before" && ! -e dist ]]

            rm "$outside/{step}-fails"
            .ci/release 1.2.3
            [[ $(git describe --exact-match --dirty) == v1.2.3 && -f $corpus/data && -f $rules ]]
            [[ $(<dist/1.2.3/commit) == "$(git rev-parse HEAD)" ]]
            """));

    [Fact]
    public async Task A_recording_is_not_used_for_a_later_commit() =>
        Assert.Equal("install record build install record build", await CallsAsync("""
            touch "$outside/build-fails"
            if .ci/release 1.2.3; then exit 1; fi
            rm "$outside/build-fails"
            touch fix && commit
            .ci/release 1.2.3
            git cat-file -e v1.2.3:fix
            """));

    [Fact]
    public async Task A_commit_during_the_release_leaves_no_tag() => await CallsAsync("""
        stand_in packaging/release build 'mkdir "$1"; git -C "$outside/repository" commit --quiet --allow-empty -m meanwhile' && commit
        if .ci/release 1.2.3; then exit 1; fi
        [[ $(git log -1 --format=%s) == meanwhile && -z $(git tag) ]]
        """);

    [Fact]
    public async Task A_build_from_the_tag_uses_its_commit_and_records_nothing() =>
        Assert.Equal("install record build install build", await CallsAsync("""
            .ci/release 1.2.3
            commit
            git clone --quiet . ../clone && cd ../clone
            before=$(state)
            .ci/release --from-tag v1.2.3
            [[ $(state) == "$before" && $(<dist/1.2.3/commit) == "$(git rev-parse 'v1.2.3^{commit}')" ]]
            """));

    public void Dispose() => _directory.Dispose();

    /// <summary>Runs a script in the repository, and returns the stand-ins that it has called.</summary>
    private async Task<string> CallsAsync(string script)
    {
        await Bash.RunAsync(Repository + script, _directory.Path);
        return string.Join(' ', await File.ReadAllLinesAsync(_directory["calls"]));
    }
}
