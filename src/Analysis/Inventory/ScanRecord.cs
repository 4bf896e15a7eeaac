using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Massif.Analysis.Inventory;

/// <summary>The type of a record. The values are part of the format.</summary>
public enum ScanKind
{
    /// <summary>Removes the entry with a key.</summary>
    Removal,

    /// <summary>An entry: a <see cref="HostScan"/>, which refers to definitions.</summary>
    Host,

    /// <summary>A shared part: a vulnerability with its fix.</summary>
    Definition,

    /// <summary>An entry: a <see cref="RatingList"/>, which refers to scores.</summary>
    Ratings,

    /// <summary>A shared part: a run of CVE numbers with their values.</summary>
    Scores,
}

/// <summary>The validated unit of decisions, snapshots and downloads. An entry has a key; a shared part is named by its hash.</summary>
public sealed class ScanRecord
{
    private readonly ReadOnlyMemory<byte> _body;

    internal ScanRecord(byte[] bytes)
    {
        var frame = new FieldReader(bytes);
        (Bytes, Kind, _body) = (bytes, (ScanKind)frame.Number((int)ScanKind.Scores), frame.Block());
        var (fields, parts) = (Open(), new List<ulong>());
        switch (Kind)
        {
            case ScanKind.Host:
                var scan = HostCodec.Read(fields, (part, _, _) => parts.Add(part));
                (Key, Time, IsAssessed) = (HostCodec.KeyOf(scan), scan.Time, scan.IsAssessed);
                Counterpart = HostCodec.KeyOf(scan with { IsAssessed = !IsAssessed });
                break;
            case ScanKind.Ratings:
                (Key, Time) = (fields.Text(), fields.Time());
                if (Key is not (RatingList.Kev or RatingList.Epss)) throw FieldReader.Malformed();
                parts.AddRange(fields.List(fields.Reference).Distinct());
                break;
            case ScanKind.Definition:
                HasLogin = HostCodec.ReadDefinition(fields).Flaw.Login is not null;
                break;
            case ScanKind.Scores:
                RatingList.ReadScores(fields, null);
                break;
            default:
                Key = fields.Name();
                break;
        }

        if (fields.Remaining > 0) throw FieldReader.Malformed();
        (Parts, Hash) = ([.. parts], Key is null ? BinaryPrimitives.ReadUInt64LittleEndian(SHA256.HashData(bytes)) : 0);
    }

    /// <summary>Gets the binary form: kind, length and fields.</summary>
    public ReadOnlyMemory<byte> Bytes { get; }

    /// <summary>Gets the type.</summary>
    public ScanKind Kind { get; }

    /// <summary>Gets the key of an entry or removal; null for a shared part.</summary>
    public string? Key { get; }

    /// <summary>Gets the time of an entry.</summary>
    public DateTimeOffset Time { get; }

    /// <summary>Gets whether it is a definition with a <see cref="Vulnerability.Login"/>.</summary>
    public bool HasLogin { get; }

    internal bool IsAssessed { get; }

    /// <summary>Gets the key of the port scan that belongs to a vulnerability scan, and the reverse.</summary>
    internal string? Counterpart { get; }

    internal ulong[] Parts { get; }

    internal ulong Hash { get; }

    /// <summary>Reads consecutive records.</summary>
    /// <exception cref="FormatException">One is malformed.</exception>
    public static IReadOnlyList<ScanRecord> ReadAll(ReadOnlyMemory<byte> bytes)
    {
        var (frames, records) = (new FieldReader(bytes), new List<ScanRecord>());
        for (var start = 0; frames.Remaining > 0; start = frames.Offset)
        {
            _ = (frames.Number(byte.MaxValue), frames.Block());
            records.Add(new(bytes[start..frames.Offset].ToArray()));
        }

        return records;
    }

    internal FieldReader Open() => new(_body);
}
