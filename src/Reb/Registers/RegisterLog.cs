using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Reb.Registers;

/// <summary>The membership for which a core's registers are complete. The default value means that they are incomplete.</summary>
/// <param name="Since">The core's first epoch.</param>
/// <param name="Replicas">n.</param>
/// <param name="Faults">f.</param>
internal readonly record struct RegisterMembership(uint Since, byte Replicas, byte Faults);

/// <summary>A core's registers on disk: a record log that spans epochs and is synced together with the journal.</summary>
/// <remarks>
/// A value record is the i64 time of deletion and a value as in <see cref="RegisterFrames"/>. A membership record is u32, u8, u8 as in
/// <see cref="RegisterMembership"/>; every file begins with one. Later records replace earlier ones.
/// </remarks>
internal sealed class RegisterLog
{
    private const int FileBytes = 1024 * 1024;
    private const byte ValueKind = 1;
    private const byte MembershipKind = 2;

    private readonly RecordLog _log;
    private readonly Journal _journal;
    private readonly Dictionary<Digest, (StoredRegister Stored, long File)> _live = [];
    private long _liveBytes;

    /// <summary>Reads the log. The membership is <paramref name="initial"/> if the log has none.</summary>
    public RegisterLog(IDisk disk, Journal journal, RegisterMembership initial)
    {
        (_log, _journal, Membership) = (RecordLog.Open(disk, "registers", FileBytes), journal, initial);
        _log.Scan((address, kind, body) =>
        {
            var reader = new WireReader(body);
            if (kind == MembershipKind) Membership = new(reader.UInt32(), reader.Byte(), reader.Byte());
            if (kind == ValueKind) Track(new(KeepUntil: reader.Int64(), Value: RegisterFrames.ReadValue(ref reader)), address.FileIndex);
            if (!reader.OkAndEmpty)
                throw new StorageFormatException("The register log has a record in an unknown format. Run the version that wrote it.");
        });
        if (_log.Damage.Count == 0) return;
        Membership = default;
        Rewrite();
    }

    public RegisterMembership Membership { get; private set; }

    public IEnumerable<StoredRegister> Values => _live.Values.Select(entry => entry.Stored);

    private bool IsMostlyGarbage => _log.Files > 1 && _log.TotalBytes > 2 * (_liveBytes + FileBytes);

    public void Append(RegisterMembership membership)
    {
        Membership = membership;
        var body = new byte[6];
        var writer = new WireWriter(body);
        writer.UInt32(membership.Since);
        writer.Byte(membership.Replicas);
        writer.Byte(membership.Faults);
        Append(MembershipKind, body);
    }

    public void Append(StoredRegister stored)
    {
        if (_log.Files == 0 || _log.NeedsRoll) Roll();
        var body = new byte[LengthOf(stored)];
        var writer = new WireWriter(body);
        writer.Int64(stored.KeepUntil);
        RegisterFrames.Write(ref writer, stored.Value);
        Append(ValueKind, body);
        Track(stored, _log.NewestFile);
    }

    /// <summary>Lets compaction drop expired registers. No record is needed: after a restart they expire again.</summary>
    public void Forget(IReadOnlyList<Digest> keys)
    {
        foreach (var key in keys) Untrack(key);
        if (keys.Count > 0 && _live.Count == 0) Rewrite();
    }

    /// <summary>Compacts at most one file, which keeps the turn short.</summary>
    public void Compact()
    {
        if (IsMostlyGarbage && !_journal.IsBehind) DropBefore(_log.OldestFile + 1);
    }

    private static int LengthOf(StoredRegister stored) => sizeof(long) + RegisterFrames.LengthOf(stored.Value);

    private void Rewrite()
    {
        Roll();
        DropBefore(_log.NewestFile);
    }

    private void DropBefore(long file)
    {
        foreach (var (stored, _) in _live.Values.Where(entry => entry.File < file).ToList()) Append(stored);
        _log.DropBefore(file);
    }

    private void Roll() => _log.Roll(_ => Append(Membership));

    private void Append(byte kind, byte[] body)
    {
        _log.Append(kind, body);
        _journal.CountAppended(body.Length + RecordLog.RecordOverheadBytes);
    }

    private void Track(StoredRegister stored, long file)
    {
        Untrack(stored.Value.Key);
        _live.Add(stored.Value.Key, (stored, file));
        _liveBytes += LengthOf(stored);
    }

    private void Untrack(Digest key)
    {
        if (_live.Remove(key, out var entry)) _liveBytes -= LengthOf(entry.Stored);
    }
}
