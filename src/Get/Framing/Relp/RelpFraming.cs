using Massif.Events;

namespace Massif.Get.Framing.Relp;

/// <summary>Cuts the byte stream of a RELP session into syslog messages.</summary>
/// <remarks>
/// A message that is incomplete when the connection ends is no event, because the sender has no answer for it and sends it again.
/// An envelope gives one message for each record, and one above the limit does so while it arrives.
/// </remarks>
/// <param name="frameMax">Most bytes of data in a frame. A longer one ends the session.</param>
/// <param name="messageMax">Largest message in bytes; a longer one is cut there and flagged.</param>
public sealed class RelpFraming(int frameMax, int messageMax) : IMessageFraming
{
    private readonly RelpReader _reader = new(frameMax);
    private readonly Queue<(int Length, bool IsCut, RelpMark Mark)> _messages = new();
    private readonly ReceivedBytes _received = new();
    private int _partial; // Bytes of the message that is not complete yet.
    private bool _isCut;
    private MessageRecords? _records; // Of that message.

    /// <summary>Gets why the session must end.</summary>
    public RelpFault Fault => _reader.Fault;

    /// <summary>Gets the name of the agent that sends heartbeats in this session; null if there is none.</summary>
    public string? AgentName => _reader.AgentName is { } claimed ? EnrolledAs ?? claimed : null;

    /// <summary>Gets or sets the name that the sender has proved, which replaces the one that it claims.</summary>
    public string? EnrolledAs { get; set; }

    /// <summary>Gets the agent's last <c>VERSION BACKLOG</c>; null if it has sent none.</summary>
    public string? AgentStatus => _reader.AgentStatus;

    /// <summary>Gets the age in seconds that no message in the agent's queue exceeds, as it has last stated; null if it has not.</summary>
    public int? PurgedSeconds => _reader.PurgedSeconds;

    /// <summary>Gets the number of its heartbeats so far.</summary>
    public long Heartbeats => _reader.Heartbeats;

    /// <inheritdoc />
    public long DiscardedBytes { get; private set; }

    /// <inheritdoc />
    public int BufferedBytes => _received.Count + (_records?.BufferedBytes ?? 0);

    /// <inheritdoc />
    public int CapacityBytes => _received.Capacity + (_records?.CapacityBytes ?? 0);

    /// <inheritdoc />
    public long Frames { get; private set; }

    /// <inheritdoc />
    public void Push(ReadOnlySpan<byte> chunk)
    {
        while (_reader.Read(ref chunk, out var data) is not RelpStep.NeedMore and var step)
        {
            if (step == RelpStep.Data) Append(data);
            else if (step == RelpStep.Message) EndMessage();
        }

        if (Fault != RelpFault.None) End();
    }

    /// <inheritdoc />
    public bool TryRead(out MessageFrame frame)
    {
        frame = default;
        if (!_messages.TryDequeue(out var message)) return false;
        frame = new(_received.Span[..message.Length], message.IsCut ? EventFlags.Truncated : EventFlags.None)
        {
            IsOfAgent = _reader.IsAgent,
            Mark = message.Mark,
        };
        _received.Take(message.Length);
        Frames++;
        return true;
    }

    /// <inheritdoc />
    public void Compact()
    {
        _received.Compact();
        _records?.Compact();
    }

    /// <inheritdoc />
    public void End()
    {
        DiscardedBytes += _partial + (_records?.BufferedBytes ?? 0);
        _received.DropLast(_partial);
        (_partial, _records) = (0, null);
    }

    private void Append(ReadOnlySpan<byte> data)
    {
        if (_records is null)
        {
            var kept = data[..Math.Min(data.Length, messageMax - _partial)];
            _received.Add(kept);
            _partial += kept.Length;
            data = data[kept.Length..];
            if (data.IsEmpty) return;
            if (!_isCut) OpenEnvelope(isWhole: false);
            _isCut = true;
        }

        if (_records is null) DiscardedBytes += data.Length;
        else _records.Push(data);
        TakeRecords();
    }

    private void EndMessage()
    {
        if (!_isCut) OpenEnvelope(isWhole: true);
        if (_records is null) _messages.Enqueue((_partial, _isCut, _reader.Mark));
        _records?.End();
        TakeRecords();
        DiscardedBytes += _records?.DiscardedBytes ?? 0;
        (_partial, _isCut, _records) = (0, false, null);
    }

    private void OpenEnvelope(bool isWhole)
    {
        _records = MessageRecords.Open(_received.Span[^_partial..], isWhole, messageMax, mayHaveHeader: !_reader.IsAgent);
        if (_records is null) return;
        _received.DropLast(_partial);
        _partial = 0;
    }

    private void TakeRecords()
    {
        while (_records is not null && _records.TryRead(out var record))
        {
            _received.Add(record.Bytes);
            _messages.Enqueue((record.Bytes.Length, record.Flags.HasFlag(EventFlags.Truncated), default));
        }
    }
}
