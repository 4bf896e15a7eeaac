using System.Runtime.CompilerServices;

namespace Massif.Archive;

/// <summary>Finds out what a store holds, with only its keys and in bounded memory (docs/internals/cold-tier.md#adoption).</summary>
/// <param name="options">The store and its keys. Without the name of a domain, it reads the objects of all.</param>
public sealed class ColdInventory(ColdOptions options)
{
    private const int Concurrency = 16;

    // The objects of one second are sorted by position. Correct cores write far fewer.
    private const int MaxSorted = 1_024;

    // A faulty core can create any number of signatures with keys of its own. They must not crowd out those of known keys.
    private const int MaxSignatures = 64;

    private readonly ColdReader _reader = new(options with { ObjectLock = false });

    /// <summary>Gets the agreed time before which objects are skipped.</summary>
    public DateTimeOffset Since { get; init; } = DateTimeOffset.UnixEpoch;

    /// <summary>Gets whether the oldest objects come first, instead of the newest.</summary>
    public bool IsAscending { get; init; }

    /// <summary>Gets whether every byte is read and verified. Otherwise only the tables are.</summary>
    public bool ReadsAll { get; init; }

    /// <summary>Gets the function that returns whether a signature is valid and from a key that counts for the caller.</summary>
    public Func<ColdSignature, bool> IsKnown { get; init; } = static _ => false;

    /// <summary>Gets the number of names that are in memory at once, about 30 MB. A day with more is listed repeatedly.</summary>
    public int MaxNames { get; init; } = 100_000;

    /// <summary>Gets the number of names that the last scan has seen, also of skipped objects.</summary>
    public long Names { get; private set; }

    /// <summary>Gets whether a scan has skipped objects of tenants, which need scans of their own.</summary>
    public bool HasTenants { get; private set; }

    /// <summary>Returns first what cannot be an object of this domain and these keys, and then the objects by time.</summary>
    /// <exception cref="IOException">The store does not work, or the keys cannot be read.</exception>
    public async IAsyncEnumerable<FoundObject> ScanAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        var keys = _reader.Keys.Select(key => key.Id).ToHashSet();
        string[] ownTags = [ColdObject.TagOf(options.Domain), ColdObject.TagOf($"{options.Domain}/seals")];
        var prefixesByDate = new SortedDictionary<string, SortedSet<string>>(StringComparer.Ordinal);
        Names = 0;
        await foreach (var (text, _) in options.Store.ListVersionsAsync("", cancel))
        {
            var isOfTenant = text.StartsWith(TenantStore.Root, StringComparison.Ordinal);
            HasTenants |= isOfTenant;
            if (isOfTenant || StoredDescriptions.IsName(text) || IndexStore.IsName(text) || ErasureFiles.IsName(text)) continue;
            Names++;
            var name = ObjectName.Parse(text);
            if (name is null)
            {
                yield return new(text, FoundKind.Foreign) { Cause = "it is not named like a cold object" };
                continue;
            }

            if (name.Seconds < Since.ToUnixTimeSeconds()) continue;
            if (options.Domain.Length > 0 && !ownTags.Contains(name.DomainTag))
            {
                if (!name.IsSignature) yield return new(text, FoundKind.OtherDomain) { Cause = "it belongs to another domain" };
            }
            else if (!keys.Contains(name.KeyId))
            {
                if (!name.IsSignature) yield return FoundObject.OfOtherKey(text);
            }
            else
            {
                prefixesByDate.TryAdd(name.Date, new(StringComparer.Ordinal));
                prefixesByDate[name.Date].Add(name.Prefix);
            }
        }

        var inspector = new ObjectInspector(_reader, ReadsAll);
        foreach (var (date, prefixes) in IsAscending ? prefixesByDate : prefixesByDate.Reverse())
        {
            var groups = GroupByStemAsync(ListDayAsync(date, prefixes, cancel));
            await foreach (var found in SortEachSecondAsync(InspectAllAsync(groups, inspector, cancel))) yield return found;
        }
    }

    /// <summary>Returns a reader for the events of the objects that a scan has found.</summary>
    public ObjectEvents OpenEvents() => new(_reader);

    // No store promises an order, so each listing keeps the names that come next.
    private async IAsyncEnumerable<ObjectName> ListDayAsync(
        string date, SortedSet<string> prefixes, [EnumeratorCancellation] CancellationToken cancel)
    {
        var order = IsAscending ? ObjectName.ByTime : Comparer<ObjectName>.Create((one, other) => ObjectName.ByTime.Compare(other, one));
        for (var previous = default(ObjectName); ;)
        {
            var window = new SortedSet<ObjectName>(order);
            foreach (var prefix in prefixes)
            {
                await foreach (var (text, version) in options.Store.ListVersionsAsync($"{prefix}{date}/", cancel))
                {
                    if (ObjectName.Parse(text, version) is not { } name || name.Seconds < Since.ToUnixTimeSeconds()) continue;
                    if (previous is null || order.Compare(name, previous) > 0) window.Add(name);
                    if (window.Count > MaxNames) window.Remove(window.Max!);
                }
            }

            foreach (var name in window) yield return name;
            if (window.Count < MaxNames) yield break;
            previous = window.Max;
        }
    }

    private async IAsyncEnumerable<List<ObjectName>> GroupByStemAsync(IAsyncEnumerable<ObjectName> names)
    {
        var group = new List<ObjectName>();
        await foreach (var name in names)
        {
            if (group.Count > 0 && (group[0].Stem != name.Stem || group.Count == MaxNames))
            {
                yield return group;
                group = [];
            }

            group.Add(name);
        }

        if (group.Count > 0) yield return group;
    }

    private async IAsyncEnumerable<(long Seconds, FoundObject Found)> InspectAllAsync(
        IAsyncEnumerable<List<ObjectName>> groups, ObjectInspector inspector, [EnumeratorCancellation] CancellationToken cancel)
    {
        await foreach (var chunk in groups.Chunk(Concurrency).WithCancellation(cancel))
        {
            var results = await Task.WhenAll(chunk.Select(group => InspectAsync(group, inspector, cancel)));
            foreach (var (group, found) in chunk.Zip(results)) yield return (group[0].Seconds, found);
        }
    }

    private async Task<FoundObject> InspectAsync(List<ObjectName> group, ObjectInspector inspector, CancellationToken cancel)
    {
        var copies = group.Where(name => !name.IsSignature).Order(ObjectName.ByTime).ToList();
        var found = new FoundObject($"{group[0].Stem}0", FoundKind.Unreadable) { Cause = "it is missing, and only signatures are left" };
        foreach (var (index, copy) in copies.Index())
        {
            var result = await inspector.InspectAsync(copy, cancel);
            if (index == 0 || result.Kind != FoundKind.Unreadable) found = result;
            if (result.Kind != FoundKind.Unreadable) break;
        }

        if (found.Entry is not { } entry) return found;
        var known = new HashSet<ColdSignature>();
        var others = new HashSet<ColdSignature>();
        foreach (var name in group.Where(name => name.IsSignature))
        {
            var signature = await new SignatureFiles(_reader).ReadAsync(name.Text, name.Version, cancel);
            if (signature is null || signature.Entry.Hash != entry.Hash) continue;
            // A correct core signs an object once, and again only under a new origin.
            if (known.Count(one => one.Key == signature.Key) < 2 && IsKnown(signature)) known.Add(signature);
            else if (others.Count < MaxSignatures) others.Add(signature);
        }

        return found with { Signatures = [.. known.Union(others).Take(MaxSignatures)] };
    }

    private async IAsyncEnumerable<FoundObject> SortEachSecondAsync(IAsyncEnumerable<(long Seconds, FoundObject Found)> objects)
    {
        var held = new List<FoundObject>();
        var second = 0L;
        await foreach (var (seconds, found) in objects)
        {
            if (seconds != second || held.Count == MaxSorted)
            {
                foreach (var one in ByPosition(held)) yield return one;
                held.Clear();
            }

            second = seconds;
            held.Add(found);
        }

        foreach (var one in ByPosition(held)) yield return one;
    }

    private IOrderedEnumerable<FoundObject> ByPosition(List<FoundObject> objects) =>
        IsAscending ? objects.OrderBy(found => found.Entry?.Last) : objects.OrderByDescending(found => found.Entry?.Last);
}
