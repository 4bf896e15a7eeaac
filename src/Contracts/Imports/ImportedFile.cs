using System.Text.Json.Serialization;

namespace Massif.Contracts;

/// <summary>The records of a file that one import brings, and how they are read.</summary>
/// <param name="Id">The value of <c>labels.import</c> in its events.</param>
/// <param name="Name">The path of the file on the operator's machine.</param>
/// <param name="Sha256">The hash of the file as it was on the disk.</param>
/// <param name="Records">The number of its records.</param>
/// <param name="Digests">What identifies these records, however the file is compressed.</param>
/// <param name="Edge">The edge that parses them.</param>
/// <param name="Zone">The time zone of times that have none.</param>
public sealed record ImportedFile(string Id, string Name, string Sha256, long Records, RecordDigests Digests, string Edge, string Zone)
{
    /// <summary>The length of an ID: the letter i, so that it is never read as a number, and hex digits.</summary>
    public const int IdLength = 16;

    /// <summary>The most characters of each name.</summary>
    public const int NameLengthMax = 200;

    /// <summary>The most hashes in <see cref="Sample"/>.</summary>
    public const int MaxSamples = 8;

    /// <summary>Gets how many records at its start an earlier import has brought, because the file has grown since.</summary>
    public long From { get; init; }

    /// <summary>Gets whether rules see its events.</summary>
    public bool Alarms { get; init; }

    /// <summary>Gets whether the operator wants its records although a finished import may have brought them.</summary>
    public bool Again { get; init; }

    /// <summary>Gets the year of its first time that has none. Absent if all have one.</summary>
    public int? Year { get; init; }

    /// <summary>Gets the channel of its events. Absent if the pipeline chooses it.</summary>
    public string? Channel { get; init; }

    /// <summary>Gets the host of lines that name none.</summary>
    public string? Host { get; init; }

    /// <summary>Gets the program whose own log it is.</summary>
    public string? App { get; init; }

    /// <summary>Gets hashes of some runs of its records, of 16 hex digits each, by which an edited copy is recognized.</summary>
    public string? Sample { get; init; }

    /// <summary>Gets how many records this import brings.</summary>
    [JsonIgnore]
    public long NewRecords => Records - From;

    internal static bool IsId(string id) => id is ['i', .. var digits] && IsHex(digits, IdLength - 1);

    internal string? FindError()
    {
        if (!IsId(Id)) return "an ID is invalid";
        string[] digests = [Digests.All, Digests.AllButLast, Digests.Head];
        if (!IsHex(Sha256, 64) || !digests.All(one => IsHex(one, RecordDigests.Length))) return "a hash is invalid";
        if (Sample is not null && (Sample.Length > 16 * MaxSamples || !IsHex(Sample, Sample.Length / 16 * 16)))
            return "the sample is invalid";
        if (From < 0 || From >= Records) return "from must be at least 0, and below records";
        if (Year is < 1970 or > 2200) return "the year must be 1970 to 2200";
        if (Channel is not null && !Person.IsChannel(Channel)) return "the name of the channel is invalid";
        return new[] { Name, Edge, Zone, Host, App }.All(name => name is null || (name.Length is > 0 and <= NameLengthMax))
            ? null
            : FormattableString.Invariant($"a name must have 1 to {NameLengthMax} characters");
    }

    private static bool IsHex(string text, int length) => text.Length == length && text.All(char.IsAsciiHexDigitLower);
}

/// <summary>Digests of the decoded records of a file, by which it is recognized later.</summary>
/// <param name="All">That of all records.</param>
/// <param name="AllButLast">That without the last one, which may have been written only in part.</param>
/// <param name="Head">That of the first few.</param>
public sealed record RecordDigests(string All, string AllButLast, string Head)
{
    /// <summary>The number of hex digits of each.</summary>
    public const int Length = 32;
}
