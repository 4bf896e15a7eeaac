using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using NSec.Cryptography;

namespace Massif.Domain;

/// <summary>A <see cref="ContainerRecord"/> with its edge's signature.</summary>
/// <param name="Text">The record as JSON, in ASCII. The signature covers these bytes, so no reader has to reproduce them.</param>
/// <param name="Signature">The Ed25519 signature in base64.</param>
public sealed record SignedRecord(string Text, string Signature)
{
    // A node's other signed messages have a zero byte among their first four, or start with "massif/" or "cosignature/".
    private const string Context = "massif container record 1\n";
    private const long TimeMax = 1L << 62; // Leaves room for sums of times.

    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        AllowDuplicateProperties = false,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.SnakeCaseLower, allowIntegerValues: false) },
    };

    /// <summary>Returns a public key in the form of <c>domain.yaml</c>.</summary>
    public static string TextOf(PublicKey key) => Convert.ToBase64String(key.Export(KeyBlobFormat.PkixPublicKey));

    /// <summary>Adds the domain, the edge and its public key to a record, and signs it.</summary>
    public static SignedRecord Sign(ContainerRecord record, string domain, string edge, Key key)
    {
        var text = JsonSerializer.Serialize(record with { Domain = domain, Edge = edge, Key = TextOf(key.PublicKey) }, Json);
        return new(text, Convert.ToBase64String(SignatureAlgorithm.Ed25519.Sign(key, Encoding.UTF8.GetBytes(Context + text))));
    }

    /// <summary>Returns the record if the key that it names has signed it. The caller must check that this is the edge's key.</summary>
    /// <exception cref="FormatException">It is not valid; the message says why.</exception>
    public ContainerRecord Verify()
    {
        var record = Parse() ?? throw new FormatException("the container record is malformed");
        return PublicKey.TryImport(SignatureAlgorithm.Ed25519, BytesOf(record.Key), KeyBlobFormat.PkixPublicKey, out var key)
            && SignatureAlgorithm.Ed25519.Verify(key!, Encoding.UTF8.GetBytes(Context + Text), BytesOf(Signature))
                ? record
                : throw new FormatException("the edge's signature is invalid");
    }

    private static byte[] BytesOf(string base64)
    {
        var bytes = new byte[base64.Length];
        return Convert.TryFromBase64String(base64, bytes, out var length) ? bytes[..length] : [];
    }

    private ContainerRecord? Parse()
    {
        try
        {
            if (JsonSerializer.Deserialize<ContainerRecord>(Text, Json) is not { Number: > 0 } one) return null;
            long?[] numbers =
            [
                one.Time, one.Series, one.Run, one.Number, one.Received, one.Created, one.Started, one.Finished, one.PreviousRun,
                one.PreviousNumber, one.MissedUntil,
            ];
            return numbers.Any(number => number is < 0 or > TimeMax) ? null : one;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
