using System.Buffers;
using System.Text.Json;
using Massif.Archive.Search;

namespace Massif.Simulation;

/// <summary>Searches all that a core claims to have, around what it cannot read. It must return exactly what was ordered.</summary>
internal sealed class ColdSearch(ColdWorld world, ColdCore core) : ISearchTurn
{
    /// <summary>Gets the events that the core has returned.</summary>
    public HashSet<OrderedEvent> Found { get; } = [];

    public ColdCore Core => core;

    // Further threads would reach the store in any order.
    bool ISearchTurn.IsAlone => false;

    public static ColdSearch Run(ColdWorld world, ColdCore core)
    {
        var search = new ColdSearch(world, core);
        world.Checker.CheckHoles(core);
        search.Search(1, core.Archive.Range.Last);
        world.Context.Write(FormattableString.Invariant($"{core.Id} finds {search.Found.Count} events"));
        return search;
    }

    void ISearchTurn.Yield()
    {
    }

    void ISearchTurn.Release()
    {
    }

    void ISearchTurn.ReserveMemory()
    {
    }

    private void Search(ulong first, ulong last)
    {
        var range = core.Archive.Range;
        var question = new SearchQuestion(Math.Max(first, range.First), last)
        {
            Channels = range.Channels.ToDictionary(channel => channel.Key, channel => Math.Max(first, channel.Value)),
            Expired = range.Expired,
            Limit = 10_000,
            Turn = this,
        };
        if (question.Channels.Values.Append(question.First).Min() > last) return;
        if (TryRun(question) is { } messages)
        {
            Compare(question, messages);
        }
        else if (first < last)
        {
            Search(first, (first + last) / 2);
            Search(((first + last) / 2) + 1, last);
        }
    }

    private List<string>? TryRun(SearchQuestion question)
    {
        var bytes = new ArrayBufferWriter<byte>();
        try
        {
            using var json = new Utf8JsonWriter(bytes);
            core.Archive.Search(json, question, () => false, CancellationToken.None);
        }
        catch (IOException)
        {
            return null;
        }

        using var response = JsonDocument.Parse(bytes.WrittenMemory);
        return [.. response.RootElement.GetProperty("events").EnumerateArray().Select(one => one.GetProperty("message").GetString()!)];
    }

    private void Compare(SearchQuestion question, List<string> messages)
    {
        var ordered = world.History.Events.Where(one => one.Position >= question.FirstOf(one.Channel) && one.Position <= question.Last)
            .Where(one => !question.Expired!.Covers(one.Channel, one.Position, one.Position)).ToDictionary(one => one.Message);
        foreach (var message in messages)
        {
            Demand.That(ordered.TryGetValue(message, out var found), "NothingForged", $"{core.Id} returns \"{message}\"");
            Demand.That(Found.Add(found!), "ExactlyOnce", $"{core.Id} returns \"{message}\" twice");
        }

        var omitted = ordered.Values.FirstOrDefault(one => !Found.Contains(one) && !world.IsWrittenOff(one));
        Demand.That(omitted is null, "CompleteResults", $"{core.Id} omits {omitted} without an error");
    }
}
