using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Protocol;
using static System.FormattableString;

namespace Massif.Ledger;

/// <summary>The commitment to the events of one channel in one batch.</summary>
/// <param name="Channel">The channel.</param>
/// <param name="Events">The number of events.</param>
/// <param name="Digest">The result of <see cref="ChannelContent.DigestWith"/>.</param>
public readonly record struct SealedChannel(string Channel, int Events, Digest Digest);

/// <summary>One batch under a seal.</summary>
/// <param name="Position">Its position in the feed.</param>
/// <param name="Time">Agreed time of its cut, in nanoseconds since 1970 UTC.</param>
/// <param name="Batch">The ID of its first event.</param>
/// <param name="DeadlineMilliseconds">The deadline that applied to it.</param>
/// <param name="Channels">Its channels; none if the batch is malformed.</param>
public sealed record SealedBatch(ulong Position, long Time, EventId Batch, int DeadlineMilliseconds, IReadOnlyList<SealedChannel> Channels)
{
    private const string Striped = "striped";

    /// <summary>Gets whether the digests of its channels are computed from <see cref="StripeHashes"/>.</summary>
    public bool IsStriped { get; init; }

    /// <summary>Gets the tenant to which its events belong.</summary>
    public string Tenant { get; init; } = DomainTenant.DefaultName;

    /// <summary>Gets the salt from which those of the channels derive. It is not part of <see cref="Item"/>.</summary>
    public ReadOnlyMemory<byte> Salt { get; init; }

    /// <summary>Gets what replaces <see cref="Salt"/> for the channels that have been redacted; null for none.</summary>
    public ImmutableDictionary<string, ReadOnlyMemory<byte>>? NewSalts { get; init; }

    /// <summary>Gets the leaf that stands for it in the tree of its seal.</summary>
    public string Item =>
        Invariant($"{Position} {Rfc3339.ToString(Time)} {Batch.Edge}/{Batch.Incarnation}/{Batch.Seq} {DeadlineMilliseconds}")
        + (IsStriped ? $" {Striped}" : "")
        + string.Concat(Leaf.FieldsOf(Tenant).Select(word => $" {word}"))
        + string.Concat(Channels.Select(one => Invariant($" {one.Channel}:{one.Events}:{Base64Text.Of(one.Digest)}")));

    /// <summary>Gets its line in the body of the seal: the salt and the item.</summary>
    public string Line => $"{Convert.ToBase64String(Salt.Span)} {Item}\n";

    /// <summary>Gets the cutoff for the late marks of its events.</summary>
    public long Cutoff => Lateness.CutoffOf(Time, DeadlineMilliseconds);

    /// <summary>Reads an <see cref="Item"/>.</summary>
    /// <exception cref="FormatException">It is malformed.</exception>
    public static SealedBatch Parse(string item)
    {
        const NumberStyles Digits = NumberStyles.None;
        var culture = CultureInfo.InvariantCulture;
        if (item?.Split(' ') is not [var at, var when, var batch, var limit, .. var channels]
            || !ulong.TryParse(at, Digits, culture, out var position) || !Rfc3339.TryParse(when, out var time)
            || !EventId.TryParse(batch + "/0", out var id) || !int.TryParse(limit, Digits, culture, out var deadline))
        {
            throw new FormatException("the item of the seal is malformed");
        }

        var isStriped = channels is [Striped, ..];
        var rest = channels.Skip(isStriped ? 1 : 0);
        var tenant = Leaf.TenantIn(rest.FirstOrDefault());
        var parsed = rest.Skip(tenant == DomainTenant.DefaultName ? 0 : 1).Select(text =>
            text.Split(':') is [var name, var count, var hash] && int.TryParse(count, Digits, culture, out var events)
            && Base64Text.ToDigest(hash) is { } digest
                ? new SealedChannel(name, events, digest)
                : throw new FormatException("a channel in the item of the seal is malformed"));
        return new(position, time, id, deadline, [.. parsed]) { IsStriped = isStriped, Tenant = tenant };
    }

    /// <summary>Returns the salt of a channel's digest.</summary>
    public byte[] SaltOf(string channel) =>
        ChannelContent.SaltOf((NewSalts is not null && NewSalts.TryGetValue(channel, out var salt) ? salt : Salt).Span, channel);

    /// <summary>Returns the commitment to the content of one of its channels.</summary>
    public SealedChannel Commit(ChannelContent content) =>
        new(content.Channel, content.Events, content.DigestWith(SaltOf(content.Channel), IsStriped));

    /// <summary>Returns the commitment to the content of one of its channels, if it <see cref="IsStriped"/>.</summary>
    public SealedChannel Commit(StripedContent content) =>
        new(content.Channel, content.Events, content.DigestWith(SaltOf(content.Channel)));

    /// <summary>Returns whether some content is exactly what the cores ordered for its channel.</summary>
    public bool Matches(ChannelContent content) => Channels.Contains(Commit(content));
}

/// <summary>A leaf of the kind <see cref="LeafKind.Seal"/>. Its batches form a Merkle tree of their own.</summary>
/// <param name="Index">The index of the leaf.</param>
/// <param name="Leaf">The leaf.</param>
public sealed record Seal(long Index, Leaf Leaf)
{
    /// <summary>Gets the first position of the feed that it covers. The previous seal ends directly before it.</summary>
    public ulong First => (ulong)Leaf.NumberAt(0);

    /// <summary>Gets the last position that it covers.</summary>
    public ulong Last => Leaf.Position;

    /// <summary>Gets the number of batches at these positions.</summary>
    public long Count => Leaf.NumberAt(1);

    /// <summary>Gets the root of the batches' tree.</summary>
    public Digest? Root => Base64Text.ToDigest(Leaf.Fields.ElementAtOrDefault(2) ?? "");

    /// <summary>Returns the fields of a seal.</summary>
    /// <param name="first">Its first position.</param>
    /// <param name="body">The <see cref="SealedBatch.Line"/> of each of its batches.</param>
    public static IReadOnlyList<string> FieldsOf(ulong first, ReadOnlySpan<byte> body)
    {
        var hashes = HashesOf(body);
        return [Invariant($"{first}"), Invariant($"{hashes.Length}"), Base64Text.Of(Merkle.Root(hashes))];
    }

    /// <summary>Returns the leaf hashes of the batches in the body of a seal.</summary>
    public static Digest[] HashesOf(ReadOnlySpan<byte> body)
    {
        var hashes = new List<Digest>();
        foreach (var range in body.Split((byte)'\n'))
            if (body[range] is { IsEmpty: false } line) hashes.Add(Merkle.Leaf(line[(line.IndexOf((byte)' ') + 1)..]));
        return [.. hashes];
    }

    /// <summary>Returns the batches in the verified body of a seal.</summary>
    public static IReadOnlyList<SealedBatch> BatchesOf(ReadOnlySpan<byte> body) =>
    [
        .. Encoding.ASCII.GetString(body).Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => line.Split(' ', 2))
            .Select(parts => SealedBatch.Parse(parts[^1]) with { Salt = Convert.FromBase64String(parts[0]) }),
    ];
}
