namespace Massif.Domain;

/// <summary>Collects what peers of later epochs show to a node, and decides how far the node may advance. Not thread-safe.</summary>
/// <param name="present">The node's description.</param>
/// <param name="self">The node.</param>
public sealed class EpochFollower(DomainDescription present, NodeIndex self)
{
    private readonly Dictionary<NodeIndex, ChainPage> _pages = [];
    private readonly DescriptionVotes _votes = new(present);
    private IReadOnlyList<SignedText> _adopted = [];

    /// <summary>Adds a page. Returns the descriptions to adopt, oldest first; once there are any, always the same.</summary>
    public IReadOnlyList<SignedText> Add(ChainPage page)
    {
        var sender = present[page.From];
        if (_adopted.Count > 0 || page.After(present.Epoch) is not { } next) return _adopted;
        var isCore = present[self].Role == NodeRole.Core;
        if (present.Has(Feature.EpochChains) && (sender.Role == NodeRole.Core || (sender.Role == NodeRole.Relay && !isCore)))
        {
            var isFirst = !_pages.ContainsKey(page.From);
            _pages[page.From] = page;
            _adopted = [.. DescriptionChain.Follow(present, _pages.Values).Select(step => step.Text)];
            // Other peers may confirm the whole page, which saves a reconnect for each epoch.
            if (_adopted.Count > 0 || (isFirst && page.Descriptions.Count > 1)) return _adopted;
        }

        // With wardens, the sender's key may have been retired long ago. But a core must be able to follow a single peer (T13).
        var trustsOne = page.Key.Span.SequenceEqual(sender.PublicKey.Span) && (isCore || !present.HasWardens);
        if (trustsOne && _votes.Add(page.From, next.ToFile()) is { IsTrue: true }) _adopted = [next];
        return _adopted;
    }
}
