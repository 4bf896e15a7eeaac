using System.Buffers;
using System.Text;
using Massif.Get.Parsers;

namespace Massif.Get.Recognition;

/// <summary>Overwrites Massif's tokens and generated passwords with asterisks. Their prefixes stay, and so does every length.</summary>
/// <remarks>sudo, auditd and proxies log command lines and URLs, and whoever can search must not find a credential there.</remarks>
public static class SecretMask
{
    private const int SecretBytesMin = 32; // Of a token or password, after the prefix "massif_".
    private const int EncodedBytesMin = 16; // Of a join or agent token, which begins with its secret and may have been cut.
    private const int TextBytesMin = 24;
    private const string LettersAndDigits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

    private static readonly SearchValues<byte> Alphanumeric = SearchValues.Create(Encoding.ASCII.GetBytes(LettersAndDigits));
    private static readonly SearchValues<byte> Base64Url = SearchValues.Create(Encoding.ASCII.GetBytes(LettersAndDigits + "-_"));
    private static readonly SearchValues<byte> HexDigits = SearchValues.Create("0123456789ABCDEF"u8);

    private static ReadOnlySpan<byte> Stem => "massif"u8;

    /// <summary>Gets the stem as auditd encodes command lines, without its first digit, which is frequent in any line.</summary>
    private static ReadOnlySpan<byte> HexStem => "D6173736966"u8;

    /// <summary>Returns a text without secrets. It is a copy only if it had one.</summary>
    public static ReadOnlySpan<byte> Apply(ReadOnlySpan<byte> text) => CopyOf(text) is { } masked ? masked : text;

    /// <summary>Returns the facts of a message without secrets. They are a copy only if they had one.</summary>
    internal static MessageFacts Apply(MessageFacts facts)
    {
        if (CopyOf(facts.Text.Span) is { } text) facts = facts with { Text = text };
        if (CopyOf(facts.Forwarded.Span) is { } forwarded) facts = facts with { Forwarded = forwarded };
        if (CopyOf(facts.Host.Span) is { } host) facts = facts with { Host = host };
        if (CopyOf(facts.App.Span) is { } app) facts = facts with { App = app };
        if (CopyOf(facts.ProcId.Span) is { } process) facts = facts with { ProcId = process };
        MessageLabel[]? labels = null;
        for (var i = 0; i < facts.Labels.Count; i++)
        {
            var label = facts.Labels[i];
            if (CopyOf(label.Value.Span) is { } value) (labels ??= [.. facts.Labels])[i] = label with { Value = value };
        }

        return labels is null ? facts : facts with { Labels = labels };
    }

    /// <summary>Returns the masked text; null if it has no secret.</summary>
    private static byte[]? CopyOf(ReadOnlySpan<byte> text)
    {
        if (text.Length < TextBytesMin) return null;
        byte[]? masked = null;
        for (var at = 0; text[at..].IndexOf(Stem) is >= 0 and var next;)
        {
            at += next + Stem.Length;
            var (start, length) = SecretAfterStem(text[at..]);
            if (length == 0) continue;
            (masked ??= text.ToArray()).AsSpan(at + start, length).Fill((byte)'*');
            at += start + length;
        }

        for (var at = 1; text[at..].IndexOf(HexStem) is >= 0 and var next;)
        {
            var start = at + next - 1;
            at += next + LengthOf(text[(at + next)..], HexDigits);
            var digits = text.Slice(start, (at - start) & ~1);
            if (digits[0] != '6' || CopyOf(Convert.FromHexString(Encoding.ASCII.GetString(digits))) is not { } plain) continue;
            Encoding.ASCII.GetBytes(Convert.ToHexString(plain), (masked ??= text.ToArray()).AsSpan(start));
        }

        return masked;
    }

    /// <summary>Returns where the secret begins, and its length, which is 0 for a name such as that of a metric or a unit.</summary>
    private static (int Start, int Length) SecretAfterStem(ReadOnlySpan<byte> text)
    {
        var start = text.StartsWith("1_"u8) ? "1_"u8.Length : text.StartsWith("-agent-1."u8) ? "-agent-1."u8.Length : 0;
        if (start > 0) return (start, LengthOf(text[start..], Base64Url) is >= EncodedBytesMin and var encoded ? encoded : 0);
        return (1, text.StartsWith((byte)'_') && LengthOf(text[1..], Alphanumeric) is >= SecretBytesMin and var length ? length : 0);
    }

    private static int LengthOf(ReadOnlySpan<byte> text, SearchValues<byte> allowed) =>
        text.IndexOfAnyExcept(allowed) is >= 0 and var length ? length : text.Length;
}
