using System.Buffers.Binary;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Massif.Provisioning;

/// <summary>The public keys of a joining machine, each as SubjectPublicKeyInfo.</summary>
/// <param name="Tls">The P-256 key of its certificate.</param>
/// <param name="Agreement">The X25519 key; empty for an operator.</param>
/// <param name="Signature">The Ed25519 key.</param>
public sealed record JoinKeys(byte[] Tls, byte[] Agreement, byte[] Signature);

/// <summary>What a joining machine receives. It chooses the file names itself.</summary>
/// <param name="Certificate">Its certificate as PEM.</param>
/// <param name="Description">The description of the epoch in which it becomes a member.</param>
/// <param name="Settings">A node's <c>node.yaml</c>.</param>
/// <param name="Rules">A core's <c>rules.yaml</c>.</param>
/// <param name="Releases">The releases that a warden may start. It gets the settings and rules of its core as its template.</param>
public sealed record JoinFiles(
    string Certificate, string Description, string? Settings, string? Rules, IReadOnlyList<SignedRelease>? Releases = null);

/// <summary>The files of a signed release list.</summary>
/// <param name="List">The list.</param>
/// <param name="Signature">Its signature.</param>
/// <param name="Signer">The public key as PEM.</param>
public sealed record SignedRelease(byte[] List, byte[] Signature, byte[] Signer);

/// <summary>What became of the domain change that adds the machine.</summary>
public enum JoinOutcome
{
    /// <summary>It failed, or its result is not known.</summary>
    Unconfirmed,

    /// <summary>It is a proposal that needs more signatures.</summary>
    Proposed,

    /// <summary>It is in force.</summary>
    InForce,
}

/// <summary>Joining failed. The message is a sentence for the user.</summary>
public sealed class JoinException(string message) : Exception(message);

/// <summary>A message of the join protocol, with the fields of its step (docs/internals/formats.md).</summary>
internal sealed record JoinMessage(
    byte[]? Authority = null, JoinKeys? Keys = null, byte[]? Proof = null, JoinFiles? Files = null, JoinOutcome? Outcome = null,
    string? Error = null)
{
    /// <summary>The limit for all messages except the files.</summary>
    public const int SmallBytes = 4096;

    /// <summary>The limit for the files.</summary>
    public const int LargeBytes = 32 * 1024 * 1024;

    private static JsonTypeInfo<JoinMessage> Json => JoinJson.Default.JoinMessage;

    /// <exception cref="IOException">The connection ended, or the message is malformed.</exception>
    public static async Task<JoinMessage> ReadAsync(Stream stream, int limit, CancellationToken cancel)
    {
        var head = new byte[sizeof(uint)];
        await stream.ReadExactlyAsync(head, cancel);
        var length = BinaryPrimitives.ReadUInt32LittleEndian(head);
        var body = length <= limit ? new byte[length] : throw new IOException("a message is too long");
        await stream.ReadExactlyAsync(body, cancel);
        try
        {
            return JsonSerializer.Deserialize(body, Json) ?? throw new IOException("a message is empty");
        }
        catch (JsonException wrong)
        {
            throw new IOException("a message is malformed", wrong);
        }
    }

    public async Task WriteAsync(Stream stream, CancellationToken cancel)
    {
        byte[] frame = [0, 0, 0, 0, .. JsonSerializer.SerializeToUtf8Bytes(this, Json)];
        BinaryPrimitives.WriteInt32LittleEndian(frame, frame.Length - sizeof(uint));
        await stream.WriteAsync(frame, cancel);
    }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower, RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(JoinMessage))]
internal sealed partial class JoinJson : JsonSerializerContext;
