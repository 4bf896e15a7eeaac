using System.Buffers.Binary;

namespace Massif.Ledger;

/// <summary>One signature line of a note.</summary>
/// <param name="Name">The key name.</param>
/// <param name="KeyId">The key ID.</param>
/// <param name="Value">The signature, with its timestamp if it has one.</param>
public sealed record NoteSignature(string Name, uint KeyId, ReadOnlyMemory<byte> Value)
{
    private const string Dash = "\u2014";

    /// <summary>Reads a line without its line feed; null if it is malformed.</summary>
    public static NoteSignature? Parse(string line) =>
        line?.Split(' ') is [Dash, var name, var encoded] && IsName(name) && Base64Text.ToBytes(encoded) is { Length: > sizeof(uint) } bytes
            ? new(name, BinaryPrimitives.ReadUInt32BigEndian(bytes), bytes.AsMemory(sizeof(uint)))
            : null;

    /// <summary>Returns the line without its line feed.</summary>
    public override string ToString()
    {
        var bytes = new byte[sizeof(uint) + Value.Length];
        BinaryPrimitives.WriteUInt32BigEndian(bytes, KeyId);
        Value.CopyTo(bytes.AsMemory(sizeof(uint)));
        return $"{Dash} {Name} {Convert.ToBase64String(bytes)}";
    }

    internal static bool IsName(string name) => name.Length > 0 && !name.Any(c => c == '+' || char.IsWhiteSpace(c) || char.IsControl(c));
}

/// <summary>A tree head with signatures, in the form of a signed note. Only a <see cref="Policy"/> says whether to believe it.</summary>
/// <param name="Head">What it states.</param>
/// <param name="Signatures">The signature lines.</param>
public sealed record Checkpoint(TreeHead Head, IReadOnlyList<NoteSignature> Signatures)
{
    /// <summary>The most signatures that are accepted.</summary>
    public const int SignaturesMax = 256;

    /// <summary>Reads a note; null if it is malformed.</summary>
    public static Checkpoint? Parse(string note)
    {
        var end = note.IndexOf("\n\n", StringComparison.Ordinal) + 1;
        if (end == 0 || end + 1 == note.Length || !note.EndsWith('\n') || TreeHead.Parse(note[..end]) is not { } head) return null;
        var lines = note[(end + 1)..^1].Split('\n', SignaturesMax); // Surplus lines make the last one malformed.
        List<NoteSignature> signatures = [.. lines.Select(NoteSignature.Parse).OfType<NoteSignature>()];
        return signatures.Count == lines.Length && !head.Origin.Any(char.IsControl) ? new(head, signatures) : null;
    }

    /// <summary>Returns the note.</summary>
    public override string ToString() => $"{Head.Text}\n{string.Concat(Signatures.Select(signature => $"{signature}\n"))}";
}
