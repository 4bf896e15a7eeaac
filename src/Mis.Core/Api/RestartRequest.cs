using System.Buffers.Binary;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Mis.Core.Api;

/// <summary>What an operator sends to restart the domain.</summary>
/// <param name="Sender">Id of the operator whose certificate the client has; null for any other client.</param>
/// <param name="Decision">The signed description of the next epoch.</param>
/// <param name="State">The state that it names.</param>
/// <param name="Seen">The hash of the state that the core had when the operator looked; null for none.</param>
/// <remarks>Its bytes: the hash seen (zeros for none), the length of the decision (u32, little endian), the decision, the state.</remarks>
public sealed record RestartRequest(string? Sender, SignedText Decision, ReadOnlyMemory<byte> State, Digest? Seen)
{
    /// <summary>Most bytes: 512 MiB.</summary>
    public const int BytesMax = 512 * 1024 * 1024;

    private const int HeadBytes = Digest.Length + sizeof(int);

    /// <summary>Reads what a client sent; null if it has another form.</summary>
    /// <param name="body">The bytes.</param>
    /// <param name="sender">Id of the operator who sent them.</param>
    public static RestartRequest? TryRead(ReadOnlyMemory<byte> body, string sender)
    {
        if (body.Length < HeadBytes) return null;
        var seen = Digest.Read(body.Span);
        var length = BinaryPrimitives.ReadInt32LittleEndian(body.Span[Digest.Length..]);
        var rest = body[HeadBytes..];
        if (length < 0 || length > rest.Length || !SignedText.TryParse(rest.Span[..length], out var decision)) return null;
        return new(sender, decision, rest[length..], seen == default ? null : seen);
    }
}
