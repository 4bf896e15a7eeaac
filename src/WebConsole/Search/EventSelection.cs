using Massif.Client;
using Massif.Query.Stages;

namespace Massif.WebConsole;

/// <summary>The events that a page or a report counts. Its requests and its links both come from here, so they agree.</summary>
public sealed class EventSelection
{
    private readonly Lazy<string?> _typed;

    /// <summary>Creates it for a valid condition, or null for all events.</summary>
    /// <param name="where">The condition in the rule language.</param>
    /// <param name="span">The time range, with its clock and zone.</param>
    /// <param name="own">The URL parameter <c>own</c>.</param>
    /// <param name="plan">The stages that follow the condition.</param>
    internal EventSelection(string? where, SearchSpan span, string? own = null, StagePlan? plan = null)
    {
        (Where, Span, _typed) = (where, span, new(() => SearchLink.Typed(where)));
        AsksForOwn = OwnEvents.AreAskedFor(where, plan);
        HasOwn = AsksForOwn || own == OwnEvents.Show;
    }

    /// <summary>Gets the condition as the user means it.</summary>
    internal string? Where { get; }

    internal SearchSpan Span { get; }

    /// <inheritdoc cref="SearchedDomains.Parameter"/>
    internal string? Domains { get; init; }

    internal bool AsksForOwn { get; }

    /// <summary>Gets whether Massif's own events are included.</summary>
    internal bool HasOwn { get; }

    /// <summary>Gets the condition for the cores.</summary>
    internal string? Condition => Visible(Where);

    /// <summary>Gets the end of a URL that keeps <see cref="HasOwn"/>.</summary>
    internal string OwnParameter => HasOwn ? $"&own={OwnEvents.Show}" : "";

    /// <summary>Gets the end of a URL that keeps <see cref="Domains"/>.</summary>
    internal string DomainsParameter => Domains is null ? "" : $"&{SiteRoot.DomainsParameter}={Domains}";

    /// <summary>Returns another condition with the same choice of Massif's own events.</summary>
    internal string? Visible(string? condition) => HasOwn ? condition : OwnEvents.Hide(condition);

    /// <summary>Returns a request for these events.</summary>
    internal SearchRequest Select(SearchRequest request) => Span.Select(request) with { Where = Condition };

    /// <summary>Returns the request for the first rows of stages on these events.</summary>
    internal SearchRequest Table(StagePlan plan, int limit) => Span.Table(Condition, plan, limit);

    /// <summary>Returns the URL of the search for these events, or for those in a part of the range that meet a condition.</summary>
    internal string Link(string? also = null, SearchSpan? part = null, string? stages = null) =>
        SearchLink.In($"{Conditions.And(_typed.Value, also)} {stages}".Trim(), part ?? Span) + OwnParameter + DomainsParameter;
}
