using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Reb.Protocol;

namespace Massif.Ledger;

/// <summary>What a proof needs beyond its leaf for an event that has no entry of its own.</summary>
/// <param name="Item">The batch's <see cref="SealedBatch.Item"/>.</param>
/// <param name="Index">The index of the item under the seal.</param>
/// <param name="Path">The inclusion proof of the item, in base64.</param>
/// <param name="Channel">The channel of the event.</param>
/// <param name="Event">The index of the event in its batch.</param>
public sealed record SealedEvent(string Item, int Index, IReadOnlyList<string> Path, string Channel, int Event);

/// <summary>The extra data of a proof, in JSON. Nothing in it is trusted before it is checked against the tree.</summary>
/// <param name="Leaf">The leaf.</param>
/// <param name="Salt">The salt.</param>
/// <param name="Body">The body of the leaf; with <paramref name="Sealed"/>, the content of the channel, or the JSON of a statement.</param>
/// <param name="Sealed">The way from the seal to the event; null if the body is what is proved.</param>
public sealed record ProofData(string Leaf, ReadOnlyMemory<byte> Salt, ReadOnlyMemory<byte> Body, SealedEvent? Sealed = null)
{
    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>Gets the signature lines of the <see cref="EventStatement"/>; null if the proof has none.</summary>
    public IReadOnlyList<string>? Statement { get; init; }

    /// <summary>Gets the number of signatures that <see cref="Checksum"/> covers. Others can be appended.</summary>
    public int? Signatures { get; init; }

    /// <summary>Gets a hash that reveals damage to the parts that no signature covers, such as the name on a surplus signature.</summary>
    public string? Checksum { get; init; }

    /// <summary>Reads what <see cref="ToBytes"/> wrote; null for anything else.</summary>
    public static ProofData? Read(ReadOnlySpan<byte> bytes)
    {
        try
        {
            return JsonSerializer.Deserialize<ProofData>(bytes, Json) is { } data && bytes.SequenceEqual(data.ToBytes()) ? data : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Returns the JSON.</summary>
    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(this, Json);
}

/// <summary>A proof that the ledger contains an entry or an event (c2sp.org/tlog-proof).</summary>
/// <param name="Data">The extra data.</param>
/// <param name="Index">The index of the leaf.</param>
/// <param name="Path">The inclusion proof.</param>
/// <param name="Checkpoint">The checkpoint to which it leads.</param>
public sealed record Proof(ProofData Data, long Index, IReadOnlyList<Digest> Path, Checkpoint Checkpoint)
{
    /// <summary>The largest proof in bytes. The longest event has 4 MiB of JSON, and is encoded twice.</summary>
    public const int BytesMax = 16 * 1024 * 1024;

    private const string Header = "c2sp.org/tlog-proof@v1";

    private IOrderedEnumerable<NoteSignature> Sorted => Checkpoint.Signatures
        .OrderBy(line => (line.Name != Checkpoint.Head.Origin, !line.Name.StartsWith(DomainPolicy.NamePrefix, StringComparison.Ordinal)))
        .ThenBy(line => $"{line}", StringComparer.Ordinal);

    /// <summary>Reads a proof. It may have Windows line endings.</summary>
    /// <exception cref="FormatException">It is malformed; the message says where.</exception>
    public static Proof Parse(string text)
    {
        var parts = (text.Replace("\r\n", "\n", StringComparison.Ordinal).TrimEnd('\n') + "\n").Split("\n\n", 2);
        var lines = parts[0].Split('\n');
        if (lines[0] != Header) throw new FormatException($"the first line is not {Header}");
        if (lines is not [_, var extra, var number, .. var hashes] || parts is not [_, var note])
            throw new FormatException("it is truncated");
        var data = (extra.Split(' ') is ["extra", var encoded] && Base64Text.ToBytes(encoded) is { } json ? ProofData.Read(json) : null)
            ?? throw new FormatException("the extra line is malformed");
        if (number.Split(' ') is not ["index", ("0" or not ['0', ..]) and var digits]
            || !long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var index))
        {
            throw new FormatException("the index line is malformed");
        }

        return new(data, index, PathOf(hashes), Checkpoint.Parse(note) ?? throw new FormatException("the checkpoint is malformed"));
    }

    /// <summary>Decodes the hashes of an inclusion proof.</summary>
    /// <exception cref="FormatException">One is malformed.</exception>
    public static IReadOnlyList<Digest> PathOf(IEnumerable<string> hashes) =>
        [.. hashes.Select(hash => Base64Text.ToDigest(hash ?? "") ?? throw new FormatException("a hash of the path is malformed"))];

    /// <summary>Returns the same proof with a checksum over its current signatures, in an order that a verifier can restore.</summary>
    public Proof WithChecksum() => this with
    {
        Data = Data with { Signatures = Checkpoint.Signatures.Count, Checksum = ChecksumOf([.. Sorted]) },
        Checkpoint = Checkpoint with { Signatures = [.. Sorted] },
    };

    /// <summary>Returns why its signatures do not satisfy a policy; null if they do.</summary>
    public string? CheckSignatures(Policy policy) => policy.Check(Checkpoint) ?? EventStatement.Check(this, policy);

    /// <summary>Returns whether the checksum shows no damage. Signature lines may have been reordered, added or removed.</summary>
    public bool IsIntact(Policy policy)
    {
        if (Data.Signatures is not { } count) return false;
        // If lines are missing, it cannot be computed. If it is right nevertheless, the count is damaged.
        if (count > Checkpoint.Signatures.Count) return !Fits(Checkpoint.Signatures);
        var asInPolicy = policy.Keys.SelectMany(key => Checkpoint.Signatures.Where(key.IsNamedBy)); // As release 0.2.0 wrote them.
        return Fits(Checkpoint.Signatures) || Fits(Sorted) || Fits(asInPolicy.Union(Sorted));

        bool Fits(IEnumerable<NoteSignature> lines) => Data.Checksum == ChecksumOf([.. lines.Take(count)]);
    }

    /// <summary>Returns the contents of the file.</summary>
    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{Header}\nextra {Convert.ToBase64String(Data.ToBytes())}\nindex {Index}\n"
        + $"{string.Concat(Path.Select(hash => Base64Text.Of(hash) + "\n"))}\n{Checkpoint}");

    private string ChecksumOf(List<NoteSignature> lines) => Base64Text.Of(Digest.Of(
    [
        .. (Data with { Signatures = lines.Count, Checksum = null }).ToBytes(),
        .. Encoding.UTF8.GetBytes(string.Join('\n', lines)),
    ]));
}
