using System.Text.Json;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>The ways to derive a trustworthy result from the responses of all cores, of which up to f may be false.</summary>
internal static class Votes
{
    /// <summary>Returns the values that f + 1 cores report identically. Each core must contribute a value at most once.</summary>
    public static IEnumerable<string> Identical(ClientOptions options, IEnumerable<string?> values) => values.OfType<string>()
        .CountBy(value => value, StringComparer.Ordinal).Where(same => same.Value >= options.OneCorrect).Select(same => same.Key);

    /// <summary>Returns the response that f + 1 cores sent identically; of several, the latest. Null if there is none.</summary>
    public static T? Latest<T>(ClientOptions options, IEnumerable<JsonElement?> responses, Func<T, long>? versionOf)
        where T : class => Identical(options, responses.Select(response => response?.GetRawText()))
            .Select(text => ApiJson.TryRead<T>(System.Text.Encoding.UTF8.GetBytes(text))).OfType<T>()
            .MaxBy(response => versionOf?.Invoke(response) ?? 0);

    /// <summary>Returns the items that f + 1 cores list identically, for responses that list what has changed.</summary>
    public static IEnumerable<string> Items<T>(ClientOptions options, IEnumerable<IEnumerable<RawJson<T>>> lists)
        where T : class => Identical(options, lists.SelectMany(list => list.Select(item => item.ToString()).Distinct()));

    /// <summary>Returns the change number up to which <see cref="Items"/> is complete; 0 if too few cores responded.</summary>
    /// <remarks>Of 2f + 1 cores that have reached a number, f + 1 are correct and have listed everything up to it.</remarks>
    public static long CompleteUpTo(ClientOptions options, IEnumerable<long> changes) =>
        changes.OrderDescending().ElementAtOrDefault(2 * options.Faults);
}
