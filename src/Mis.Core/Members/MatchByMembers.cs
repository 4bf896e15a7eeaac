using System.Collections.Concurrent;
using System.Collections.Immutable;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Detection;

namespace Massif.Mis.Core.Members;

/// <summary>The rules that hold, with a number that is another one after each change.</summary>
internal sealed record NumberedRules(ulong Number, RuleSet Rules, string Text, ImmutableArray<string> Channels);

/// <summary>A batch whose matches a member should find.</summary>
internal sealed record WantedMatches(InstanceId Batch, int UnpackedLength, ReadOnlyMemory<byte> Payload, NumberedRules Rules);

/// <summary>Lets members of the core find the matches of batches that wait. The thread of the core never waits for them.</summary>
internal sealed class MatchByMembers : IMatchAhead
{
    /// <summary>Most batches that are with the members, or answered and not yet needed.</summary>
    public const int Most = 4_096;

    private readonly ImmutableArray<string> _channels;
    private readonly string _ownText;
    private readonly ConcurrentDictionary<InstanceId, BatchMatches?> _asked = new();
    private int _open; // How many are in it; only the thread of the core adds and takes.
    private volatile NumberedRules _rules;
    private volatile Action<WantedMatches>? _ready;

    /// <summary>Makes one without members.</summary>
    /// <param name="domain">The domain.</param>
    /// <param name="ownText">The text of the core's own rule file.</param>
    public MatchByMembers(DomainDescription domain, string ownText)
    {
        _channels = [.. domain.Channels.Select(channel => channel.Name)];
        // A member can run longer than its core. It must not take the rules of this core for those of the last one.
        (_ownText, _rules) = (ownText, new(Nonces.Next(), RuleSet.Empty, "", _channels));
    }

    /// <summary>Gets the rules that hold.</summary>
    public NumberedRules Rules => _rules;

    /// <summary>Gets or sets what asks the members; null while nobody would answer.</summary>
    public Action<WantedMatches>? Ready
    {
        get => _ready;
        set => _ready = value;
    }

    /// <summary>Gets or sets the members as they are now.</summary>
    public ImmutableArray<MemberReport> Members { get; set; } = [];

    /// <inheritdoc />
    public void Use(RuleSet rules, string text)
    {
        _rules = new(_rules.Number + 1, rules, text.Length > 0 ? text : _ownText, _channels);
        _asked.Clear();
        _open = 0;
    }

    /// <inheritdoc />
    public void Ask(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
        if (_ready is not { } ask || _open >= Most || !_asked.TryAdd(header.Instance, null)) return;
        _open++;
        ask(new(header.Instance, header.UnpackedLength, payload, _rules));
    }

    /// <inheritdoc />
    public BatchMatches? Take(in BatchHeader header)
    {
        if (_open == 0 || !_asked.TryRemove(header.Instance, out var found)) return null;
        _open--;
        return found;
    }

    /// <summary>Takes the answer of a member, if it is still needed.</summary>
    /// <param name="batch">The batch.</param>
    /// <param name="rules">The number of the rules for which the matches were found.</param>
    /// <param name="found">The matches.</param>
    public void Found(InstanceId batch, ulong rules, BatchMatches found)
    {
        // After a change of the rules, nothing that was asked before is still there, and the number shows what comes late.
        if (rules == _rules.Number) _asked.TryUpdate(batch, found, null);
    }
}
