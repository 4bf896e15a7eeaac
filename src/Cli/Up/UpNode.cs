using System.Diagnostics;
using System.Net;
using Massif.Domain;
using Massif.Warden;

namespace Massif.Cli;

/// <summary>One node or member that <c>massif up</c> runs; its output goes into the common log.</summary>
/// <param name="id">Its id.</param>
/// <param name="role">Its role, which determines the exit codes after which it is restarted; null for a member.</param>
/// <param name="health">The address that serves <c>/readyz</c>; null for a member, which is ready when it says that it runs.</param>
/// <param name="commandLine">Program and arguments.</param>
/// <param name="keyFile">Its key. <c>massif domain replace</c> puts a new node into the same directory, with another key.</param>
/// <param name="log">The common log.</param>
internal sealed class UpNode(
    string id, NodeRole? role, IPEndPoint? health, IReadOnlyList<string> commandLine, string keyFile, UpLog log) : ChildProcess(id)
{
    private Task<int> _end = Task.FromResult(0);
    private DateTime _keyTime;

    /// <summary>Gets the settings of its warden, which is run instead of the node while this file exists.</summary>
    public string? WardenFile { get; init; }

    /// <summary>Gets whether its directory has another node or warden since the last start.</summary>
    public bool WasReplaced => File.Exists(KeyFile) && File.GetLastWriteTimeUtc(KeyFile) != _keyTime;

    /// <summary>Gets whether its directory was removed. That ends a member, as nobody else tells it.</summary>
    public bool WasRemoved => role is null && !File.Exists(keyFile);

    /// <summary>Gets its role; null for a member.</summary>
    public NodeRole? Role => role;

    /// <summary>Gets the address that serves <c>/readyz</c>; null for a member.</summary>
    public IPEndPoint? Health => health;

    /// <summary>Gets whether it has written something to its standard output.</summary>
    public bool HasSpoken { get; private set; }

    /// <summary>Gets or sets whether the node ended in a way that a restart cannot fix.</summary>
    public bool IsGivenUp { get; set; }

    /// <summary>Gets or sets whether its first start failed because something that it needs is in use or not there.</summary>
    public bool IsBusy { get; set; }

    /// <summary>Gets the last line that it wrote to its standard error: why it could not start.</summary>
    public string LastError { get; private set; } = "";

    /// <summary>
    /// Gets a task that completes with the exit code when the last started process has ended and its output is written.
    /// </summary>
    public Task<int> End => _end;

    private string KeyFile => File.Exists(WardenFile) ? Path.Combine(Path.GetDirectoryName(WardenFile)!, "key.pem") : keyFile;

    /// <summary>Returns whether a process is the node: the process that was started, or the child of its warden.</summary>
    public bool Owns(int process) =>
        ProcessId is { } own && (process == own || (File.Exists(WardenFile) && (ProcessFacts.Of(process)?.Parent ?? own) == own));

    /// <inheritdoc />
    protected override ProcessStartInfo Describe()
    {
        _keyTime = File.GetLastWriteTimeUtc(KeyFile); // Before it reads the key.
        var line = File.Exists(WardenFile) ? [.. SelfCommand.Line, "warden", "-c", WardenFile, "--stop-with-input"] : commandLine;
        return new(line[0], line.Skip(1)) { RedirectStandardOutput = true, RedirectStandardError = true };
    }

    /// <inheritdoc />
    protected override void OnStarted(Process process) => _end = FollowAsync(process);

    private async Task<int> FollowAsync(Process process)
    {
        await Task.WhenAll(
            CopyAsync(process.StandardOutput, _ => HasSpoken = true), CopyAsync(process.StandardError, line => LastError = line));
        await process.WaitForExitAsync();
        return process.ExitCode;
    }

    private async Task CopyAsync(StreamReader output, Action<string> seen)
    {
        while (await output.ReadLineAsync() is { } line)
        {
            log.Write(Id, line);
            seen(line);
        }
    }
}
