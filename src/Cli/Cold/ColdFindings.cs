using System.CommandLine;
using Massif.Archive;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary>One line of <c>--json</c>: an object in a cold store, or a hole between objects.</summary>
/// <param name="Kind">A <see cref="FoundKind"/> in snake case, or <c>hole</c>.</param>
internal sealed record ColdLine(string Kind)
{
    public string? Name { get; init; }

    public string? Cause { get; init; }

    public string? Domain { get; init; }

    public string? Channel { get; init; }

    public ulong? First { get; init; }

    public ulong? Last { get; init; }

    public DateTimeOffset? Since { get; init; }

    public DateTimeOffset? Until { get; init; }

    public long? Events { get; init; }

    public string? Origin { get; init; }

    public bool? Vouched { get; init; }

    public string? Verdict { get; init; }

    public static string WordOf<T>(T value)
        where T : Enum => System.Text.Json.JsonNamingPolicy.SnakeCaseLower.ConvertName(value.ToString());

    public static ColdLine Of(FoundObject found) =>
        found.Entry is { } entry ? Of(WordOf(found.Kind), ColdPeriod.Of(entry, null, isVouched: false)) with { Name = found.Name }
        : new(WordOf(found.Kind)) { Name = found.Name, Cause = found.Cause };

    public static ColdLine Of(string kind, ColdPeriod period) => new(kind)
    {
        Domain = period.Domain,
        Channel = period.Channel,
        First = period.First,
        Last = period.Last,
        Since = period.Since,
        Until = period.Until,
        Events = period.Objects > 0 ? period.Events : null,
        Origin = period.Origin,
    };
}

/// <summary>Counts the objects that a command cannot use, and names the first of each kind.</summary>
internal sealed class ColdFindings
{
    private const int MaxExamples = 5;

    private readonly SortedDictionary<string, (long Count, List<string> Examples)> _byHeading = new(StringComparer.Ordinal);
    private readonly HashSet<FoundKind> _kinds = [];

    /// <summary>Gets whether objects that may have events of the domain cannot be read.</summary>
    public bool HasUnreadable => Has(FoundKind.Unreadable) || Has(FoundKind.OtherKey);

    public static string Count(long number, string one) => Invariant($"{number:N0} {one}{(number == 1 ? "" : "s")}");

    public bool Has(FoundKind kind) => _kinds.Contains(kind);

    /// <summary>Takes any result of a scan.</summary>
    public void Add(FoundObject found)
    {
        _kinds.Add(found.Kind);
        if (found.Kind == FoundKind.Unreadable) Add("Unreadable", $"{found.Name}: {found.Cause}");
        if (found.Kind == FoundKind.OtherKey) Add("Encrypted with another key, whose ID begins the name; add it with --key", found.Name);
        if (found.Kind == FoundKind.OtherDomain) Add("Of another domain", found.Name);
        if (found.Kind == FoundKind.Foreign) Add("Not named like a cold object", found.Name);
    }

    public void Add(string heading, string example)
    {
        var (count, examples) = _byHeading.GetValueOrDefault(heading, (0, []));
        if (examples.Count < MaxExamples) examples.Add(example);
        _byHeading[heading] = (count + 1, examples);
    }

    /// <summary>Prints them as errors.</summary>
    public void Print(ParseResult parse)
    {
        var error = parse.InvocationConfiguration.Error;
        foreach (var (heading, (count, examples)) in _byHeading)
        {
            error.WriteLine($"{heading} ({Count(count, "object")}):");
            foreach (var example in examples) error.WriteLine($"  {Output.Printable(example)}");
            if (count > examples.Count) error.WriteLine(Invariant($"  and {count - examples.Count:N0} more"));
        }
    }
}
