using System.Collections.Immutable;
using Massif.Cep;
using Massif.Domain;
using Massif.Hosting.Members;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Detection;

namespace Massif.Mis.Core.Members;

/// <summary>Lets the members of a core find the matches of waiting batches. Only the host calls it, and never waits for them.</summary>
/// <param name="domain">The domain.</param>
/// <param name="ownText">The text of the core's own rule file.</param>
/// <param name="members">The members.</param>
internal sealed class MatchByMembers(DomainDescription domain, string ownText, IMembers members) : IMatchAhead
{
    /// <summary>Most batches that are with the members, or answered and not yet needed.</summary>
    public const int Most = 4_096;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3); // The core finds the matches itself long before.

    private readonly ImmutableArray<string> _channels = [.. domain.Channels.Select(channel => channel.Name)];
    private readonly Dictionary<InstanceId, Task<BatchMatches?>> _asked = [];
    private RuleSet _rules = RuleSet.Empty;

    /// <inheritdoc />
    public void Use(RuleSet rules, string text)
    {
        _rules = rules;
        _asked.Clear();
        members.Configure(MatchWork.SetupOf(rules, text.Length > 0 ? text : ownText, _channels));
    }

    /// <inheritdoc />
    public void Ask(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
        if (!members.CanRoute || _asked.Count >= Most || _asked.ContainsKey(header.Instance)) return;
        _asked.Add(header.Instance, FindAsync(MatchWork.RequestOf(header.UnpackedLength, payload.Span), _rules));
    }

    /// <inheritdoc />
    public bool Covers(in BatchHeader header) => _asked.ContainsKey(header.Instance);

    /// <inheritdoc />
    public BatchMatches? Take(in BatchHeader header) =>
        _asked.Remove(header.Instance, out var found) && found.IsCompletedSuccessfully ? found.Result : null;

    private async Task<BatchMatches?> FindAsync(byte[] request, RuleSet rules)
    {
        var reply = await members.RouteAsync(request, Timeout).ConfigureAwait(false);
        return reply.Error is null ? BatchMatches.Read(reply.Body.Span, rules, _channels.Length) : null;
    }
}
