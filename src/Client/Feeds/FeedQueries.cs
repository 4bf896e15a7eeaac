using System.Text.Json;
using Massif.Contracts;
using Massif.Events;

namespace Massif.Client;

/// <summary>What a replica says about a place of the feed.</summary>
/// <param name="Place">The place.</param>
/// <param name="MayLack">Whether something before it may be deleted that was asked for.</param>
/// <param name="Events">How many events are before it; null if the replica does not know.</param>
internal sealed record FeedFacts(FeedPlace Place, bool MayLack, long? Events)
{
    /// <summary>Gets whether the replica has entries after the place.</summary>
    public bool HasMore { get; init; }
}

/// <summary>Asks all replicas about places of the feed.</summary>
internal sealed class FeedQueries(ClientOptions options, ReplicaConnection[] replicas)
{
    /// <summary>Finds the place for a time or for now. Null if fewer than n - f replicas answer.</summary>
    /// <param name="from">The time, or <c>now</c>.</param>
    /// <param name="told">Called for each replica that does not answer.</param>
    /// <param name="cancel">Ends it.</param>
    /// <remarks>
    /// Correct replicas may answer differently: one is ahead of another, or has deleted more. The (f+1)-th lowest answer is between
    /// those of two correct replicas, whatever f others say.
    /// </remarks>
    public async Task<FeedFacts?> FindAsync(string from, Action<string, string> told, CancellationToken cancel)
    {
        var answers = await AskAsync(from, told, cancel);
        if (answers.Count < options.AllCorrect) return null;
        var place = options.Votes.Lowest(answers.Select(answer => answer.Place));
        return answers.Find(answer => answer.Place == place);
    }

    /// <summary>Returns how many events are between two places, if f + 1 replicas agree about it; otherwise null.</summary>
    public async Task<long?> CountAsync(FeedPlace from, FeedPlace to, CancellationToken cancel) =>
        await CountAsync(to, cancel) - await CountAsync(from, cancel);

    private async Task<long?> CountAsync(FeedPlace place, CancellationToken cancel) =>
        options.Votes.Identical((await AskAsync(place.ToString(), static (_, _) => { }, cancel)).Select(one => one.Events))
            .FirstOrDefault();

    private async Task<List<FeedFacts>> AskAsync(string from, Action<string, string> told, CancellationToken cancel)
    {
        var path = PathFor(from);
        var timeout = new QuorumTimeout(options);
        var facts = new List<FeedFacts>();
        foreach (var (replica, answer) in replicas.Zip(await Task.WhenAll(replicas.Select(one => one.GetAsync(path, timeout, cancel)))))
        {
            using (answer.Document)
            {
                if (answer.Document is null) told(replica.Address.Id, $"silent: {answer.Error}");
                else if (Read(answer.Document.RootElement) is { } read) facts.Add(read);
                else told(replica.Address.Id, "differs: invalid feed position");
            }
        }

        return facts;
    }

    /// <summary>Returns the request that resolves a time or a cursor without reading any entries.</summary>
    public static string PathFor(string from) => FeedApi.Page.PathFor(new(from, Limit: 0));

    /// <summary>Parses the response to that request; null if it is invalid.</summary>
    /// <remarks>Every search needs this, and preparing the serializer for a <see cref="FeedPage"/> would slow the command.</remarks>
    public static FeedFacts? Read(JsonElement response)
    {
        try
        {
            if (!FeedPlace.TryParse(response.GetProperty("next").GetString() ?? "", out var place)) return null;
            long? events = Has("events_before", out var before) ? before.GetInt64() : null;
            return new(place, Has("gap", out _), events) { HasMore = response.GetProperty("more").GetBoolean() };
        }
        catch (Exception invalid) when (invalid is InvalidOperationException or KeyNotFoundException or FormatException)
        {
            return null;
        }

        bool Has(string name, out JsonElement value) => response.TryGetProperty(name, out value) && value.ValueKind != JsonValueKind.Null;
    }
}
