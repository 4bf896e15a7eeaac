using Massif.Admin;
using Massif.Domain;
using Massif.Reb.Protocol;
using static System.FormattableString;

namespace Massif.Backup;

/// <summary>A <see cref="Recovery"/> that also repeats the erasures, holds and revocations that its state lacks.</summary>
/// <remarks>They stay due, also across further recoveries, until the same command finds cores that can decide.</remarks>
/// <param name="session">The domain.</param>
internal sealed class DomainRecovery(DomainSession session)
{
    private readonly PendingRecoveries _pending = new(session.Home);

    private string Again =>
        $"They are noted in {_pending.FilePath}. When the cores are running, repeat them with: massif domain recover";

    /// <summary>Restarts the domain, or continues after an earlier run.</summary>
    /// <exception cref="OperationException">The domain has not restarted, or an erasure or a hold is still due.</exception>
    public async Task<ChangeResult> RunAsync(RecoveryOptions options, CancellationToken cancel)
    {
        var earlier = await FindBegunAsync(cancel);
        if (earlier.Count > 0)
        {
            if (await Recovery.HasQuorumAsync(session, options, cancel))
            {
                await FinishAsync(hasNewCores: false, cancel);
                return new();
            }

            session.Say($"The decisions in {_pending.FilePath} remain due, because too few cores can vote.");
        }

        var result = await Recovery.RunAsync(session, options with { OnState = bytes => NoteLater(earlier, bytes) }, cancel);
        if (await FindBegunAsync(cancel) is []) return result;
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
        if (await FindBegunAsync(cancel) is not [_, ..] begun) return;
        var due = begun.SelectMany(one => one.Later);
        if (hasNewCores) throw Failure.NotDone([.. due, Again]);
        session.StopIfDryRun("repeat the later erasures, holds and revocations");
        try
        {
            var later = new LaterDecisions(session, [.. begun.Select(one => one.State)]);
            await later.BeginAsync(cancel);
            if (!await later.FinishAsync(cancel)) throw Failure.NotDone();
        }
        catch (IOException failure)
        {
            throw Failure.NotDone([.. due, $"They cannot be repeated yet: {failure.Message}.", Again]);
        }

        _pending.Write([]);
        session.Show("The later erasures, holds and revocations are in effect again.");
    }

    private async Task<List<PendingRecovery>> FindBegunAsync(CancellationToken cancel)
    {
        List<PendingRecovery> all = [.. _pending.Read()];
        if (all is [.., { HasBegun: false } last] && await PendingRestore.HasBegunAsync(session, last.Epoch, last.Hash, cancel))
        {
            all[^1] = last with { HasBegun = true };
            if (!session.IsDryRun) _pending.Write(all);
        }

        return all.FindAll(one => one.HasBegun);
    }

    private void NoteLater(List<PendingRecovery> earlier, ReadOnlyMemory<byte> bytes)
    {
        var rest = bytes.Span;
        var time = Part.TimeOf(AgreedOrder.Read(session.Domain.Quorums, ref rest).Time);
        foreach (var line in ReinstatedAccess.DescribeUnknown(session.Domain, time)) session.Say(line);
        if (!session.Domain.Has(Feature.Erasure)) return;
        try
        {
            if (FindLater(bytes, time) is not { Later.Count: > 0 } pending) return;
            foreach (var line in pending.Later) session.Say(line);
            session.Say("Later erasures, holds and revocations are repeated only if this domain directory has recorded them.");
            if (!session.IsDryRun) _pending.Write([.. earlier, pending]);
        }
        catch (IOException failure)
        {
            throw Failure.NotDone($"Nothing was changed: {failure.Message}.");
        }
    }

    private PendingRecovery? FindLater(ReadOnlyMemory<byte> bytes, DateTimeOffset time)
    {
        var notes = new SavedErasures(session.Home).Read(time);
        var holds = new SavedHolds(session).Read(time).FindAll(saved => saved.Hold.Time > time);
        var retirements = new SavedRetirements(session).Read().FindAll(saved => saved.Agent.Time > time);
        var revocations = DescribeRevocations(time.AddTicks(1));
        var others = new SavedErasures(session.Home).ReadQuotes(time).Where(note => note.Quotes is not null).Select(note => note.Time)
            .Concat(new SavedEntries(session.Home).Read(time).Select(saved => saved.Time))
            .Select(erased => Invariant($"The state may lack the erasure of ledger entries or alarms of {erased:u}.")).Distinct().ToList();
        if (notes.Count + others.Count + holds.Count + retirements.Count + revocations.Count == 0) return null;

        var point = new SavedState(session.Domain, bytes).Point;
        var erasures = notes.Where(note => note.Origin != point.Origin || note.Leaf >= point.LedgerSize)
            .Select(note => (note.Time, Events: note.Redactions.Sum(one => one.Indexes.Length)))
            .Select(one => Invariant($"The state lacks the erasure of {one.Time:u} (events: {one.Events})."));
        var missing = holds.Select(saved => $"The state lacks the hold {saved.Hold.Name} of {saved.Tenant}.");
        var agents = retirements.Select(saved => $"The state may lack the retirement of the agent {saved.Agent.Name} of {saved.Tenant}.");
        var state = new ResumedState(point, time, (ulong)point.Position);
        string[] later = [.. erasures, .. others, .. missing, .. agents, .. revocations];
        return new(session.Domain.Epoch, $"{Digest.Of(bytes.Span)}", state, later);
    }

    private List<string> DescribeRevocations(DateTimeOffset since)
    {
        var saved = new SavedRevocations(session);
        var lines = saved.Read(since).Select(tenant =>
            $"The state lacks changes to the access of {string.Join(", ", tenant.Select(one => one.Name).Distinct())} in {tenant.Key}.");
        return [.. saved.ReadTopics(since) is null ? lines : lines.Append("The state lacks changes to the access of MQTT clients.")];
    }
}
