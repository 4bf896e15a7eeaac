using System.Buffers;
using System.Collections.Concurrent;
using System.Text;
using Massif.Admin;
using Massif.Archive;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Cold;
using Massif.Mis.Core.Healing;

namespace Massif.Backup;

/// <summary>Offers the objects of a store to the cores of a running domain, newest first. The cores verify them.</summary>
/// <remarks>It holds one page of objects and stores nothing, so it can be repeated after any interruption.</remarks>
/// <param name="session">The domain.</param>
/// <param name="client">The connections to its cores.</param>
/// <param name="options">The store and its keys.</param>
/// <param name="report">Called for each name in the store, with the cores' verdict if it is an object with events.</param>
internal sealed class ColdAdoption(
    DomainSession session, VotingClient client, ColdOptions options, Action<FoundObject, ColdVerdict?> report)
{
    private readonly CoreUploads _cores = new(session, client);
    private readonly Dictionary<string, ulong> _firstStored = [];
    private readonly HashSet<string> _givenKeys = [];

    /// <summary>Runs it. Returns the channels in which a later gap still hides some of the objects from searches.</summary>
    /// <exception cref="IOException">The store or too many cores do not work.</exception>
    public async Task<IReadOnlyList<string>> RunAsync(CancellationToken cancel)
    {
        var signers = new ColdTimeline(session.Domain.Name, null, await ReadSignersAsync(cancel)).For(session.Tenant);
        var inventory = new ColdInventory(options with { Domain = session.Domain.Name })
        {
            IsKnown = signers.Knows,
        };
        var page = new List<ColdListing>();
        await foreach (var found in inventory.ScanAsync(cancel))
        {
            if (found.Entry is null) report(found, null);
            else page.Add(ColdListings.Of(found));
            if (!ColdListings.IsFull(page)) continue;
            await OfferAsync(page, inventory.OpenEvents(), cancel);
            page.Clear();
        }

        if (page.Count > 0) await OfferAsync(page, inventory.OpenEvents(), cancel);
        foreach (var failure in _cores.Failures()) session.Say($"WARNING: {failure}. It adopts the objects from the other cores later.");
        var searchable = await SearchableFrom.ReadAsync(client, session.Domain, cancel);
        return [.. _firstStored.Where(one => one.Value < searchable.Of(one.Key)).Select(one => one.Key)];
    }

    /// <summary>Returns whether the cores have the events after a verdict.</summary>
    public static bool IsStored(ColdVerdict verdict) => verdict is ColdVerdict.Adopted or ColdVerdict.Present;

    // A scan keeps the signatures of these keys before all others. What they vouch for is up to the cores.
    private async Task<List<ColdSigners>> ReadSignersAsync(CancellationToken cancel)
    {
        List<ColdSigners> signers = [ColdSigners.Of(session.Domain)];
        IReadOnlyList<ChainPage> pages = [];
        for (var epoch = 1u; epoch < session.Domain.Epoch; epoch++)
        {
            var faults = session.Domain.Quorums.Faults;
            if (ChainCopy.Merge(pages, faults, epoch, null) is null)
                pages = await ChainClient.ReadAsync(client.In(DomainTenant.DefaultName), session.Domain, epoch, cancel);
            if (ChainCopy.Merge(pages, faults, epoch, null) is { } next && DomainDescription.Parse(next.Text).Domain is { } earlier)
                signers.Add(ColdSigners.Of(earlier));
        }

        return signers;
    }

    private async Task OfferAsync(List<ColdListing> page, ObjectEvents events, CancellationToken cancel)
    {
        await GiveKeysAsync(page, cancel);
        var verdicts = await PostAsync(ColdAdoptionApi.Adopt.Path, Encoding.UTF8.GetBytes(ApiJson.Write(page)), page.Count, cancel);
        foreach (var (found, bySignatures) in page.Select(ColdListings.Read).Zip(verdicts))
        {
            var entry = found.Entry!;
            try
            {
                var verdict = bySignatures == ColdVerdict.Unvouched ? await CopyAsync(entry, events, cancel) : bySignatures;
                if (IsStored(verdict) && entry.Events > 0)
                    _firstStored[entry.Channel] = Math.Min(entry.First, _firstStored.GetValueOrDefault(entry.Channel, ulong.MaxValue));
                report(found, verdict);
            }
            catch (InvalidDataException damage)
            {
                report(new(found.Name, FoundKind.Unreadable) { Cause = damage.Message }, null);
            }
        }
    }

    // The cores get only the keys of this domain's objects, and after their own, so that their current key stays the first.
    private async Task GiveKeysAsync(List<ColdListing> page, CancellationToken cancel)
    {
        var needed = options.ReadKeys().Where(key => page.Exists(listing => listing.Name.StartsWith(IdOf(key), StringComparison.Ordinal)))
            .Where(key => _givenKeys.Add(IdOf(key))).ToList();
        if (needed.Count == 0) return;
        if (session.Tenant != DomainTenant.DefaultName)
        {
            var keys = needed.ConvertAll(key => new TenantKey(session.Tenant, Convert.ToHexStringLower(key)));
            await new TenantKeySupply(session) { Known = keys }.EnsureAsync(cancel);
            return;
        }

        var cores = new ColdKeyClient(client);
        foreach (var core in await cores.GetAsync(cancel))
        {
            var all = core.Keys.UnionBy(needed, IdOf).ToList();
            if (all.Count > core.Keys.Count && await cores.GiveAsync(core.Core, all, cancel) is { } error)
                session.Say($"WARNING: {core.Core} did not accept the keys: {error}.");
        }

        static string IdOf(byte[] key) => ColdKeys.IdOf(ColdKeys.FingerprintOf(key));
    }

    // After a failure the earlier batches are still offered: a recovery abandons only the end of an object.
    private async Task<ColdVerdict> CopyAsync(ColdObject entry, ObjectEvents events, CancellationToken cancel)
    {
        var verdict = ColdVerdict.Present;
        foreach (var (span, copy) in events.ReadCopies(entry, cancel))
        {
            var body = new ArrayBufferWriter<byte>();
            copy.Write(body);
            var path = ColdAdoptionApi.AddEvents.PathFor(CopySource.RequestOf(span));
            var result = (await PostAsync(path, body.WrittenMemory, 1, cancel))[0];
            if (IsStored(verdict) && result != ColdVerdict.Present) verdict = result;
        }

        return verdict;
    }

    private async Task<List<ColdVerdict>> PostAsync(string path, ReadOnlyMemory<byte> body, int count, CancellationToken cancel)
    {
        var responses = new ConcurrentDictionary<string, IReadOnlyList<ColdVerdict>>();
        await _cores.EachAsync(
            async (core, end) =>
            {
                var response = await _cores.PostAsync(core, path, body, end);
                if (response.As<ColdVerdicts>() is not { } result || result.Verdicts.Count != count) return response;
                responses[core] = result.Verdicts;
                return null;
            },
            cancel);
        return [.. Enumerable.Range(0, count).Select(index => Agree([.. responses.Values.Select(verdicts => verdicts[index])]))];
    }

    // Events count as stored only if enough cores say so that f + 1 correct ones have them.
    private ColdVerdict Agree(List<ColdVerdict> verdicts)
    {
        if (verdicts.Count(IsStored) >= session.Domain.Replicas.Count - session.Domain.Quorums.Faults)
            return verdicts.Contains(ColdVerdict.Adopted) ? ColdVerdict.Adopted : ColdVerdict.Present;
        return verdicts.Where(verdict => !IsStored(verdict)).CountBy(verdict => verdict).MaxBy(alike => alike.Value).Key;
    }
}
