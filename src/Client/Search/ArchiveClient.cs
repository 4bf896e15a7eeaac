using Massif.Contracts;
using Massif.Events;

namespace Massif.Client;

/// <summary>The response of a core to a request for batches of its archive.</summary>
/// <param name="Bytes">The unverified copy; null if there is none.</param>
/// <param name="IsAbsent">Whether the core said that it does not have them.</param>
public sealed record CopyResponse(byte[]? Bytes, bool IsAbsent = false);

/// <summary>Reads the archives of individual cores. Nothing that it returns is verified.</summary>
/// <param name="client">The connections to the cores.</param>
public sealed class ArchiveClient(VotingClient client)
{
    /// <summary>Requests a copy from one core.</summary>
    public async Task<CopyResponse> GetCopyAsync(string core, CopyRequest request, CancellationToken cancel)
    {
        var response = await client.Connections.Single(one => one.Address.Id == core)
            .GetBytesAsync(SearchApi.Copy.PathFor(request), cancel);
        return new(response.Bytes, response.IsAbsent);
    }

    /// <summary>Returns the ranges of the cores that respond with one.</summary>
    /// <exception cref="IOException">They are fewer than f + 1.</exception>
    public async Task<IReadOnlyList<ArchiveResponse>> GetRangesAsync(CancellationToken cancel)
    {
        var responses = await Task.WhenAll(client.Connections.Select(core => core.GetBytesAsync(SearchApi.Archive.Path, cancel)));
        var ranges = responses.Select(one => one.Bytes is { } json ? ApiJson.TryRead<ArchiveResponse>(json) : null)
            .OfType<ArchiveResponse>();
        var errors = string.Join("; ", responses.Select(one => one.Error).OfType<string>().Distinct());
        return ranges.ToList() is var found && found.Count >= client.Options.OneCorrect
            ? found
            : throw new IOException($"fewer than f + 1 cores provided their archive ({errors})");
    }

    /// <summary>Returns the time of the newest searched event that only one core vouches for; null if there is none.</summary>
    /// <param name="answer">The answer of a search; of one with pages, the first.</param>
    /// <param name="since">The start of the time range of the search; null for none.</param>
    /// <param name="cancel">Cancels the request.</param>
    /// <remarks>The claim of any one core counts, so a faulty one can cause this warning but cannot suppress it.</remarks>
    public async Task<SingleCoreEvents?> FindSingleCoreEventsAsync(SearchAnswer answer, DateTimeOffset? since, CancellationToken cancel)
    {
        var scope = answer.Scope;
        var last = Math.Min(scope.Last, answer.Ranges.Select(range => range.SingleCoreUntil).DefaultIfEmpty().Max());
        if (answer.Json is null || last < Math.Max(1, scope.Channels.Values.Append(scope.First).Min())) return null;
        var request = new SearchRequest { Limit = 1, NewestFirst = true, Clock = SearchClock.Arrival, Since = since, Scope = scope };
        var newest = await client.SearchAsync(request with { From = $"{new FeedPlace(last, BatchBuilder.EventsMax)}" }, cancel);
        return newest.Json is not { } json ? new(null)
            : json.GetProperty("events").EnumerateArray()
                .Select(one => new SingleCoreEvents(one.GetProperty("event.created").GetDateTimeOffset()))
                .FirstOrDefault();
    }
}

/// <summary>Searched events that the cores have copied from a single core, so that their agreement proves less than usual.</summary>
/// <param name="Until">When an edge received the newest one; null if that is unknown.</param>
public sealed record SingleCoreEvents(DateTimeOffset? Until)
{
    /// <summary>Returns the warning.</summary>
    /// <param name="format">Formats a time.</param>
    public string Sentence(Func<DateTimeOffset, string> format)
    {
        return $"Only one core vouches for {(Until is { } time ? $"the events up to {format(time)}" : "the oldest events")}: "
            + "the other cores copied them from it.";
    }
}
