using Massif.Events;
using Massif.Query.Erasures;

namespace Massif.Admin;

/// <summary>The events that an erasure does not take, although they have one of its values in some field, case or encoding.</summary>
internal sealed class OtherEvents
{
    // Bounds each search. A short name is a part of many other words.
    private const int MaxExamined = 20_000;

    private const int ValuesPerSearch = 4;

    private readonly HashSet<string> _present = [];

    /// <summary>Gets their IDs.</summary>
    public HashSet<string> Ids { get; } = [];

    /// <summary>Gets the texts by which an erasure takes them.</summary>
    public ValueTally Spellings { get; } = new();

    /// <summary>Gets the values for which there may be more.</summary>
    public HashSet<string> Unfinished { get; } = [];

    /// <summary>Searches the whole retention.</summary>
    public static async Task<OtherEvents> FindAsync(
        ErasureSearch search, IEnumerable<string> values, IReadOnlySet<EventId> taken, CancellationToken cancel)
    {
        var others = new OtherEvents();
        foreach (var some in values.Chunk(ValuesPerSearch)) await others.AddAsync(search, new(some), taken, cancel);
        return others;
    }

    /// <summary>Returns whether it is certain that none has a value.</summary>
    public bool Lack(string value) => !_present.Contains(value) && !Unfinished.Contains(value);

    private async Task AddAsync(ErasureSearch search, ErasedNames names, IReadOnlySet<EventId> taken, CancellationToken cancel)
    {
        var examined = 0;
        await foreach (var (place, content) in search.ReadAsync(names.ToCondition(), new(), cancel))
        {
            if (taken.Contains(place.Id)) continue;
            if (++examined > MaxExamined)
            {
                Unfinished.UnionWith(names.Values);
                return;
            }

            var found = names.FindIn(content.View);
            _present.UnionWith(found.Select(one => one.Value));
            if (found.Count > 0 && Ids.Add($"{place.Id}")) Spellings.Add([found[0].Spelling]);
        }
    }
}
