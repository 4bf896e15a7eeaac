using Massif.Client;
using Massif.Contracts;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Entities.Pages;

/// <summary>What the archive knows about an address, host or user. A property is null until its search is confirmed.</summary>
internal sealed class EntityActivity(UserClient client, EntityType type, string value, SearchSpan span, string? own)
{
    private const int EventsShown = 20, RelatedShown = 8;

    /// <summary>Gets the entity's events in the range.</summary>
    public EventSelection Events { get; } = new(type.ConditionFor(value), span, own);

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
    public List<(string Field, ChartData Chart)> Related { get; } = [];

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

        var (inRange, axis) = (Events.Select(new() { IsUrgent = true }), new TimeAxis(span));
        var ever = inRange with { Since = null, Until = null, Clock = SearchClock.Event, Limit = 1 };
        if (await SearchAsync(axis.Count(inRange)) is not { } times) return;
        var counts = axis.Read(times.Json!.Value);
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
        var points = counts.Select(one => new ChartPoint("", one.Count, Events.Link(part: one.Part), one.Start));
        return new(ChartKind.Columns, "Events over time", [new("Events", [.. points])]) { Step = span.Step };
    }

    private void AddRelated(EntityType other, IReadOnlyList<ValueCount> values)
    {
        var (name, hasTwin) = (other.Fields[0], Conditions.TwinsIn(values.Select(one => one.Value)));
        var points = values.Where(one => other != type || one.Value != value).Take(RelatedShown)
            .Select(one => new ChartPoint(one.Value, one.Count, Events.Link(Conditions.Equal(name, one.Value, hasTwin(one.Value)))))
            .ToList();
        if (points.Count > 0) Related.Add((name, new(ChartKind.Bars, other.Plural, [new("Events", points)])));
    }
}
