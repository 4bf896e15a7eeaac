using System.Buffers;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.AccessPoints;

namespace Massif.Mis.Edge.Members;

/// <summary>Writes the request for a bundle: its number, and its messages with all that the parsers need to know about them.</summary>
/// <remarks>An edge and its members are the same build, so the format has no version. <see cref="ParseRequestReader"/> reads it.</remarks>
internal sealed class ParseRequest
{
    private readonly ArrayBufferWriter<byte> _bytes = new();

    /// <summary>Returns whether the edge adjusts the time of an event. So a member needs no time zone database, nor the same one.</summary>
    public static bool DefersTime(in Receipt receipt) => receipt.Context.Zones is not null;

    /// <summary>Returns a request in memory of its own, because it may be sent after the edge has given up on it.</summary>
    public byte[] Write(long number, MessageBundle bundle)
    {
        _bytes.ResetWrittenCount();
        Value(number);
        Value(bundle.Count);
        for (var i = 0; i < bundle.Count; i++)
        {
            ref readonly var message = ref bundle[i];
            var hasReceipt = i == 0 || message.Receipt != bundle[i - 1].Receipt;
            Value(hasReceipt);
            if (hasReceipt) Write(bundle.ReceiptOf(message));
            Value(message.Flags);
            Bytes(bundle.BytesOf(message));
        }

        return _bytes.WrittenSpan.ToArray();
    }

    private void Write(in Receipt receipt)
    {
        ref readonly var context = ref receipt.Context;
        Optional(DefersTime(receipt) ? null : receipt.DefaultTime);
        Value(context.Trusted.Nanoseconds);
        Optional(context.Trusted.ErrorMicros);
        Value(context.Trusted.Quality);
        Value(context.Trusted.ClockStep);
        Value(context.ReceivedWallNanoseconds);
        Value(context.DefaultOffsetMinutes);
        Optional(context.PeerAddress);
        Value(context.PeerPort);
        Bytes(context.PeerSubject.Span);
        Value(context.Transport);
        Value(context.Replay);
        Value(context.Forbidden);
        Value(DefersTime(receipt));
        Value(context.Known is not null);
        if (context.Known is { } known) Write(known);
    }

    private void Write(MessageFacts known)
    {
        Value(known.MayHaveHeader);
        Bytes(known.Host.Span);
        Value(known.HostCounts);
        Bytes(known.PeerSubject.Span);
        Bytes(known.App.Span);
        Value(known.IsShipped);
        Value(known.TimeCounts);
        Value(known.IsTimeLocal);
        Bytes(known.Text.Span);
        Bytes(known.ProcId.Span);
        Optional(known.Time);
        Optional(known.WrittenUntil);
        Optional(known.Facility);
        Optional(known.Severity);
        Bytes(known.Origin.Span);
        Bytes(known.Forwarded.Span);
        Value(known.LeftOutBytes);
        Value(known.Forbidden);
        Write(known.Labels);
        Write(known.Changes);
    }

    private void Write(IReadOnlyList<MessageLabel> labels)
    {
        Value(labels.Count);
        for (var i = 0; i < labels.Count; i++)
        {
            Bytes(labels[i].Name.Span);
            Bytes(labels[i].Value.Span);
        }
    }

    private void Value<T>(T value)
        where T : unmanaged
    {
        MemoryMarshal.Write(_bytes.GetSpan(Unsafe.SizeOf<T>()), value);
        _bytes.Advance(Unsafe.SizeOf<T>());
    }

    private void Optional<T>(T? value)
        where T : unmanaged
    {
        Value(value.HasValue);
        if (value.HasValue) Value(value.Value);
    }

    private void Bytes(ReadOnlySpan<byte> bytes)
    {
        Value(bytes.Length);
        bytes.CopyTo(_bytes.GetSpan(bytes.Length));
        _bytes.Advance(bytes.Length);
    }
}

/// <summary>Reads a <see cref="ParseRequest"/>. What it returns refers to the memory of the request.</summary>
/// <remarks>It throws <see cref="InvalidDataException"/> if the request is malformed.</remarks>
internal sealed class ParseRequestReader
{
    private ReadOnlyMemory<byte> _rest;

    /// <summary>Reads the start of a request.</summary>
    public ParseRequestReader(ReadOnlyMemory<byte> request)
    {
        _rest = request;
        (Number, Count) = (Value<long>(), Value<int>());
        if (Count is < 1 or > MessageBundle.MessagesMax) throw new InvalidDataException($"the request has {Count} messages");
    }

    /// <summary>Gets the number of the bundle.</summary>
    public long Number { get; }

    /// <summary>Gets the number of its messages.</summary>
    public int Count { get; }

    /// <summary>Reads the receipt of the next message; null if it is that of the message before.</summary>
    public Receipt? ReadReceipt() => !Value<bool>() ? null : new Receipt
    {
        DefaultTime = Optional<long>(),
        Context = new()
        {
            Trusted = new(Value<long>(), Optional<uint>(), Value<TimeQuality>(), Value<bool>()),
            ReceivedWallNanoseconds = Value<long>(),
            DefaultOffsetMinutes = Value<short>(),
            PeerAddress = Optional<IpAddress>(),
            PeerPort = Value<ushort>(),
            PeerSubject = Bytes(),
            Transport = Value<EventTransport>(),
            Replay = Value<bool>(),
            Forbidden = Value<ForbiddenFields>(),
            DefersTime = Value<bool>(),
            Known = Value<bool>() ? ReadFacts() : null,
        },
    };

    /// <summary>Reads the message that follows <see cref="ReadReceipt"/>.</summary>
    public (EventFlags Flags, ReadOnlyMemory<byte> Bytes) ReadMessage() => (Value<EventFlags>(), Bytes());

    private MessageFacts ReadFacts() => new()
    {
        MayHaveHeader = Value<bool>(),
        Host = Bytes(),
        HostCounts = Value<bool>(),
        PeerSubject = Bytes(),
        App = Bytes(),
        IsShipped = Value<bool>(),
        TimeCounts = Value<bool>(),
        IsTimeLocal = Value<bool>(),
        Text = Bytes(),
        ProcId = Bytes(),
        Time = Optional<long>(),
        WrittenUntil = Optional<long>(),
        Facility = Optional<int>(),
        Severity = Optional<int>(),
        Origin = Bytes(),
        Forwarded = Bytes(),
        LeftOutBytes = Value<int>(),
        Forbidden = Value<ForbiddenFields>(),
        Labels = ReadLabels(),
        Changes = ReadLabels(),
    };

    private List<MessageLabel> ReadLabels()
    {
        var labels = new List<MessageLabel>();
        for (var left = Value<int>(); left > 0; left--) labels.Add(new(Bytes(), Bytes()));
        return labels;
    }

    private T Value<T>()
        where T : unmanaged => MemoryMarshal.Read<T>(Take(Unsafe.SizeOf<T>()).Span);

    private T? Optional<T>()
        where T : unmanaged => Value<bool>() ? Value<T>() : null;

    private ReadOnlyMemory<byte> Bytes() => Take(Value<int>());

    private ReadOnlyMemory<byte> Take(int length)
    {
        if ((uint)length > (uint)_rest.Length) throw new InvalidDataException("the request is truncated");
        var taken = _rest[..length];
        _rest = _rest[length..];
        return taken;
    }
}
