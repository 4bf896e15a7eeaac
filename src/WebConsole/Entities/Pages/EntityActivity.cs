using Massif.Client;
using Massif.Contracts;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Entities.Pages;

/// <summary>What the archive knows about an address, host or user. A property is null until its search is confirmed.</summary>
internal sealed class EntityActivity(UserClient client, EntityType type, string value, SearchSpan span)
{
    private const int EventsShown = 20, RelatedShown = 8;

    /// <summary>Gets the condition for the entity's events.</summary>
    public string Where { get; } = type.ConditionFor(value);

    /// <summary>Gets the time range.</summary>
    public SearchSpan Span => span;

    /// <summary>Gets why loading stopped; null if no search has failed.</summary>
    public string? Error { get; private set; }

    /// <summary>Gets whether the archive lags, so that recent events may be missing.</summary>
    public bool IsIncomplete { get; private set; }

    /// <summary>Gets the number of events in the range.</summary>
    public long? Count { get; private set; }

    /// <summary>Gets the events in the range over time.</summary>
    public ChartData? Chart { get; private set; }

    /// <summary>Gets the latest events in the range.</summary>
    public IReadOnlyList<EventFields>? Recent { get; private set; }

    /// <summary>Gets the oldest retained event, regardless of the range; empty if there is none.</summary>
    public IReadOnlyList<EventFields>? First { get; private set; }

    /// <summary>Gets the newest retained event, regardless of the range; empty if there is none.</summary>
    public IReadOnlyList<EventFields>? Last { get; private set; }

    /// <summary>Gets the other entities that occur most often in the events of the range.</summary>
    public List<ChartData> Related { get; } = [];

    /// <summary>Returns a GeoIP label of the address, such as <c>country</c>, from the latest loaded event that has it.</summary>
    public string? Label(string name) => (
        from one in (Last ?? []).Concat(Recent ?? [])
        from side in (string[])["source", "destination"]
        where type == EntityType.Address && one[$"{side}.ip"] == value
        select one[$"labels.{side}_{name}"]).FirstOrDefault(label => label is not null);

    /// <summary>Runs the searches one after another, as the cores would anyway, and reports each result.</summary>
    public async Task LoadAsync(Action progress, CancellationToken cancel)
    {
        async Task<SearchAnswer?> SearchAsync(SearchRequest request)
        {
            progress();
            if (Error is not null) return null;
            var answer = await client.SearchAsync(request, cancel);
            if (answer.Json is not null) return answer;
            Error = answer.Error ?? "the cores did not agree on a result";
            return null;
        }

        async Task<IReadOnlyList<EventFields>?> EventsAsync(SearchRequest request) =>
            (await SearchAsync(request))?.Json is { } json ? EventFields.In(json) : null;

        var ever = new SearchRequest { Kind = SearchKind.Events, Where = Where, Clock = SearchClock.Event, IsUrgent = true, Limit = 1 };
        var inRange = span.Select(new() { Where = Where, IsUrgent = true });
        if (await SearchAsync(inRange with { Kind = SearchKind.Times, Step = (long)span.Step.TotalSeconds }) is not { } times) return;
        var counts = EventCounts.Fill(times.Json!.Value, span.Since, span.Until, span.Step);
        (Count, Chart) = (counts.Sum(part => part.Count), ChartOf(counts));
        Recent = Count == 0 ? [] : await EventsAsync(inRange with { Kind = SearchKind.Events, NewestFirst = true, Limit = EventsShown });
        foreach (var other in Count == 0 ? [] : EntityType.All)
        {
            var answer = await SearchAsync(inRange with { Kind = SearchKind.Values, Field = other.Fields[0], Limit = RelatedShown + 1 });
            AddRelated(other, answer?.Read()?.Values ?? []);
        }

        Last = await EventsAsync(ever with { NewestFirst = true });
        First = Last is [] ? [] : await EventsAsync(ever);
        progress();
        IsIncomplete = await client.GetLagAsync(times, span.Until, cancel) is not null;
    }

    private ChartData ChartOf(IReadOnlyList<TimeCount> counts)
    {
        ChartPoint Point(TimeCount part)
        {
            var (since, until) = (part.Start < span.Since ? span.Since : part.Start, part.Start + span.Step);
            var counted = span with { Since = since, Until = until > span.Until ? span.Until : until };
            return new("", part.Count, SearchLink.In(Where, counted), part.Start);
        }

        return new(ChartKind.Columns, "Events over time", [new("Events", [.. counts.Select(Point)])]) { Step = span.Step };
    }

    private void AddRelated(EntityType other, IReadOnlyList<ValueCount> values)
    {
        var points = values.Where(one => other != type || one.Value != value).Take(RelatedShown)
            .Select(one => new ChartPoint(one.Value, one.Count, EntityType.LinkTo(new(other.Fields[0], one.Value), span))).ToList();
        if (points.Count > 0) Related.Add(new(ChartKind.Bars, other.Plural, [new("Events", points)]));
    }
}
