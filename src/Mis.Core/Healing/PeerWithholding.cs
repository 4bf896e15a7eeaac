using Massif.Archive;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Mis.Core.Healing;

/// <summary>Asks the other cores which events a restore hides there. Their copies do not mark those events.</summary>
/// <param name="domain">The domain.</param>
/// <param name="self">The ID of this core.</param>
/// <param name="client">The cores, for the tenant of the archive.</param>
internal sealed class PeerWithholding(DomainDescription domain, string self, VotingClient client)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5); // A faulty peer can delay the back-fill for this long.

    private bool _hasHeardEnough;

    /// <summary>Hides what a correct peer hides. It does nothing more once all but f peers have responded.</summary>
    /// <exception cref="IOException">The archive cannot be written.</exception>
    public void Follow(ArchiveErasures erasures, CancellationToken cancel)
    {
        if (_hasHeardEnough || !erasures.FollowsRestart) return;
        var peers = domain.Replicas.Where(core => core.Id != self).ToList();
        var sets = Task.WhenAll(peers.Select(peer => AskAsync(peer.Id, cancel))).GetAwaiter().GetResult();
        var claims = peers.Zip(sets).SelectMany(one => one.Second?.Events ?? [], (one, place) => (Peer: one.First, Place: place));
        var agreed = claims.GroupBy(one => one.Place, one => one.Peer).Where(HasCorrectOne).Select(one => one.Key);
        erasures.AddWithheld(ErasedSet.Of(agreed));
        _hasHeardEnough = sets.Count(set => set is not null) >= peers.Count - domain.Quorums.Faults;
    }

    // As with the first state of an epoch: when a single core becomes four, it alone knows.
    private bool HasCorrectOne(IEnumerable<DomainNode> peers) => peers.Count() >= domain.Quorums.OneCorrect
        || (peers.Count(peer => peer.Since < domain.Epoch) > domain.PreviousFaults);

    private async Task<ErasedSet?> AskAsync(string peer, CancellationToken cancel)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        timeout.CancelAfter(Timeout);
        try
        {
            var path = SearchApi.Archive.PathFor(new(Include: "withheld"));
            var response = (await new BackupClient(client).GetAsync(peer, path, timeout.Token)).As<ArchiveResponse>();
            return response is null ? null : ErasedSet.Parse(response.Withheld ?? "");
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return null;
        }
    }
}
