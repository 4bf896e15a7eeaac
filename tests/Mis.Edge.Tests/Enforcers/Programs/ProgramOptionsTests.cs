using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Enforcers.Programs;

public sealed class ProgramOptionsTests
{
    private static readonly string Right = $$"""
        name: router
        run: /usr/local/bin/router-block
        sha256: {{new string('A', 64)}}
        block: [add, "{address}", "--for={seconds}s"]
        unblock: [remove, "{address}"]
        timeout: 5s
        """;

    [Fact]
    public void Settings_are_read()
    {
        var (options, errors) = SettingsOf.Kind("programs", Right);
        Assert.Empty(errors);
        var read = Assert.IsType<ProgramOptions>(options);
        Assert.Equal(("router", "/usr/local/bin/router-block", new string('a', 64)), (read.Name, read.Run, read.Sha256));
        Assert.Equal(["add", "{address}", "--for={seconds}s"], read.Block);
        Assert.Equal(["remove", "{address}"], read.Unblock);
        Assert.Equal(TimeSpan.FromSeconds(5), read.Timeout);
    }

    [Theory]
    [InlineData(
        "/usr/local/bin/router-block", "router-block", "2: run: is \"router-block\" (allowed: the full path of a program at the edge)")]
    [InlineData("sha256: A", "sha256: G", "3: sha256: is \"GAAA")]
    [InlineData("{seconds}", "{minutes}", "4: block[2]: contains the unknown placeholder {minutes} (allowed: a string in which ")]
    [InlineData("[remove, \"{address}\"]", "[]", "5: unblock: has 0 items (allowed: a list of 1 to 64 items)")]
    [InlineData("timeout: 5s", "timeout: 1h", "6: timeout: is 1h (allowed: 1s to 10m)")]
    [InlineData("timeout: 5s", "shell: true", "6: shell: unknown key")]
    public void An_error_is_told_with_its_line(string old, string changed, string error)
    {
        var found = Assert.Single(SettingsOf.Kind("programs", Right.Replace(old, changed, StringComparison.Ordinal)).Errors);
        Assert.StartsWith($"node.yaml:{error}", found, StringComparison.Ordinal);
    }
}
