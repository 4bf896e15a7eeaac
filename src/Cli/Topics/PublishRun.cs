using System.Collections.Concurrent;
using System.Text;
using System.Threading.Channels;
using Massif.Events;
using MQTTnet.Formatter;
using MQTTnet.Packets;
using MQTTnet.Protocol;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary>Publishes messages with QoS 1, several at a time, and accounts for each.</summary>
internal sealed class PublishRun(
    BrokerConnection connection, MqttConnAckPacket limits, Protector? protector, TimeSpan timeout, TextWriter error)
{
    private const int ReportsMax = 10;

    private readonly Channel<ushort> _freeIds = Channel.CreateBounded<ushort>(BrokerConnection.Window);
    private readonly ConcurrentDictionary<ushort, (long Number, long Sent)> _pending = [];
    private readonly MqttPacketFormatterAdapter _formatter = new(MqttProtocolVersion.V500, new(1024, 64 * 1024));
    private long _read, _acknowledged, _rejected;

    /// <summary>Returns whether all messages were acknowledged.</summary>
    public async Task<bool> RunAsync(string topic, IEnumerable<byte[]> payloads, CancellationToken cancel)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var token = stop.Token;
        try
        {
            // Reading standard input blocks and cannot be cancelled, so the first task to end decides.
            var sending = Task.Run(() => SendAsync(topic, payloads, token), token);
            await Task.WhenAny(sending, ReceiveAsync(token), WatchAsync(token)).Unwrap();
            return _acknowledged == _read;
        }
        finally
        {
            await stop.CancelAsync();
            if (_read > 1 && _acknowledged < _read)
                await error.WriteLineAsync(Invariant($"Messages read: {_read}, acknowledged: {_acknowledged}, rejected: {_rejected}."));
        }
    }

    private async Task SendAsync(string topic, IEnumerable<byte[]> payloads, CancellationToken cancel)
    {
        var window = limits.ReceiveMaximum is > 0 and < BrokerConnection.Window ? limits.ReceiveMaximum : BrokerConnection.Window;
        var bytesMax = limits.MaximumPacketSize is > 0 and < EventDraft.RawBytesMax ? limits.MaximumPacketSize : EventDraft.RawBytesMax;
        for (ushort id = 1; id <= window; id++) _freeIds.Writer.TryWrite(id);
        foreach (var payload in payloads)
        {
            _read++;
            var id = await _freeIds.Reader.ReadAsync(cancel);
            if (protector is not null) await protector.Source.RefreshAsync(cancel);
            var message = protector?.Protect(topic, payload) ?? new(topic, payload, []);
            var packet = new MqttPublishPacket
            {
                Topic = topic,
                PacketIdentifier = id,
                QualityOfServiceLevel = MqttQualityOfServiceLevel.AtLeastOnce,
                PayloadSegment = message.Payload,
                UserProperties = [.. message.Properties.Select(one => new MqttUserProperty(one.Key, Utf8(one.Value)))],
            };
            _pending[id] = (_read, TimeProvider.System.GetTimestamp());
            if (_formatter.Encode(packet).Length <= bytesMax) await connection.SendAsync(packet, cancel);
            else Complete(id, Invariant($"its packet is larger than {bytesMax} bytes"));
        }

        for (var returned = 0; returned < window; returned++) await _freeIds.Reader.ReadAsync(cancel);

        static ReadOnlyMemory<byte> Utf8(string text) => Encoding.UTF8.GetBytes(text);
    }

    private async Task ReceiveAsync(CancellationToken cancel)
    {
        while (true)
        {
            if ((await connection.ReceiveAsync(cancel)).Packet is not MqttPubAckPacket ack) continue;
            var isAccepted = ack.ReasonCode < MqttPubAckReasonCode.UnspecifiedError;
            Complete(ack.PacketIdentifier, isAccepted ? null : BrokerConnection.Reason(ack.ReasonCode, ack.ReasonString));
        }
    }

    private async Task WatchAsync(CancellationToken cancel)
    {
        while (!_pending.Values.Any(one => TimeProvider.System.GetElapsedTime(one.Sent) > timeout))
            await Task.Delay(TimeSpan.FromMilliseconds(250), cancel);
        throw new IOException(Invariant($"no acknowledgment within {timeout.TotalSeconds} s; unacknowledged messages may still arrive"));
    }

    private void Complete(ushort id, string? rejection)
    {
        if (!_pending.TryRemove(id, out var message)) return;
        if (rejection is null) Interlocked.Increment(ref _acknowledged);
        else if (Interlocked.Increment(ref _rejected) <= ReportsMax)
            error.WriteLine(Invariant($"Message {message.Number} was rejected: {rejection}"));
        _freeIds.Writer.TryWrite(id);
    }
}
