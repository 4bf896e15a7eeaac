using System.Diagnostics;
using System.Globalization;

namespace Massif.Mis.Edge.Tests.Inputs.Journal;

/// <summary>A real systemd-journald with its own /run and /var/log. It does not touch the journal of the machine.</summary>
internal sealed class OwnJournald(Process process) : IAsyncDisposable
{
    public const string Program = "/lib/systemd/systemd-journald";

    // The settings of the machine could send the entries elsewhere.
    private const string Script = $"""
        mount -t tmpfs tmpfs /run
        mount -t tmpfs tmpfs /var/log
        mount -t tmpfs tmpfs /etc/systemd
        mkdir -p /run/log/journal /run/systemd/journal
        mount --bind "$1" /run/log/journal
        printf '[Journal]\nStorage=volatile\nReadKMsg=no\nAudit=\n' >/etc/systemd/journald.conf
        exec {Program}
        """;

    private string Id => process.Id.ToString(CultureInfo.InvariantCulture);

    /// <summary>Starts it, and waits until it takes entries.</summary>
    /// <param name="directory">Gets the files of the journal.</param>
    public static async Task<OwnJournald> StartAsync(string directory)
    {
        var process = Shell.Start("unshare", ["--mount", "--net", "sh", "-ec", Script, "sh", directory]);
        // It opens its sockets before its file.
        await Wait.UntilAsync(() => process.HasExited || Directory.GetFiles(directory, "*.journal", SearchOption.AllDirectories) is not []);
        if (process.HasExited) Assert.Fail(await process.StandardError.ReadToEndAsync());
        return new(process);
    }

    /// <summary>Writes a warning with systemd-cat.</summary>
    public async Task CatAsync(string identifier, string text)
    {
        var result = await Shell.RunAsync(
            "nsenter", ["--target", Id, "--mount", "systemd-cat", "--identifier", identifier, "--priority", "warning", "echo", text]);
        Assert.True(result.Code == 0, result.Error);
    }

    public async ValueTask DisposeAsync()
    {
        process.Kill();
        await process.WaitForExitAsync();
        process.Dispose();
    }
}
