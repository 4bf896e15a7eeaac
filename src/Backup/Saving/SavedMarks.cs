using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Marks;
using Massif.Storage.Marks;

namespace Massif.Backup;

/// <summary>How far the edges had read their sources at the state of a backup. A restored edge continues from there (R20).</summary>
internal sealed class SavedMarks
{
    /// <summary>The kind of their <see cref="Part"/>.</summary>
    public const string Kind = "marks";

    private const int Attempts = 20;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private MarkSnapshot? _snapshot;
    private bool _isMissing;

    /// <summary>Gets the marks that the cores took together with a state. They hold them only for two minutes.</summary>
    public static async Task<SavedMarks> FetchAsync(DomainSession session, StateAttestation attestation, CancellationToken cancel)
    {
        if (!session.Domain.Has(Feature.ErasedCopies)) return new();
        using var client = session.Connect();
        var (cores, path) = (new BackupClient(client), BackupApi.Marks.PathFor(new(attestation.State)));
        var snapshots = (await Task.WhenAll(attestation.Signatures.Keys.Select(GetAsync))).OfType<MarkSnapshot>().ToList();
        return snapshots.Count >= client.Options.OneCorrect
            ? new() { _snapshot = Agree(snapshots, client.Options.Votes) }
            : new() { _isMissing = true };

        async Task<MarkSnapshot?> GetAsync(string core)
        {
            var response = await cores.GetAsync(core, path, cancel);
            for (var attempt = 1; response is { IsTransient: true, Status: not null } && attempt < Attempts; attempt++)
            {
                await Task.Delay(Pause, cancel); // It is busy with another transfer.
                response = await cores.GetAsync(core, path, cancel);
            }

            return response.Bytes is { } bytes ? MarkSnapshot.Read(bytes) : null;
        }
    }

    /// <summary>Returns for each origin the highest number that f + 1 cores have reached, so that faulty ones hide no line.</summary>
    public static MarkSnapshot Agree(IEnumerable<MarkSnapshot> snapshots, Votes votes)
    {
        var all = snapshots.SelectMany(snapshot => snapshot.Streams
            .SelectMany(one => one.Marks, (one, mark) => (one.Stream, mark.Origin, mark.Number))
            .DistinctBy(mark => (mark.Stream, mark.Origin)));
        var agreed = from mark in all
                     group mark.Number by (mark.Stream, mark.Origin) into numbers
                     let highest = new SourceMark(numbers.Key.Origin, votes.Highest(numbers))
                     where highest.IsSet
                     group highest by numbers.Key.Stream into marks
                     select (marks.Key, marks.ToArray());
        return new([.. agreed]);
    }

    /// <summary>Replaces the marks of the previous run, which do not belong to this state.</summary>
    public void AddTo(BackupRun run)
    {
        run.Remove(part => part.Kind == Kind);
        if (_snapshot is not null) run.Add(new(Kind), _snapshot.ToBytes());
        if (_isMissing) run.AddShortfall("The edges' read positions are missing: fewer than f + 1 cores returned them.");
    }
}
