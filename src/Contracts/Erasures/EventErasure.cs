using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Serialization;
using Massif.Configuration;
using Massif.Domain;
using static System.FormattableString;

namespace Massif.Contracts;

/// <summary>Some events of one channel in one batch.</summary>
/// <param name="Position">The position of the batch in the feed.</param>
/// <param name="Channel">The channel; <see cref="UnnamedChannel"/> if its name is invalid.</param>
/// <param name="Second">When the first of them arrived, in seconds since 1970 UTC. Legal holds are checked against it.</param>
/// <param name="Indexes">Their indexes in the batch, ascending.</param>
public sealed record ErasedEvents(ulong Position, string Channel, long Second, ImmutableArray<ushort> Indexes)
{
    /// <summary>Stands for the channels with invalid names, which only a faulty edge sends.</summary>
    public const string UnnamedChannel = "*";

    private const long MaxSecond = (long.MaxValue / 1_000_000_000) - 1;

    /// <summary>Returns how an erasure names the channel of an event.</summary>
    public static string NameOf(string channel) =>
        channel is { Length: > 0 and <= 64 } && channel.All(c => c is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-')
            ? channel
            : UnnamedChannel;

    /// <summary>Returns a channel as legal holds take it: null, which every hold covers, for the unnamed one.</summary>
    public static string? ChannelOnHold(string channel) => channel == UnnamedChannel ? null : channel;

    /// <summary>Reads what <see cref="ToString"/> returns; null for anything else.</summary>
    public static ErasedEvents? Parse(string? text) =>
        text?.Split(' ') is [var at, var channel, var when, var list]
        && ulong.TryParse(at, NumberStyles.None, CultureInfo.InvariantCulture, out var position) && position > 0
        && NameOf(channel) == channel
        && long.TryParse(when, NumberStyles.None, CultureInfo.InvariantCulture, out var second) && second <= MaxSecond
        && EventIndexes.Parse(list) is { } indexes
        && new ErasedEvents(position, channel, second, indexes) is var read && read.ToString() == text
            ? read
            : null;

    /// <summary>Returns its line in a decision, such as <c>1207 default 1798761600 0-5,9</c>.</summary>
    public override string ToString() => Invariant($"{Position} {Channel} {Second} {EventIndexes.Format(Indexes)}");
}

/// <summary>The decision to erase events. It names their places, and never the query that found them.</summary>
/// <param name="Reason">Why they are erased.</param>
/// <param name="Batches">The events.</param>
public sealed record EventErasure(string Reason, IReadOnlyList<ErasedEvents> Batches)
{
    /// <summary>The most batches in one decision. The replicated state has them until they are redacted.</summary>
    public const int MaxBatches = 10_000;

    /// <summary>The most characters in the lines of one decision, which leaves room for its signatures.</summary>
    public const int MaxListLength = 400 * 1024;

    /// <summary>The most alarms that the events of one decision can change, apart from single revisions that list one of them.</summary>
    public const int MaxChangedAlarms = 4_096;

    /// <summary>The code of an erasure in the history.</summary>
    public const string ChangeCode = "events.erased";

    /// <summary>Gets how proposals and the history show an erasure.</summary>
    public static DecisionWording Wording { get; } = new(DecisionKind.Erasure, (text, errors) => Parse(text, errors)?.Preview(), Render);

    /// <summary>Gets the number of events.</summary>
    public int Events => Batches.Sum(batch => batch.Indexes.Length);

    /// <summary>Gets what else has the erased value; null for nothing. With these, there may be no batches.</summary>
    public ErasedQuotes? Quotes { get; init; }

    /// <summary>Gets whether it repeats an erasure after a restore. Open cases do not block it, because they are restored too.</summary>
    /// <remarks>It requires <see cref="Feature.ErasedNames"/>.</remarks>
    public bool IsRepeated { get; init; }

    /// <summary>Gets whether an erased value is in the name of a source, such as its host, so that the edges remove those names.</summary>
    /// <remarks>It requires <see cref="Feature.ErasedNames"/>.</remarks>
    public bool NamesSource { get; init; }

    /// <summary>Reads the text of a decision; null if it has errors.</summary>
    public static EventErasure? Parse(string text, ConfigErrors errors) => Parse(text, errors, allowsQuotes: true);

    /// <summary>The same, for a domain that may lack <see cref="Feature.ErasedNames"/>.</summary>
    public static EventErasure? Parse(string text, ConfigErrors errors, bool allowsQuotes)
    {
        var written = allowsQuotes ? DecisionJson.TryRead<WithQuotes>(text, errors) : DecisionJson.TryRead<Written>(text, errors);
        var error = written is null ? "expected a JSON object with reason and batches" : FindError(written);
        var batches = error is null ? written!.Batches.Select(ErasedEvents.Parse).OfType<ErasedEvents>().ToList() : [];
        if (error is null && batches.Count < written!.Batches.Count)
            error = "a batch must be a position, a channel, a time in seconds and ascending indexes, as in: 1207 default 1798761600 0-5,9";
        if (error is null && batches.DistinctBy(batch => (batch.Position, batch.Channel)).Count() < batches.Count)
            error = "a channel of a batch is listed twice";
        var more = written as WithQuotes;
        if (error is null)
        {
            return new(written!.Reason, batches)
            {
                Quotes = more?.Quotes,
                IsRepeated = more?.Repeated == true,
                NamesSource = more?.NamesSource == true,
            };
        }

        errors.Add(DecisionKind.Erasure, 0, "", error);
        return null;
    }

    /// <summary>Divides any number of batches among as few decisions as their limits allow.</summary>
    public static IReadOnlyList<EventErasure> Split(string reason, IEnumerable<ErasedEvents> batches, ErasedQuotes? quotes = null)
    {
        var (parts, length) = (new List<List<ErasedEvents>>(), 0);
        foreach (var batch in batches)
        {
            var own = batch.ToString().Length;
            if (parts.Count == 0 || parts[^1].Count == MaxBatches || length + own > MaxListLength)
            {
                parts.Add([]);
                length = 0;
            }

            parts[^1].Add(batch);
            length += own;
        }

        var erasures = parts.ConvertAll(part => new EventErasure(reason, part));
        foreach (var some in quotes?.Split() ?? [])
        {
            // The largest quotes take about half of a decision.
            if (erasures is [.., { Quotes: null } last] && length <= MaxListLength / 4) erasures[^1] = last with { Quotes = some };
            else erasures.Add(new(reason, []) { Quotes = some });
        }

        return erasures;
    }

    /// <summary>Returns the text of the decision.</summary>
    public string ToText() => ApiJson.Write(new WithQuotes(
        Reason, [.. Batches.Select(batch => batch.ToString())], Quotes, IsRepeated ? true : null, NamesSource ? true : null));

    /// <summary>Returns the change for the history.</summary>
    public Change Describe() => Change.Of(ChangeCode, ("events", Events), ("reason", Reason))
        .With(("audit_records", Quotes?.AuditRecords.Count), ("alarms", Quotes?.Alarms.Count))
        .With(("decisions", Quotes?.Decisions?.Count), ("texts", Quotes?.Texts?.Count));

    private static string? FindError(Written written)
    {
        var quotes = (written as WithQuotes)?.Quotes;
        if (written.Batches.Count > MaxBatches || (written.Batches.Count == 0 && quotes is null))
            return Invariant($"an erasure names 1 to {MaxBatches} batches");
        if (quotes?.FindError() is { } error) return error;
        return written.Batches.Sum(line => line?.Length ?? 0) > MaxListLength
            ? Invariant($"the batches of an erasure must not exceed {MaxListLength} characters")
            : WriteOffRequest.CheckReason(written.Reason);
    }

    private static string? Render(Change change)
    {
        var quotes = change["audit_records"] is { } records ? $", audit records: {records}, alarms: {change["alarms"]}" : "";
        if (change["decisions"] is { } decisions) quotes += $", decisions: {decisions}";
        if (change["texts"] is { } texts) quotes += $", texts: {texts}";
        return change.Code == ChangeCode ? $"erasure ordered (events: {change["events"]}{quotes}): {change["reason"]}" : null;
    }

    private string[] Preview() =>
    [
        .. Batches.Count == 0 ? [] : new[] { DescribeEvents() },
        .. Quotes is null ? [] : new[]
        {
            Invariant($"permanently erase audit records (count: {Quotes.AuditRecords.Count}) ")
                + Invariant($"and the values in alarms (count: {Quotes.Alarms.Count})"),
        },
        .. Quotes is null or { Decisions: null, Texts: null } ? [] : new[]
        {
            Invariant($"permanently erase decisions in the ledger (count: {Quotes.Decisions?.Count ?? 0}) ")
                + Invariant($"and notes or other texts (count: {Quotes.Texts?.Count ?? 0})"),
        },
        .. IsRepeated ? new[] { "it repeats an earlier erasure, so open cases do not block it" } : [],
        .. NamesSource ? new[] { "the edges forget the names of their sources until these send again" } : [],
        $"reason: {Reason}",
    ];

    private string DescribeEvents()
    {
        var first = DateTimeOffset.FromUnixTimeSeconds(Batches.Min(batch => batch.Second));
        var last = DateTimeOffset.FromUnixTimeSeconds(Batches.Max(batch => batch.Second));
        var channels = string.Join(", ", Batches.Select(batch => batch.Channel).Distinct().Order(StringComparer.Ordinal));
        return Invariant($"permanently erase events (count: {Events}, channels: {channels}, from {first:u} to {last:u})");
    }

    private record Written(string Reason, IReadOnlyList<string> Batches);

    private sealed record WithQuotes(
        string Reason, IReadOnlyList<string> Batches, [property: JsonPropertyOrder(1)] ErasedQuotes? Quotes = null,
        [property: JsonPropertyOrder(2)] bool? Repeated = null, [property: JsonPropertyOrder(3)] bool? NamesSource = null)
        : Written(Reason, Batches);
}
