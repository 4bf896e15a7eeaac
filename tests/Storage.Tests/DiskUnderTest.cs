using System.Threading.Channels;

namespace Massif.Storage.Tests;

/// <summary>A file disk in a separate directory, with methods that wait for its answers and errors.</summary>
internal sealed class DiskUnderTest : IDisposable
{
    private readonly Channel<long> _answers = Channel.CreateUnbounded<long>();
    private readonly Channel<string?> _errors = Channel.CreateUnbounded<string?>();
    private readonly bool _ownsDirectory;
    private long _ticket;

    public DiskUnderTest(FileDiskOptions? options = null, string? directory = null)
    {
        _ownsDirectory = directory is null;
        Directory = directory ?? System.IO.Directory.CreateTempSubdirectory("massif-disk-").FullName;
        Options = (options ?? new FileDiskOptions { FreePercentMin = 0 }) with
        {
            RetryFirst = TimeSpan.FromMilliseconds(1),
            RetryLongest = TimeSpan.FromMilliseconds(5),
            IsOwn = name => OwnFiles.Contains(name) || (name.Length > 0 && name.All(char.IsAsciiLetterOrDigit)),
        };
        Disk = Reopened();
    }

    public string Directory { get; }

    public FileDiskOptions Options { get; }

    public ScriptedCalls Calls { get; } = new();

    public FileDisk Disk { get; private set; }

    /// <summary>Gets the answers that no test has waited for yet.</summary>
    public bool HasAnswer => _answers.Reader.TryPeek(out _);

    public void Reopen()
    {
        Disk.Dispose();
        Disk = Reopened();
    }

    public long Sync()
    {
        Disk.Sync(++_ticket);
        return _ticket;
    }

    /// <summary>Waits for the next answer, which must be the given one.</summary>
    public async Task Answer(long ticket) => Assert.Equal(ticket, await _answers.Reader.ReadAsync().AsTask().WaitAsync(Wait.Hang));

    public Task SyncAndWait() => Answer(Sync());

    public async Task<string?> NextError() => await _errors.Reader.ReadAsync().AsTask().WaitAsync(Wait.Hang);

    public byte[] Content(string file) => File.ReadAllBytes(Path.Combine(Directory, file));

    public void Dispose()
    {
        Disk.Dispose();
        if (_ownsDirectory) System.IO.Directory.Delete(Directory, recursive: true);
    }

    private FileDisk Reopened() => FileDisk.Open(
        Directory, Options, Calls, ticket => _answers.Writer.TryWrite(ticket), text => _errors.Writer.TryWrite(text));
}
