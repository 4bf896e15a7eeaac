using Massif.Mis.Core.Feeds;

namespace Massif.Mis.Core;

/// <summary>
/// Deletes everything that a replica has written to its journals and its feed so far, as soon as nothing needs it.
/// </summary>
/// <remarks>
/// Their chained records cannot be edited, and each snapshot quotes alarms. A peer that is behind continues from a checkpoint,
/// and back-fills its archive. It is deterministic, and runs on the host's thread only when it is called.
/// </remarks>
/// <param name="host">The host, whose state no longer quotes the erased events.</param>
public sealed class JournalPurge(CoreHost host)
{
    private const string Writing = "the journal is being rewritten";
    private const int MaxSnapshotInterval = 64; // In calls.

    private Step _step;
    private int _restores, _calls;
    private long _feedFile, _ticket, _marked;
    private ulong _cut, _needed;
    private BacklogCopy? _backlog;

    private enum Step
    {
        Begin,
        AwaitEarlierReaders,
        AwaitSnapshots,
        AwaitReaders,
        AwaitDeletion,
    }

    /// <summary>Gets whether the first state of the epoch stays, because it has nothing that must be deleted.</summary>
    public bool KeepsStartState { get; init; }

    /// <inheritdoc cref="BacklogCopy.ListErasing"/>
    public Func<IReadOnlyList<ushort>> ListErasing { get; init; } = static () => [];

    // The report of a new reason causes a cut, even in an idle domain. So each epoch has its own text.
    private string NoCut => FormattableString.Invariant($"the cores have yet to decide anything in epoch {Epoch}");

    private uint Epoch => Replica.Kernel.Parts.Domain.Epoch;

    private Replica Replica => host.Replica;

    private Feed Feed => host.Feed;

    /// <summary>Does the next steps. Returns what it waits for, or null once the deletion is durable.</summary>
    public string? Advance()
    {
        if (host.LacksState || Feed.IsWithdrawn) return "this core is fetching the state of the others";
        // A jump leaves a hole in the feed, and what fills it may be older than the cut.
        if (_step == Step.Begin || _restores != Feed.Restores)
            (_step, _restores, _needed, _calls) = (Step.AwaitEarlierReaders, Feed.Restores, Feed.Position, 0);
        if (_step is Step.AwaitEarlierReaders or Step.AwaitReaders && Feed.Log.Unarchived <= _needed)
            return "the archive has yet to store events in the journal";
        var journal = Replica.Kernel.Journal;

        // Another purge has marked more files, which may still be needed.
        if (_step == Step.AwaitReaders && journal.LastPurged != _marked) _step = Step.AwaitSnapshots;
        switch (_step)
        {
            case Step.AwaitEarlierReaders:
                if (!KeepsStartState && !Replica.Order.Epoch.DropStartState()) return NoCut;
                Replica.Order.WithdrawCheckpoints();
                journal.BeginPurge();
                (_step, _feedFile, _cut) = (Step.AwaitSnapshots, Feed.Log.CloseFile(), Feed.Head);
                return Writing;
            case Step.AwaitSnapshots when journal.CanPurge:
                (_step, _needed) = (Step.AwaitReaders, Feed.Position); // The old files can have batches that were ordered since.
                _marked = journal.LastPurged;
                _backlog = new(Replica.Kernel, Feed, Replica.Outputs, _needed) { ListErasing = ListErasing };
                return Writing;
            case Step.AwaitSnapshots:
                // An old file stays while it has a batch that is not ordered. That can last, so the snapshots become rarer.
                if (int.IsPow2(++_calls) || _calls % MaxSnapshotInterval == 0) journal.RequestSnapshot();
                return Writing;
            case Step.AwaitReaders:
                if (_backlog!.Advance() is { } reason) return reason;
                Replica.Kernel.Purge();
                Replica.Past.DropAll();
                Feed.Purge(_feedFile, _cut);
                (_step, _ticket) = (Step.AwaitDeletion, journal.RequestSync());
                return Writing;
            default:
                return journal.HasSynced(_ticket) ? null : Writing;
        }
    }
}
