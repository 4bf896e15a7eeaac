using System.Buffers;
using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using Massif.Cep.Schedules;
using static System.FormattableString;

namespace Massif.Replicated.Schedules;

/// <summary>What a core posts about one run: a part of its result, or why it abstains. A post has several, separated by spaces.</summary>
/// <remarks>
/// The forms are <c>RUN</c> for a result without rows, <c>RUN!CAUSE</c>, and <c>RUN:OFFSET:LENGTH:HASH:BYTES</c> with the length and hash
/// of the whole result. Most runs find nothing, so they take only a few bytes of the journal.
/// </remarks>
/// <param name="Run">The number of the run.</param>
public sealed record ScheduleVote(long Run)
{
    /// <summary>The topic of the posts.</summary>
    public const string Topic = "schedules";

    /// <summary>The longest post in characters: one whole part, and a short vote for every other rule.</summary>
    public const int MaxPostLength = 127_000;

    private static readonly byte[] NoRows = new ScheduledResult().ToBytes();

    /// <summary>Gets why the core abstains; null if it has a result.</summary>
    public SearchFailure? Abstention { get; private init; }

    internal int Offset { get; private init; }

    internal int Length { get; private init; }

    internal string Hash { get; private init; } = "";

    internal byte[] Part { get; private init; } = [];

    /// <summary>Returns the vote of a core that has no result.</summary>
    public static ScheduleVote Abstain(long run, SearchFailure cause) => new(run) { Abstention = cause };

    /// <summary>Returns the next vote of a core with a result. It abstains if other cores have confirmed the start of another.</summary>
    public static ScheduleVote For(PendingRun run, byte[] result)
    {
        var first = Of(run.Number, result, offset: 0);
        if (run.Confirmed == 0) return first;
        return run.Hash == first.Hash ? Of(run.Number, result, run.Confirmed) : Abstain(run.Number, SearchFailure.Disagreement);
    }

    /// <summary>Joins as many votes as fit in one post, the shortest first.</summary>
    public static string ToPost(IEnumerable<ScheduleVote> votes)
    {
        var length = 0;
        var texts = votes.Select(vote => vote.ToString()).OrderBy(text => text.Length);
        return string.Join(' ', texts.TakeWhile(text => (length += text.Length + 1) <= MaxPostLength));
    }

    /// <inheritdoc />
    public override string ToString()
    {
        if (Abstention is { } cause) return Invariant($"{Run}!{(int)cause}");
        if (Offset == 0 && Part.AsSpan().SequenceEqual(NoRows) && Length == NoRows.Length) return Invariant($"{Run}");
        return Invariant($"{Run}:{Offset}:{Length}:{Hash}:{Base64Url.EncodeToString(Part)}");
    }

    /// <summary>Reads one vote; null if it is malformed.</summary>
    internal static ScheduleVote? Parse(string text)
    {
        if (TryNumber(text, out var run)) return Of(run, NoRows, offset: 0);
        if (text.Split('!', 3) is [var number, var code] && TryNumber(number, out run) && TryNumber(code, out var cause))
            return cause <= byte.MaxValue && Enum.IsDefined((SearchFailure)cause) ? Abstain(run, (SearchFailure)cause) : null;
        if (text.Split(':', 6) is not [var first, var start, var whole, { Length: 32 } hash, var encoded]) return null;
        if (!TryNumber(first, out run) || !TryNumber(start, out var offset) || !TryNumber(whole, out var length)) return null;
        if (length > ScheduledResult.MaxBytes || offset >= length || !hash.All(char.IsAsciiHexDigitLower)) return null;
        // The decoder also accepts padding and white space, and all cores must accept the same texts.
        if (!encoded.All(character => char.IsAsciiLetterOrDigit(character) || character is '-' or '_')) return null;
        var size = (int)Math.Min(length - offset, ScheduledResult.PartBytes);
        if (encoded.Length != Base64Url.GetEncodedLength(size)) return null;
        var part = new byte[size];
        if (Base64Url.DecodeFromChars(encoded, part, out _, out _) != OperationStatus.Done) return null;
        return new(run) { Offset = (int)offset, Length = (int)length, Hash = hash, Part = part };
    }

    /// <summary>Returns a text that is equal for two votes only if their parts and their whole results are.</summary>
    internal string Identify() => Invariant($"{Length}:{Hash}:{HashOf(Part)}");

    private static ScheduleVote Of(long run, byte[] result, int offset) => new(run)
    {
        Offset = offset,
        Length = result.Length,
        Hash = HashOf(result),
        Part = result[offset..Math.Min(result.Length, offset + ScheduledResult.PartBytes)],
    };

    private static string HashOf(byte[] bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes).AsSpan(0, 16));

    private static bool TryNumber(string text, out long number) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out number);
}
