using System.Net;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Backup;

/// <summary>A state that f + 1 cores have signed.</summary>
internal sealed record AttestedState(StateAttestation Attestation, string Description, byte[] Bytes);

/// <summary>Gets the same snapshot from f + 1 cores while they keep ordering.</summary>
internal static class StateFetcher
{
    private const int FirstMargin = 4, MaxMargin = 256;

    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(45), Pause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Stragglers = TimeSpan.FromMilliseconds(300);

    /// <summary>Names a cut that is a little ahead, and further ahead each time that the cores have already passed it.</summary>
    /// <exception cref="BackupException">The cores do not agree on a state.</exception>
    public static async Task<AttestedState> FetchAsync(DomainSession session, CancellationToken cancel)
    {
        var (began, margin) = (TimeProvider.System.GetTimestamp(), (ulong)FirstMargin);
        while (true)
        {
            using var client = session.Connect();
            var (cores, domain) = (new BackupClient(client), session.Domain);
            var responses = await AskAsync(cores, domain, 0, all => Valid(all).Count() >= client.Options.AllCorrect, cancel);
            if (new Votes(domain.Quorums.Faults).Highest(Valid(responses).Select(one => (ulong?)one.Height)) is { } height)
            {
                responses = await AskAsync(cores, domain, height + margin, all => Agreed(domain, all) is not null, cancel);
                if (Agreed(domain, responses) is var (snapshot, attestation) && await DownloadAsync(snapshot, attestation) is { } state)
                    return state;
                if (Valid(responses).Any(one => one.Snapshot is null)) margin = Math.Min(MaxMargin, margin * 4);
            }
            else if (responses.Count(one => one.Value.Status is not null && !one.Value.IsTransient) > domain.Quorums.Faults
                || TimeProvider.System.GetElapsedTime(began) > client.Options.LongestTimeout)
            {
                throw Failure(responses);
            }

            if (TimeProvider.System.GetElapsedTime(began) > Longest) throw Failure(responses);
            await Task.Delay(Pause, cancel);
            await session.CatchUpAsync(cancel);

            async Task<AttestedState?> DownloadAsync(SignedSnapshot snapshot, StateAttestation attestation)
            {
                foreach (var core in attestation.Signatures.Keys.OrderBy(_ => Random.Shared.Next()))
                {
                    if (await cores.GetStateAsync(core, snapshot, cancel) is { } bytes && Digest.Of(bytes).ToString() == snapshot.State)
                        return new(attestation, snapshot.Description, bytes);
                }

                return null;
            }
        }
    }

    private static IEnumerable<SnapshotResponse> Valid(Dictionary<string, BackupResponse> responses) =>
        responses.Values.Select(one => one.As<SnapshotResponse>()).OfType<SnapshotResponse>();

    private static (SignedSnapshot, StateAttestation)? Agreed(DomainDescription domain, Dictionary<string, BackupResponse> responses)
    {
        var snapshots = responses.Select(one => (Core: one.Key, Response: one.Value.As<SnapshotResponse>()))
            .Where(one => one.Response is { Height: > 0, Snapshot: not null }); // Before the first cut there is nothing to restore.
        foreach (var alike in new Votes(domain.Quorums.Faults).Group(snapshots, one => one.Response!.Snapshot! with { Signature = "" }))
        {
            var signatures = alike.ToDictionary(one => one.Core, one => one.Response!.Snapshot!.Signature);
            var attestation =
                new StateAttestation(alike.Key.Time, alike.Key.State, StateAttestation.HashOf(alike.Key.Description), signatures);
            if (attestation.SignersIn(domain) is var signers && signers.Count > domain.Quorums.Faults
                && DomainDescription.Parse(alike.Key.Description).Domain?.Epoch == domain.Epoch)
            {
                return (alike.Key, attestation with { Signatures = signers.ToDictionary(core => core, core => signatures[core]) });
            }
        }

        return null;
    }

    /// <summary>Asks all cores. Once the responses suffice, it waits only briefly for the others.</summary>
    private static async Task<Dictionary<string, BackupResponse>> AskAsync(
        BackupClient cores, DomainDescription domain, ulong height, Func<Dictionary<string, BackupResponse>, bool> suffices,
        CancellationToken cancel)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var responses = new Dictionary<string, BackupResponse>();
        await Task.WhenAll(domain.Replicas.Select(async core =>
        {
            var response = await cores.GetAsync(core.Id, BackupApi.Snapshot.PathFor(new((long)height)), end.Token);
            lock (responses)
            {
                responses[core.Id] = response;
                if (suffices(responses)) end.CancelAfter(Stragglers);
            }
        })).ContinueWith(_ => { }, TaskScheduler.Default);
        cancel.ThrowIfCancellationRequested();
        return responses;
    }

    private static BackupException Failure(Dictionary<string, BackupResponse> responses)
    {
        var errors = responses.Where(one => one.Value.Error is not null).OrderBy(one => one.Key, StringComparer.Ordinal)
            .Select(one => one.Value.Status == HttpStatusCode.NotFound
                ? $"{one.Key} needs version 0.3.0 or later"
                : $"{one.Key}: {one.Value.Error}");
        return new($"fewer than f + 1 cores signed the same state ({string.Join("; ", errors.DefaultIfEmpty("their states differ"))}). "
            + "See: massif status");
    }
}
