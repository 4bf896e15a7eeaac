using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Storage;
using static System.FormattableString;

namespace Massif.Backup;

/// <summary>A <see cref="Recovery"/> that also repeats the erasures and holds that its state lacks.</summary>
/// <remarks>A file in the domain directory says that some are due, so that the same command continues.</remarks>
/// <param name="session">The domain.</param>
internal sealed class DomainRecovery(DomainSession session)
{
    private const string Again = "When the cores are running, repeat them with: massif domain recover";

    private readonly string _path = Path.Combine(session.Home, "recovery.pending");

    /// <summary>Restarts the domain, or continues after an earlier run.</summary>
    /// <exception cref="OperationException">The domain has not restarted, or an erasure or a hold is still due.</exception>
    public async Task<ChangeResult> RunAsync(RecoveryOptions options, CancellationToken cancel)
    {
        if (await FindBegunAsync(cancel) is not null)
        {
            using var client = new RestartClient(session.Client);
            await RestartDelivery.ResumeAsync(session, client, options.Lost, cancel);
            await FinishAsync(hasNewCores: false, cancel);
            return new();
        }

        var result = await Recovery.RunAsync(session, options with { OnState = NoteLater }, cancel);
        if (await FindBegunAsync(cancel) is null) return result;
        foreach (var line in result.Lines) session.Show(line);
        await FinishAsync(hasNewCores: options.Lost.Count + options.Without.Count > 0, cancel);
        return new();
    }

    /// <summary>Repeats what is due, if a recovery has begun.</summary>
    /// <param name="hasNewCores">Whether cores have yet to be started, so that nothing can be decided.</param>
    /// <param name="cancel">Ends the waiting.</param>
    /// <exception cref="OperationException">An erasure or a hold is still due.</exception>
    public async Task FinishAsync(bool hasNewCores, CancellationToken cancel)
    {
        if (await FindBegunAsync(cancel) is not { } pending) return;
        if (hasNewCores) throw Failure.NotDone([.. pending.Later, Again]);
        try
        {
            var later = new LaterDecisions(session, pending.State);
            await later.BeginAsync(cancel);
            if (!await later.FinishAsync(cancel)) throw Failure.NotDone();
        }
        catch (IOException failure)
        {
            throw Failure.NotDone([.. pending.Later, $"They cannot be repeated yet: {failure.Message}.", Again]);
        }

        File.Delete(_path);
        session.Show("The later erasures and holds are in effect again.");
    }

    private async Task<Pending?> FindBegunAsync(CancellationToken cancel) =>
        File.Exists(_path) && ApiJson.TryRead<Pending>(await File.ReadAllBytesAsync(_path, cancel)) is { } pending
        && await PendingRestore.HasBegunAsync(session, pending.Epoch, pending.Hash, cancel)
            ? pending
            : null;

    private void NoteLater(ReadOnlyMemory<byte> bytes)
    {
        if (!session.Domain.Has(Feature.Erasure)) return;
        session.Say("Later erasures and holds are repeated only if this domain directory has recorded them.");
        try
        {
            if (FindLater(bytes) is not { Later.Count: > 0 } pending) return;
            foreach (var line in pending.Later) session.Say(line);
            if (!session.IsDryRun) AtomicFile.Write(_path, ApiJson.Write(pending));
        }
        catch (IOException failure)
        {
            throw Failure.NotDone($"Nothing was changed: {failure.Message}.");
        }
    }

    private Pending? FindLater(ReadOnlyMemory<byte> bytes)
    {
        var rest = bytes.Span;
        var order = AgreedOrder.Read(session.Domain.Quorums, ref rest);
        var time = DateTimeOffset.UnixEpoch.AddTicks(order.Time / TimeSpan.NanosecondsPerTick);
        var notes = new SavedErasures(session.Home).Read(time);
        var holds = new SavedHolds(session).Read(time).FindAll(saved => saved.Hold.Time > time);
        if (notes.Count + holds.Count == 0) return null;

        var point = new SavedState(session.Domain, bytes).Point;
        var erasures = notes.Where(note => note.Origin != point.Origin || note.Leaf >= point.LedgerSize)
            .Select(note => (note.Time, Events: note.Redactions.Sum(one => one.Indexes.Length)))
            .Select(one => Invariant($"The state lacks the erasure of {one.Time:u} (events: {one.Events})."));
        var missing = holds.Select(saved => $"The state lacks the hold {saved.Hold.Name} of {saved.Tenant}.");
        var state = new ResumedState(point, time, (ulong)point.Position);
        return new(session.Domain.Epoch, $"{Digest.Of(bytes.Span)}", state, [.. erasures, .. missing]);
    }

    /// <param name="Epoch">The epoch that the recovery ends.</param>
    /// <param name="Hash">The hash of the state with which the next one begins.</param>
    /// <param name="State">That state.</param>
    /// <param name="Later">A sentence for each erasure and hold that it lacks.</param>
    private sealed record Pending(uint Epoch, string Hash, ResumedState State, IReadOnlyList<string> Later);
}
