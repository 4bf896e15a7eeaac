using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>The ways to derive a trustworthy result from the responses of all cores, of which up to f may be false.</summary>
/// <param name="Faults">f.</param>
/// <remarks>Every argument has at most one element per core. If that is a list, repeating an item gains the core nothing.</remarks>
public readonly partial record struct Votes(int Faults)
{
    /// <summary>Gets the number of cores among which at least one is correct: f + 1.</summary>
    public int OneCorrect => Faults + 1;

    /// <summary>Returns the groups of f + 1 or more responses with equal keys, largest first.</summary>
    public IEnumerable<IGrouping<TKey, T>> Group<T, TKey>(IEnumerable<T> responses, Func<T, TKey> key) =>
        GroupItems(responses.Select(response => new[] { response }), key).OrderByDescending(group => group.Count());

    /// <summary>Returns the items whose key f + 1 cores list, with the first such item of each core, in the order of the lists.</summary>
    public IEnumerable<IGrouping<TKey, T>> GroupItems<T, TKey>(IEnumerable<IEnumerable<T>?> lists, Func<T, TKey> key)
    {
        var needed = OneCorrect;
        return lists.SelectMany(list => list?.DistinctBy(key) ?? []).GroupBy(key).Where(group => group.Count() >= needed);
    }

    /// <summary>Returns the values that f + 1 cores report, the most frequent first. Null is no vote.</summary>
    public IEnumerable<T> Identical<T>(IEnumerable<T> values) =>
        Group(values.Where(value => value is not null), value => value).Select(group => group.Key);

    /// <summary>Returns the items that f + 1 cores list.</summary>
    public IEnumerable<T> Items<T>(IEnumerable<IEnumerable<T>?> lists) => GroupItems(lists, item => item).Select(group => group.Key);

    /// <summary>Returns the items that f + 1 cores list as the same JSON.</summary>
    public IEnumerable<string> JsonItems<T>(IEnumerable<IEnumerable<RawJson<T>>> lists)
        where T : class => GroupItems(lists.Select(list => list.Select(item => item.ToString())), InAscii).Select(TextOf);

    /// <summary>Like <see cref="Identical"/> for JSON, but ignores escaping, which depends on the runtime of a core.</summary>
    public IEnumerable<string> IdenticalJson(IEnumerable<string?> texts) => Group(texts.OfType<string>(), InAscii).Select(TextOf);

    /// <summary>Returns the response that f + 1 cores sent as the same JSON; of several, the latest. Null if there is none.</summary>
    public T? Latest<T>(IEnumerable<JsonElement?> responses, Func<T, long>? versionOf)
        where T : class => IdenticalJson(responses.Select(response => response?.GetRawText()))
            .Select(text => ApiJson.TryRead<T>(Encoding.UTF8.GetBytes(text))).OfType<T>()
            .MaxBy(response => versionOf?.Invoke(response) ?? 0);

    /// <summary>Returns the (f + 1)-th largest value, which a correct core reaches; the default if there are too few.</summary>
    public T? Highest<T>(IEnumerable<T> values) => values.OrderDescending().ElementAtOrDefault(Faults);

    /// <summary>Returns the (f + 1)-th smallest value, which a correct core does not exceed.</summary>
    /// <exception cref="ArgumentOutOfRangeException">There are too few, and no default would be safe.</exception>
    public T Lowest<T>(IEnumerable<T> values) => values.Order().ElementAt(Faults);

    /// <summary>Returns the (2f + 1)-th largest value, which f + 1 correct cores reach; the default if there are too few.</summary>
    public T? ReachedByCorrect<T>(IEnumerable<T> values) => values.OrderDescending().ElementAtOrDefault(2 * Faults);

    /// <summary>Returns the median of 2f + 1 or more values, which lies between those of two correct cores.</summary>
    /// <exception cref="ArgumentOutOfRangeException">There are too few.</exception>
    public T Median<T>(IReadOnlyCollection<T> values)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(values.Count, 2 * Faults);
        return values.Order().ElementAt(values.Count / 2);
    }

    // A single core must not choose which characters reach a terminal unescaped.
    private string TextOf(IGrouping<string, string> texts) => Identical(texts).FirstOrDefault() ?? texts.Key;

    /// <summary>Returns valid JSON with one spelling for each character: printable ASCII as it is, all others as <c>\uXXXX</c>.</summary>
    private static string InAscii(string json) => EscapeOrNotAscii().Replace(json, static match =>
    {
        var character = match.Length == 1 ? match.Value[0] : Regex.Unescape(match.Value)[0];
        return character is >= ' ' and <= '~' and not ('"' or '\\') ? character.ToString() : $"\\u{(int)character:X4}";
    });

    [GeneratedRegex("""\\u[0-9a-fA-F]{4}|\\["\\/bfnrt]|[^\x00-~]""")]
    private static partial Regex EscapeOrNotAscii();
}
