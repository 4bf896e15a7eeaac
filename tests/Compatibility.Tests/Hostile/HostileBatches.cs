using System.Text;
using Massif.Events;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Compatibility.Tests.Hostile;

/// <summary>Derives what a faulty edge could send from a recorded batch.</summary>
internal sealed class HostileBatches(Random random, HostileText texts)
{
    private const int MaxEvents = 150;

    private readonly EventDraft _draft = new();
    private readonly BatchBuilder _builder = new();
    private readonly BatchPacker _packer = new();
    private ulong _seq;

    /// <summary>Returns the names of the attributes of the batch's first event, each after the event's action.</summary>
    public static List<string> AttributesOf(PackedBatch batch)
    {
        List<string> names = [];
        if (!BatchReader.TryOpen(batch.Unpack().Bytes.Span, out var events, out _) || events.Count == 0) return names;
        for (var attributes = events[0].Attributes; attributes.MoveNext();) names.Add(NameOf(events[0], attributes.Name));
        return names;
    }

    /// <summary>Returns the batch with another value of one attribute.</summary>
    public (BatchHeader, byte[]) With(BatchHeader header, PackedBatch batch, string attribute, string value)
    {
        var changed = Rebuild(batch, (name, text) => name == attribute ? value : text, () => { });
        Assert.True(BatchReader.TryOpen(changed, out _, out var reason), reason);
        return Pack(header, changed);
    }

    /// <summary>Returns a batch with one line.</summary>
    public (BatchHeader, byte[]) OfLine(BatchHeader header, byte[] line, long time)
    {
        _builder.Reset();
        _draft.Reset(line);
        _draft.SetText(EventField.Host, "web-1"u8);
        _draft.TimeObserved = time;
        Assert.True(_builder.TryAdd(_draft));
        return Pack(header, _builder.Build());
    }

    /// <summary>Returns the batch's MQTT messages with the retain flag, which no release has recorded; null if it has none.</summary>
    public (BatchHeader, byte[])? Retained(BatchHeader header, PackedBatch batch, bool isHostile)
    {
        const string Valid = """{"expiry_seconds":60}""";
        if (!BatchReader.TryOpen(batch.Unpack().Bytes.Span, out var events, out _)) return null;
        _builder.Reset();
        foreach (var view in events)
        {
            if (!TopicEvent.TryRead(view, out var message)) continue;
            Copy(view);
            var properties = Encoding.UTF8.GetBytes(isHostile ? texts.Mutate(Valid, Valid) : Valid);
            var topic = isHostile && random.Next(2) == 0 ? random.Damage(message.Topic, message.Topic) : message.Topic.ToArray();
            TopicEvent.Mark(_draft, message with
            {
                Retain = true,
                Topic = topic,
                Properties = properties.AsSpan(0, Math.Min(properties.Length, PublishedMessage.PropertyBytesMax)),
            });
            if (isHostile) Change(random);
            _builder.TryAdd(_draft);
        }

        return _builder.Count == 0 ? null : Pack(header, _builder.Build());
    }

    public (BatchHeader, byte[]) Mutate(BatchHeader header, PackedBatch batch)
    {
        if (random.Next(4) == 0) header = header with { WallNanoseconds = random.Extreme(), MonotonicNanoseconds = random.Extreme() };
        var plain = batch.Unpack().Bytes.Span;
        var seed = random.Next();
        return random.Next(8) switch
        {
            0 => Seal(header, random.Damage(batch.Bytes.Span, plain), random.Next(4) == 0 ? BatchBuilder.BytesMax : batch.UnpackedLength),
            1 or 2 when random.Damage(plain, plain) is var damaged => Seal(header, damaged, damaged.Length),
            _ => Pack(header, Rebuild(batch, (_, text) => random.Next(3) == 0 ? texts.Value(text, text) : text, () => Change(new(seed)))),
        };
    }

    private static string NameOf(in EventView view, ReadOnlySpan<byte> attribute) =>
        $"{Encoding.UTF8.GetString(view.Action)} {Encoding.UTF8.GetString(attribute)}";

    private static EventWord? WordOf(ReadOnlySpan<byte> text) => text.IsEmpty ? null : EventWord.Of(Encoding.UTF8.GetString(text));

    /// <summary>Makes the same change in every event of a batch, so that they still reach a rule's threshold.</summary>
    private void Change(Random same)
    {
        if (same.Next(3) == 0) _draft.TimeObserved = same.Extreme();
        if (same.Next(3) == 0) _draft.Time = same.Extreme();
        if (same.Next(3) == 0) _draft.Flags ^= EventFlags.Replayed;
        if (same.Next(3) == 0) _draft.Count = Math.Max(1, (uint)same.Extreme());
        if (same.Next(6) == 0) _draft.SetSpan(same.Extreme(), same.Extreme());
        foreach (var field in (EventField[])[EventField.UserName, EventField.Host, EventField.Message])
        {
            var text = Encoding.UTF8.GetBytes(HostileText.Surrogates(1 << same.Next(11), same.Next(2) == 0));
            if (same.Next(2) == 0) _draft.SetText(field, same.Next(3) == 0 ? same.Damage(text, text) : text);
        }
    }

    private byte[] Rebuild(PackedBatch batch, Func<string, string, string> attributeOf, Action change)
    {
        if (!BatchReader.TryOpen(batch.Unpack().Bytes.Span, out var events, out _)) return [0];
        _builder.Reset();
        for (var i = 0; i < Math.Min(events.Count, MaxEvents); i++)
        {
            var view = events[i];
            Copy(view);
            for (var attributes = view.Attributes; attributes.MoveNext();)
            {
                var text = attributeOf(NameOf(view, attributes.Name), Encoding.UTF8.GetString(attributes.Value));
                if (attributes.IsNumber) _draft.AddAttribute(attributes.Name, random.Next(3) == 0 ? random.Extreme() : attributes.Number);
                else _draft.AddAttribute(attributes.Name, Encoding.UTF8.GetBytes(text));
            }

            change();
            _builder.TryAdd(_draft);
        }

        return _builder.Build();
    }

    private void Copy(in EventView view)
    {
        _draft.Reset(view.Raw);
        _draft.TimeObserved = view.TimeObserved;
        _draft.Time = view.Time;
        _draft.Count = view.Count;
        _draft.Flags = view.Flags;
        _draft.Outcome = view.Outcome;
        _draft.Category = view.Category;
        _draft.Parser = view.Parser;
        _draft.Action = WordOf(view.Action);
        _draft.Dataset = WordOf(view.Dataset) ?? Datasets.Generic;
        if (!view.Channel.SequenceEqual(EventChannel.Default)) _draft.Channel = view.Channel.ToArray();
        foreach (var field in (EventField[])[EventField.UserName, EventField.Host, EventField.App, EventField.Message])
            if (view.Has(field)) _draft.SetText(field, view.Text(field));
        if (view.TryGetAddress(EventField.SourceAddress, out var address)) _draft.SetAddress(EventField.SourceAddress, address);
    }

    private (BatchHeader, byte[]) Pack(BatchHeader header, byte[] batch) =>
        Seal(header, BatchReader.TryOpen(batch, out _, out _) ? [.. _packer.Pack(batch, allowsColumns: true)] : batch, batch.Length);

    /// <summary>Returns a header that the broadcast would deliver. Another incarnation keeps the IDs of the recorded events.</summary>
    private (BatchHeader, byte[]) Seal(BatchHeader header, byte[] payload, int unpackedLength)
    {
        if (payload.Length == 0) payload = [0];
        return (header with
        {
            Instance = new InstanceId(header.Instance.Epoch, header.Instance.Stream, ulong.MaxValue, ++_seq),
            PayloadLength = payload.Length,
            UnpackedLength = Math.Max(payload.Length, unpackedLength),
            PayloadHash = Digest.Of(payload),
        }, payload);
    }
}
