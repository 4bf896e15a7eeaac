using System.Globalization;
using Massif.Domain;
using Massif.Ledger;
using NSec.Cryptography;
using static System.FormattableString;

namespace Massif.Mis.Core.Cold;

/// <summary>What a restore needs of a <c>redact</c> leaf to repeat it. It has no digests or salts.</summary>
/// <param name="Origin">The origin of the ledger.</param>
/// <param name="Leaf">The index of the leaf.</param>
/// <param name="Time">Its agreed time in whole seconds.</param>
/// <param name="Tenant">The number of its tenant.</param>
/// <param name="Redactions">Its redactions.</param>
public sealed record ErasureNote(string Origin, long Leaf, DateTimeOffset Time, ushort Tenant, IReadOnlyList<Redaction> Redactions)
{
    private const string Format = "massif-erasure-1";

    /// <summary>Creates the note for the redactions of one leaf.</summary>
    /// <exception cref="LedgerGapException">The leaf is not available.</exception>
    public static async Task<ErasureNote> ReadAsync(
        LedgerReader reader, IGrouping<long, Redaction> leaf, CancellationToken cancel)
    {
        if (leaf.Key >= reader.Tree.Head.Size)
            throw new LedgerGapException("the copy of the ledger does not have the redaction yet");
        var time = DateTimeOffset.FromUnixTimeSeconds((await reader.ReadLeafAsync(leaf.Key, cancel)).Time / 1_000_000_000);
        var redactions = leaf.OrderBy(one => one.Position).ThenBy(one => one.Channel, StringComparer.Ordinal)
            .Select(one => one with { Replaces = null, Batch = one.Batch is { } batch ? batch with { Channels = [] } : null });
        return new(reader.Tree.Head.Origin, leaf.Key, time, leaf.First().Tenant, [.. redactions]);
    }

    /// <summary>Reads what <see cref="ToText"/> returns; null for anything else.</summary>
    public static ErasureNote? Parse(string text)
    {
        if (text?.Split('\n') is not [var head, .. var lines, ""]) return null;
        if (head.Split(' ') is not [Format, var origin, var index, var time, var number]) return null;
        if (!long.TryParse(index, NumberStyles.None, CultureInfo.InvariantCulture, out var leaf)) return null;
        if (!uint.TryParse(time, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)) return null;
        if (!ushort.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var tenant)) return null;
        var redactions = lines.Select(line => Redaction.Parse(line + "\n")).OfType<Redaction>().ToList();
        if (redactions.Count < lines.Length) return null;
        return new(origin, leaf, DateTimeOffset.FromUnixTimeSeconds(seconds), tenant, redactions);
    }

    /// <summary>Returns its text, which is equal on all correct cores.</summary>
    public string ToText() =>
        Invariant($"{Format} {Origin} {Leaf} {Time.ToUnixTimeSeconds()} {Tenant}\n")
        + string.Concat(Redactions.Select(one => one.Line));

    /// <summary>Returns a core's public key, its signature and the text.</summary>
    public string Sign(string domain, Key key)
    {
        var text = ToText();
        return $"{ColdSigning.TextOf(key.PublicKey)} {BackupSignatures.Erasure.Sign(key, domain, text)} {text}";
    }
}
