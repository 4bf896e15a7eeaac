using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using Massif.Query.Results;
using Massif.Query.Stages;

namespace Massif.Client;

/// <summary>How far a search in slices has come.</summary>
/// <param name="Done">The number of confirmed slices.</param>
/// <param name="Slices">The number of all slices.</param>
/// <param name="Pass">The pass over them, from 1. Counts by value can take three.</param>
/// <param name="Preview">A response with the first events or rows of the final one; null if the order allows none.</param>
public sealed record SearchProgress(int Done, int Slices, int Pass, JsonElement? Preview)
{
    /// <summary>Gets the events or rows of the preview.</summary>
    public IEnumerable<JsonElement> Rows =>
        Preview is { } json && (json.TryGetProperty("events", out var rows) || json.TryGetProperty("rows", out rows))
            ? rows.EnumerateArray()
            : Enumerable.Empty<JsonElement>();

    /// <summary>Gets the progress as text.</summary>
    public string Text => FormattableString.Invariant($"{100 * Done / Slices}%{(Pass > 1 ? $" of pass {Pass}" : "")}");
}

/// <summary>Builds the response to a search from parts, exactly as a core builds it from blocks.</summary>
internal static class SliceResults
{
    private const long MaxStageBytes = 64 * 1024 * 1024; // A console merges many searches at a time.

    /// <summary>Returns an empty result; null if the search runs in one piece.</summary>
    /// <param name="request">The search.</param>
    /// <param name="plan">The plan of its slices.</param>
    /// <param name="lookups">The context of its stages with what a merge looks up; null if that is not available.</param>
    /// <param name="cancel">Ends a merge.</param>
    public static PartialResult? For(SearchRequest request, SlicePlan plan, StageContext? lookups, CancellationToken cancel) =>
        request.Kind switch
        {
            SearchKind.Events when request.SortBy is null => new EventPage(request.Limit) { IsNewestFirst = request.NewestFirst },
            SearchKind.Events => new SortedEvents(request.Limit, request.NewestFirst),
            SearchKind.Count => new Aggregation(null, hasIntervals: false),
            SearchKind.Times when request.SplitBy is null => new Aggregation(null, hasIntervals: true),
            SearchKind.Times or SearchKind.Values =>
                new Aggregation(new(request.Limit, !request.IsExact), request.Kind == SearchKind.Times),
            SearchKind.Table => TableFor(request, lookups, cancel),
            SearchKind.Fields => new FieldListing(request.Limit, request.Sample),
            SearchKind.Rows when plan.IsLongForSql => new SqlParts(),
            _ => null,
        };

    /// <summary>Decodes a confirmed part.</summary>
    /// <exception cref="InsufficientMemoryException">It was too large to send.</exception>
    public static byte[] PartOf(string text) => text.Length > 0 ? Convert.FromBase64String(text) : throw new InsufficientMemoryException();

    public static JsonElement ToJson(PartialResult result)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes, new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping }))
        {
            json.WriteStartObject();
            result.Write(json, () => json.BytesCommitted + json.BytesPending >= PartialResult.MaxPageBytes);
            json.WriteEndObject();
        }

        return JsonElement.Parse(bytes.WrittenSpan);
    }

    private static StageTable? TableFor(SearchRequest request, StageContext? lookups, CancellationToken cancel)
    {
        var plan = StagePlan.Parse(request.Stages!, lookups ?? request.StageContext);
        if (plan.HasLookups && lookups is null) return null;
        return new(plan, request.Limit, request.From, Pace) { MayAbridge = true };

        void Pace(long bytes)
        {
            cancel.ThrowIfCancellationRequested();
            if (bytes > MaxStageBytes) throw new InsufficientMemoryException();
        }
    }
}
