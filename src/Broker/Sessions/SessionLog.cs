using Massif.Broker.Queues;
using Massif.Reb.Protocol;
using Massif.Storage;

namespace Massif.Broker.Sessions;

/// <summary>The gateway's own copy of its sessions' registers, with which sessions resume while too few cores are up.</summary>
/// <remarks>A record is the key, and unless the session was removed, the timestamp, the expiry and the data.</remarks>
internal sealed class SessionLog
{
    private const byte Kind = 1;
    private const int SlackBytes = 1024 * 1024;

    private readonly RecordLog _log;
    private readonly Dictionary<Digest, RegisterValue> _values = [];
    private long _compactAt = SlackBytes;

    public SessionLog(IDisk disk)
    {
        _log = RecordLog.Open(disk, "mqtt_sessions");
        _log.Scan((_, _, body) => Keep(Digest.Read(body), body.Length == Digest.Length ? null : Read(body[Digest.Length..])));
    }

    public IEnumerable<RegisterValue> Values => _values.Values;

    /// <summary>Stores the value of a session, or removes it if the value is null.</summary>
    public void Set(Digest key, RegisterValue? value)
    {
        Keep(key, value);
        Append(key, value);
        if (_log.TotalBytes < _compactAt) return;
        _log.Roll();
        foreach (var (other, its) in _values) Append(other, its);
        _log.DropBefore(_log.NewestFile);
        _compactAt = (2 * _log.TotalBytes) + SlackBytes;
    }

    private static RegisterValue Read(ReadOnlySpan<byte> bytes)
    {
        using var reader = Records.Open(bytes.ToArray());
        return new(new(reader.ReadUInt64(), reader.ReadUInt16(), reader.ReadUInt64()), reader.ReadInt64(), reader.ReadBytes(bytes.Length));
    }

    private void Keep(Digest key, RegisterValue? value)
    {
        if (value is null) _values.Remove(key);
        else _values[key] = value;
    }

    private void Append(Digest key, RegisterValue? value)
    {
        var head = new byte[Digest.Length];
        key.Write(head);
        _log.Append(Kind, head, value is null ? [] : Records.Write(writer =>
        {
            writer.Write(value.Stamp.Generation);
            writer.Write(value.Stamp.Writer);
            writer.Write(value.Stamp.Revision);
            writer.Write(value.Expires);
            writer.Write(value.Data.Span);
        }));
    }
}
