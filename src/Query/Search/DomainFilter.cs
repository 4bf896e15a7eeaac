using System.Text;
using Massif.Events;

namespace Massif.Query;

/// <summary>Forwarded events that another domain of a search has too.</summary>
/// <param name="Path">The domains that they have passed.</param>
/// <param name="Since">The arrival in the first domain from which it still has them; null if it has all.</param>
public sealed record ForwardedCopies(string Path, DateTimeOffset? Since);

/// <summary>Rewrites the condition of a search for one of several domains. Only clients do this.</summary>
public static class DomainFilter
{
    /// <summary>The condition for the events that another domain has stored first.</summary>
    public const string Forwarded = "tags has massif.forwarded and event.dataset != \"forwarded.alarm\"";

    /// <summary>The field with the path of domains that such an event has passed, such as <c>europe/branch</c>.</summary>
    public const string Origin = "labels.origin_domain";

    /// <summary>Returns whether a name in a query means <see cref="DomainMark.Field"/>.</summary>
    public static bool IsDomain(string? field) => field is DomainMark.Field or $"labels.{DomainMark.Field}";

    /// <summary>Returns a condition whose tests of <see cref="DomainMark.Field"/> are decided. An invalid one stays as it is.</summary>
    public static string? Decide(string? condition, string domain)
    {
        if (condition?.Contains(DomainMark.Field, StringComparison.Ordinal) != true) return condition;
        if (!EventFilter.TryParseSearch(condition, out var filter, out _)) return condition;
        var (draft, named) = (new EventDraft(), new EncodedEvent());
        draft.Reset([]);
        draft.AddAttribute(Encoding.UTF8.GetBytes(DomainMark.Field), Encoding.UTF8.GetBytes(domain));
        named.Set(draft);
        var always = TestNode.Of(1, FieldNames.NameOf(EventField.Channel), TestNode.Existence); // Every event has one.
        return filter.Tree.WithTests(test => !IsDomain(test.Field) ? test : Holds(test) ? always : new NotNode(always)).ToString();

        bool Holds(TestNode test) =>
            ConditionReader.Bind(test, FieldTests.SearchMaker.At(Dialect.Decoded)).Condition!.Holds(named.View);
    }

    /// <summary>Returns a condition that leaves out copies.</summary>
    public static string? WithoutCopies(string? condition, IReadOnlyList<ForwardedCopies> copies)
    {
        if (copies is []) return condition;
        var paths = copies.Select(one => $"{Origin} == {Token.InQuotes(one.Path)}"
            + (one.Since is { } since ? $" and labels.origin_created >= \"{since.UtcDateTime:O}\"" : ""));
        var own = $"not ({Forwarded} and ({string.Join(" or ", paths)}))";
        if (condition is null) return own;
        return EventFilter.TryParseSearch(condition, out var filter, out _) ? $"({filter.Sources[0]}) and {own}" : condition;
    }
}
