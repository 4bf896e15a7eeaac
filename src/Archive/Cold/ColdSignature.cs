using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using static System.FormattableString;

namespace Massif.Archive;

/// <summary>A core's statement that an object has what the cores ordered. It is stored beside the object. Not verified.</summary>
/// <param name="Domain">The name of the domain.</param>
/// <param name="Origin">The origin of the ledger. Every recovery and restore starts a new one, so it identifies the timeline.</param>
/// <param name="Core">The ID of the core, for messages. Only its key counts.</param>
/// <param name="Key">The core's public signature key in base64.</param>
/// <param name="Value">The signature of <see cref="StatementOf"/> in base64.</param>
/// <param name="Entry">The catalog entry.</param>
public sealed record ColdSignature(string Domain, string Origin, string Core, string Key, string Value, ColdObject Entry)
{
    /// <summary>The largest signature in bytes. Most of it is for the names of the channels that a shared object lacks.</summary>
    public const int MaxBytes = 8 * 1024;

    private const string Format = "massif-cold-signature-1";

    // The numbers of an object's copies are below 2^31, so none has ten digits that begin with this one.
    private const char FirstDigit = '9';
    private const int Digits = 10;

    /// <summary>Returns whether a name in a store is that of a signature.</summary>
    public static bool IsName(string name) => name.Length > Digits && name[^(Digits + 1)] == '-' && name[^Digits] == FirstDigit;

    /// <summary>Returns the text that is signed: the entry without what depends on the store and its key.</summary>
    public static string StatementOf(string origin, ColdObject entry) => $"{origin}\n{ContentOf(entry)}";

    /// <summary>Returns a text that is equal for entries that differ only in their name and version.</summary>
    public static string ContentOf(ColdObject entry) =>
        Invariant($"{entry.Hash} {entry.First} {entry.Last} {entry.Ordered} {entry.FirstTime} {entry.LastTime} {entry.Events} ")
        + Invariant($"{entry.Blocks} {entry.BlockBytes} {entry.Length} channel={entry.Channel} except={entry.Except} ")
        + (entry.IsMixed ? "mixed" : "apart");

    /// <summary>Reads an untrusted line; null if it is malformed.</summary>
    public static ColdSignature? Parse(string? line)
    {
        if (line is null || line.Length > MaxBytes) return null;
        if (line.Split(' ', 7) is not [Format, var domain, var origin, var core, var key, var value, var json]) return null;
        return ColdObject.Parse(json) is { } entry ? new(domain, origin, core, key, value, entry) : null;
    }

    /// <summary>Returns it as one line.</summary>
    public string ToLine() => $"{Format} {Domain} {Origin} {Core} {Key} {Value} {Entry.ToLine()}";

    /// <summary>Returns its name. That follows from the signature, so a faulty core cannot take it in advance.</summary>
    internal string NameAt(int attempt)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(Invariant($"{Value} {attempt}")));
        var number = BinaryPrimitives.ReadUInt64LittleEndian(hash) % 1_000_000_000;
        return Invariant($"{Entry.Stem}{FirstDigit}{number:D9}");
    }
}
