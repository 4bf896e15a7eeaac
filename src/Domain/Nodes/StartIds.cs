using System.Collections.Immutable;
using System.Globalization;
using System.Security.Cryptography;

namespace Massif.Domain;

/// <summary>The secret numbers by which the cores recognize the starts of a warden (docs/internals/protocols/attestation.md).</summary>
/// <remarks>An ID is the upper 48 bits of the start nonce in a link's handshake.</remarks>
public static class StartIds
{
    /// <summary>The environment variable in which a warden gives its node the ID.</summary>
    public const string Variable = "MASSIF_START_ID";

    /// <summary>The topic of the post that announces IDs.</summary>
    public const string Topic = "starts";

    /// <summary>How many IDs a post can have. They cover a quarter of an hour of crashes while the cores cannot order it.</summary>
    public const int MaxCount = 32;

    private const int Digits = 12, CounterBits = 16;

    private static int _nonces;

    /// <summary>Returns a random ID.</summary>
    public static ulong Draw() => OfNonce(BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))));

    /// <summary>Returns the ID in a start nonce.</summary>
    public static ulong OfNonce(ulong nonce) => nonce >> CounterBits;

    /// <summary>Returns a start nonce with an ID. Peers need a new one if a node starts again within its process.</summary>
    public static ulong NextNonce(ulong id) => (id << CounterBits) | (ushort)Interlocked.Increment(ref _nonces);

    /// <summary>Returns the ID that a warden has given to this process, or else a random one.</summary>
    public static ulong OfProcess() => Parse(Environment.GetEnvironmentVariable(Variable) ?? "") is [var id] ? id : Draw();

    /// <summary>Writes IDs as hex numbers, separated by spaces.</summary>
    public static string Format(params IEnumerable<ulong> ids) =>
        string.Join(' ', ids.Select(id => id.ToString("x12", CultureInfo.InvariantCulture)));

    /// <summary>Reads the text of 1 to <see cref="MaxCount"/> IDs; empty if it is anything else.</summary>
    public static ImmutableArray<ulong> Parse(string text)
    {
        var words = text.Split(' ', MaxCount + 1);
        return words.Length <= MaxCount && Array.TrueForAll(words, word => word.Length == Digits && word.All(char.IsAsciiHexDigitLower))
            ? [.. words.Select(word => ulong.Parse(word, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture))]
            : [];
    }
}
