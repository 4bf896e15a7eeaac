using System.Globalization;
using Massif.Reb.Protocol;

namespace Massif.Ledger;

/// <summary>What a checkpoint states (c2sp.org/tlog-checkpoint).</summary>
/// <param name="Origin">The identity of the log.</param>
/// <param name="Size">The number of leaves.</param>
/// <param name="Root">The root hash.</param>
public sealed record TreeHead(string Origin, long Size, Digest Root)
{
    /// <summary>Gets the text that is signed.</summary>
    public string Text => string.Create(CultureInfo.InvariantCulture, $"{Origin}\n{Size}\n{Base64Text.Of(Root)}\n");

    /// <summary>Reads a <see cref="Text"/>; null for anything else.</summary>
    public static TreeHead? Parse(string text) =>
        text?.Split('\n') is [{ Length: > 0 } origin, var digits, var hash, ""]
        && long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var size)
        && Base64Text.ToDigest(hash) is { } root && new TreeHead(origin, size, root) is var head && head.Text == text
            ? head
            : null;
}
