using System.Buffers;
using System.Security.Cryptography;
using System.Text.Json.Serialization;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Whether a reaction takes effect.</summary>
public enum ReactionMode : byte
{
    /// <summary>Nothing happens.</summary>
    [JsonStringEnumMemberName("off")]
    Off,

    /// <summary>It shows what it would have done.</summary>
    [JsonStringEnumMemberName("simulated")]
    Simulated,

    /// <summary>It takes effect.</summary>
    [JsonStringEnumMemberName("on")]
    On,
}

/// <summary>What happens without a person when a rule raises an alarm: a block, more detail, or a collection.</summary>
/// <remarks>It has no influence on alarms, so a rule with another reaction keeps what it has counted.</remarks>
public sealed record RuleReaction
{
    /// <summary>Shortest time of a block in seconds.</summary>
    public const int SecondsMin = 10;

    /// <summary>Longest time of a block in seconds: thirty days.</summary>
    public const int SecondsMax = 30 * 24 * 3600;

    /// <summary>Gets the field of the rule's key that has the address to block; null if it blocks nothing.</summary>
    public string? Deny { get; init; }

    /// <summary>Gets the name of the detail that it switches on; null for none.</summary>
    public string? Detail { get; init; }

    /// <summary>Gets the name of the collection that it runs; null for none.</summary>
    public string? Collect { get; init; }

    /// <summary>Gets the field of the rule's key that names the agent for the detail or collection; null for the edges.</summary>
    public string? Agent { get; init; }

    /// <summary>Gets the key in a rule file that says what it does, and the value of that key.</summary>
    public (string Key, string Value) Action =>
        Detail is not null ? ("detail", Detail) : Collect is not null ? ("collect", Collect) : ("deny", Deny ?? "");

    /// <summary>Gets for how long its command holds, in seconds.</summary>
    public required int Seconds { get; init; }

    /// <summary>Gets whether it takes effect.</summary>
    public ReactionMode Mode { get; init; } = ReactionMode.Simulated;

    /// <summary>Gets whether the address is blocked only at the edges whose events raised the alarm.</summary>
    public bool IsAtOrigin { get; init; }

    /// <summary>Gets the names of the edges that block the address; empty for all edges.</summary>
    public IReadOnlyList<string> Edges { get; init; } = [];

    /// <summary>Gets the count of an alarm from which on it reacts, from 1.</summary>
    public long AtLeast { get; init; } = 1;

    /// <summary>Gets the addresses and networks that it never blocks, as text.</summary>
    public IReadOnlyList<string> Except { get; init; } = [];

    /// <summary>Gets whether a person has to approve each block.</summary>
    public bool NeedsApproval { get; init; }

    /// <summary>Returns SHA-256 over all of it, which is compared between replicas.</summary>
    internal byte[] Digest()
    {
        var bytes = new ArrayBufferWriter<byte>();
        bytes.WriteText(Deny ?? $"{Action.Key} {Action.Value} {Agent}");
        bytes.WriteInt32(Seconds);
        bytes.WriteByte((byte)Mode);
        bytes.WriteByte(IsAtOrigin ? (byte)1 : (byte)0);
        bytes.WriteInt32(Edges.Count);
        foreach (var edge in Edges) bytes.WriteText(edge);
        bytes.WriteInt64(AtLeast);
        bytes.WriteInt32(Except.Count);
        foreach (var range in Except) bytes.WriteText(range);
        bytes.WriteByte(NeedsApproval ? (byte)1 : (byte)0);
        return SHA256.HashData(bytes.WrittenSpan);
    }
}
