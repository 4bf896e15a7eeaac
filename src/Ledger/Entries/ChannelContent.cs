using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Massif.Events;
using Massif.Reb.Protocol;

namespace Massif.Ledger;

/// <summary>Some or all events of one ordered batch, as an unpacked batch.</summary>
/// <param name="Batch">The bytes.</param>
/// <param name="Numbers">The index of each event in the ordered batch; empty if this is that batch itself.</param>
public readonly record struct BatchPart(ReadOnlyMemory<byte> Batch, ReadOnlyMemory<ushort> Numbers)
{
    /// <summary>Gets whether its events are known to be valid, so that they need no further check.</summary>
    public bool IsValidated { get; init; }

    /// <summary>Returns the index that one of its events has in the ordered batch.</summary>
    public int NumberOf(int index) => Numbers.IsEmpty ? index : Numbers.Span[index];
}

/// <summary>The events of one channel in one batch, in the canonical form that a seal commits to.</summary>
/// <remarks>
/// The form does not depend on how an archive has compressed or split the batch. A batch with one channel is its own content. From any
/// other, the events of the channel are copied into a new batch, and into a further one if that overflows.
/// </remarks>
/// <param name="Channel">The channel.</param>
/// <param name="Events">The number of events.</param>
/// <param name="Parts">The events.</param>
public sealed record ChannelContent(string Channel, int Events, IReadOnlyList<BatchPart> Parts)
{
    private const int PartHeadLength = sizeof(int) + sizeof(ushort);

    /// <summary>Reads what <see cref="ToBytes"/> wrote; null if it is malformed.</summary>
    public static ChannelContent? Read(string channel, ReadOnlyMemory<byte> bytes)
    {
        var (parts, events) = (new List<BatchPart>(), 0);
        while (bytes.Length >= PartHeadLength)
        {
            var length = BinaryPrimitives.ReadInt32LittleEndian(bytes.Span);
            var start = PartHeadLength + (sizeof(ushort) * BinaryPrimitives.ReadUInt16LittleEndian(bytes.Span[sizeof(int)..]));
            if (length < 0 || length > bytes.Length - start) return null;
            var numbers = MemoryMarshal.Cast<byte, ushort>(bytes.Span[PartHeadLength..start]).ToArray();
            if (!BatchReader.TryOpen(bytes.Span.Slice(start, length), out var batch, out _)) return null;
            if (numbers.Length > 0 && numbers.Length != batch.Count) return null;
            parts.Add(new(bytes.Slice(start, length), numbers));
            events += batch.Count;
            bytes = bytes[(start + length)..];
        }

        return bytes.IsEmpty ? new(channel, events, parts) : null;
    }

    /// <summary>Returns the salt of a channel, so that a proof does not disclose the salts of the batch's other channels.</summary>
    public static byte[] SaltOf(ReadOnlySpan<byte> batchSalt, string channel) =>
        SHA256.HashData([.. batchSalt, .. Encoding.UTF8.GetBytes(channel)])[..Body.SaltLength];

    /// <summary>Returns each part as its length (4 bytes), the count of its numbers (2), the numbers (2 each) and the batch.</summary>
    public byte[] ToBytes()
    {
        var bytes = new ArrayBufferWriter<byte>();
        Write(part => bytes.Write(part), isStriped: false);
        return bytes.WrittenSpan.ToArray();
    }

    /// <summary>Returns SHA-256 of the channel's salt and <see cref="ToBytes"/>.</summary>
    /// <param name="channelSalt">The salt.</param>
    /// <param name="isStriped">Whether each batch is replaced by its <see cref="StripeHashes"/>.</param>
    public Digest DigestWith(ReadOnlySpan<byte> channelSalt, bool isStriped)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(channelSalt);
        Write(hash.AppendData, isStriped);
        return Digest.Read(hash.GetHashAndReset());
    }

    /// <summary>Does the part of a striped <see cref="DigestWith"/> that needs no salt, which is nearly all of its work.</summary>
    public StripedContent ToStriped()
    {
        var bytes = new ArrayBufferWriter<byte>();
        Write(part => bytes.Write(part), isStriped: true);
        return new(Channel, Events, bytes.WrittenMemory);
    }

    /// <summary>Returns an event as JSON; null if it is of another channel.</summary>
    /// <param name="id">The ID of the event.</param>
    /// <param name="cutoff">The cutoff for its late mark.</param>
    public byte[]? JsonOf(EventId id, long cutoff)
    {
        foreach (var part in Parts)
        {
            var index = part.Numbers.IsEmpty ? id.Index : part.Numbers.Span.IndexOf((ushort)id.Index);
            if (index < 0 || !BatchReader.TryOpen(part.Batch.Span, out var batch, out _) || index >= batch.Count) continue;
            var json = new ArrayBufferWriter<byte>();
            new EventJsonWriter().Write(json, batch[index] with { Cutoff = cutoff }, id);
            return json.WrittenSpan.ToArray();
        }

        return null;
    }

    private void Write(Action<ReadOnlySpan<byte>> write, bool isStriped)
    {
        Span<byte> head = stackalloc byte[PartHeadLength];
        foreach (var (batch, numbers) in Parts)
        {
            BinaryPrimitives.WriteInt32LittleEndian(head, batch.Length);
            BinaryPrimitives.WriteUInt16LittleEndian(head[sizeof(int)..], (ushort)numbers.Length);
            write(head);
            write(MemoryMarshal.AsBytes(numbers.Span)); // Processors that run .NET are little-endian, as the format is.
            write(isStriped ? StripeHashes.Of(batch.Span) : batch.Span);
        }
    }
}

/// <summary>A <see cref="ChannelContent"/> in which each batch is replaced by its <see cref="StripeHashes"/>.</summary>
/// <param name="Channel">The channel.</param>
/// <param name="Events">The number of events.</param>
/// <param name="Bytes">What the digest covers after the salt.</param>
public sealed record StripedContent(string Channel, int Events, ReadOnlyMemory<byte> Bytes)
{
    /// <summary>Returns what the striped <see cref="ChannelContent.DigestWith"/> returns.</summary>
    public Digest DigestWith(ReadOnlySpan<byte> channelSalt)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(channelSalt);
        hash.AppendData(Bytes.Span);
        return Digest.Read(hash.GetHashAndReset());
    }
}

/// <summary>Takes batches apart into <see cref="ChannelContent"/>. Not thread-safe.</summary>
public sealed class ContentSplitter
{
    /// <summary>Stands for all channels of a batch with too many or invalid names, which only a faulty edge sends.</summary>
    public const string AllChannels = "*";

    /// <summary>The most contents of one batch.</summary>
    public const int ChannelsMax = 32;

    private static readonly SearchValues<char> InNames = SearchValues.Create("abcdefghijklmnopqrstuvwxyz0123456789-");

    private readonly List<ushort> _numbers = [];
    private BatchBuilder? _builder;

    /// <summary>Returns the contents of a batch, ordered by channel. A malformed part has no events.</summary>
    /// <param name="parts">The ordered batch, or parts of it that have the events of each channel in their original order.</param>
    /// <remarks>The result can refer to the bytes of the parts.</remarks>
    public IReadOnlyList<ChannelContent> Split(params IReadOnlyList<BatchPart> parts)
    {
        var (channels, valid, events) = (new SortedSet<string>(StringComparer.Ordinal), new List<BatchPart>(), 0);
        foreach (var part in parts)
        {
            var bytes = part.Batch.Span;
            if (!(part.IsValidated ? BatchReader.TryOpenStart(bytes, out var batch) : BatchReader.TryOpen(bytes, out batch, out _)))
                continue;
            if (!part.Numbers.IsEmpty && part.Numbers.Length != batch.Count) continue;
            valid.Add(part);
            events += batch.Count;
            AddChannels(batch, channels);
        }

        if (channels.Count > ChannelsMax || !channels.All(IsName)) return [new(AllChannels, events, valid)];
        if (channels.Count == 1 && valid is [{ Numbers.IsEmpty: true }]) return [new(channels.Min!, events, valid)];
        return [.. channels.Select(channel => Copy(channel, valid))];
    }

    /// <summary>Returns whether a seal can name a channel.</summary>
    public static bool IsName(string channel) => channel is { Length: > 0 and <= 64 } && !channel.AsSpan().ContainsAnyExcept(InNames);

    private static void AddChannels(BatchReader batch, SortedSet<string> channels)
    {
        if (batch.Count > 0 && batch.HasOnlyDefaultChannel)
        {
            channels.Add(EventChannel.DefaultName);
            return;
        }

        ReadOnlySpan<byte> last = [];
        foreach (var view in batch)
        {
            if (view.Channel.SequenceEqual(last)) continue;
            last = view.Channel;
            channels.Add(Encoding.UTF8.GetString(last));
        }
    }

    private ChannelContent Copy(string channel, List<BatchPart> parts)
    {
        var (name, copies, builder) = (Encoding.UTF8.GetBytes(channel), new List<BatchPart>(), _builder ??= new());
        foreach (var part in parts)
        {
            BatchReader.TryOpenStart(part.Batch.Span, out var batch);
            var index = -1;
            foreach (var view in batch)
            {
                index++;
                if (!view.Channel.SequenceEqual(name)) continue;
                if (!builder.TryAdd(view))
                {
                    copies.Add(Build(builder));
                    builder.TryAdd(view);
                }

                _numbers.Add((ushort)part.NumberOf(index));
            }
        }

        copies.Add(Build(builder));
        return new(channel, copies.Sum(copy => copy.Numbers.Length), copies);
    }

    private BatchPart Build(BatchBuilder builder)
    {
        var part = new BatchPart(builder.Build(), _numbers.ToArray());
        builder.Reset();
        _numbers.Clear();
        return part;
    }
}
