using System.Security.Cryptography;
using System.Text.Json;
using Massif.Outputs.Notifications.Programs;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Outputs.Tests.Notifications;

public sealed class ProgramTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("massif-program-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task It_gets_the_incident_as_one_line_of_JSON()
    {
        var file = Path.Combine(_folder, "got");
        Assert.Null(await Messages.SendAsync(Script($"cat > {file}"), Messages.About("$(touch /tmp/x)\n")));
        var line = Assert.Single(await File.ReadAllLinesAsync(file));
        Assert.Equal("critical", JsonElement.Parse(line).GetProperty("severity").GetString());
    }

    [Fact]
    public async Task Its_exit_code_and_error_are_named()
    {
        var refusal = await FailsAsync(Script("echo 'no route to the pager' >&2; exit 3"));
        Assert.Contains("code 3: no route to the pager", refusal, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Another_file_than_the_one_that_was_agreed_on_is_not_started()
    {
        var ran = Path.Combine(_folder, "ran");
        var options = Script("true");
        await File.WriteAllTextAsync(options.Path, $"#!/bin/sh\ntouch {ran}\n");
        Assert.Contains("its SHA-256 does not match", await FailsAsync(options), StringComparison.Ordinal);
        Assert.False(File.Exists(ran));
    }

    [Fact]
    public async Task It_is_stopped_after_its_time()
    {
        var time = new FakeTimeProvider();
        var started = Path.Combine(_folder, "started");
        var sending = FailsAsync(Script($"cat > /dev/null; touch {started}; sleep 1000"), time);
        await Wait.UntilAsync(() => File.Exists(started));
        time.Advance(TimeSpan.FromSeconds(30));
        Assert.Contains("did not exit within 30 s", await sending, StringComparison.Ordinal);
    }

    private static async Task<string> FailsAsync(ProgramOptions options, TimeProvider? time = null) =>
        (await Assert.ThrowsAsync<DestinationException>(() => Messages.SendAsync(options, Messages.About("a"), time))).Message;

    private ProgramOptions Script(string line)
    {
        var path = Path.Combine(_folder, "notify.sh");
        Scripts.Write(path, $"#!/bin/sh\n{line}\n");
        return new(new(), path, Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(path))).ToLowerInvariant());
    }
}
