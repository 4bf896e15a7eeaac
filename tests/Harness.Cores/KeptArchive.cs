using Massif.Archive;
using Massif.Mis.Core.Search;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Tests.Support;

/// <summary>The archive of a replica, kept as a node keeps it.</summary>
public sealed class KeptArchive : IAsyncDisposable
{
    private readonly string _directory = Scratch.CreateDirectory("massif-archive-").FullName;
    private readonly CancellationTokenSource _stop = new();
    private readonly ArchiveKeeper _keeper;
    private readonly Task _run;

    private KeptArchive(FakeReplica replica, bool isColumnar)
    {
        _keeper = new(replica, new(_directory, 36_500, long.MaxValue), TimeProvider.System, NullLogger.Instance)
        {
            IsColumnar = isColumnar,
        };
        _run = _keeper.RunAsync(_stop.Token);
    }

    public EventArchive? Archive => _keeper.Archive;

    public ArchiveKeeper Keeper => _keeper;

    public string Home => _directory;

    /// <summary>Waits until the archive has a position.</summary>
    public static async Task<KeptArchive> OfAsync(FakeReplica replica, ulong last, bool isColumnar = false)
    {
        var kept = new KeptArchive(replica, isColumnar);
        await Wait.UntilAsync(() => kept._run.IsCompleted || kept.Archive?.Range.Last >= last);
        if (kept._run.IsCompleted) await kept._run;
        return kept;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _run;
        _stop.Dispose();
        Directory.Delete(_directory, recursive: true);
    }
}
