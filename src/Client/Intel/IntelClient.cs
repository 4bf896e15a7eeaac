using System.Buffers;
using System.Collections.Immutable;
using Massif.Contracts;
using Massif.Query.Intel;

namespace Massif.Client;

/// <summary>Downloads indicator lists, searches with them, and works out the decisions that update one.</summary>
public sealed class IntelClient(VotingClient cores)
{
    /// <summary>The error if a download fails.</summary>
    public const string Unavailable = "Fewer than f + 1 cores returned the same indicator lists. They may be changing; try again.";

    private const int DecisionBytes = 360 * 1024; // With base64 and signatures, below the limit of a decision.

    /// <summary>Returns the search for a list, in the fields that hold the types of its entries, or any type.</summary>
    public static string SearchFor(string list, IndicatorSet? entries = null)
    {
        var types = entries is { Count: > 0 } ? entries.Entries.Select(entry => entry.Type).Distinct() : Enum.GetValues<IndicatorType>();
        return string.Join(" or ", types.Order().SelectMany(FieldsOf).Distinct().Select(field => $"{field} listed_in {list}"));

        static string[] FieldsOf(IndicatorType type) => type switch
        {
            IndicatorType.Address => ["source.ip", "destination.ip"],
            IndicatorType.Domain => ["dns.question.name", "url.domain", "destination.domain", "labels.url", "email.from.address"],
            IndicatorType.Url => ["labels.url", "url.path"],
            IndicatorType.Email => ["email.from.address"],
            _ => ["labels.hashes", "labels.sha256"],
        };
    }

    /// <summary>Returns the decisions that give a list new content; none if it has it. Only the difference is sent.</summary>
    public static IEnumerable<IntelEdit> Plan(string name, IntelList? current, IEnumerable<Indicator> edits, DateTimeOffset? expires)
    {
        var (revision, records) = (current?.Revision ?? "", new ArrayBufferWriter<byte>());
        foreach (var edit in edits)
        {
            if (records.WrittenCount >= DecisionBytes) yield return Next(more: true);
            edit.Write(records);
        }

        if (records.WrittenCount > 0 || current is not { Complete: true } || current.Expires != expires) yield return Next(more: false);

        IntelEdit Next(bool more)
        {
            // The new expiry comes last, so that it cannot revive entries that are about to be removed.
            var until = more && current is not null ? current.Expires : expires;
            var decision = new IntelEdit(name, revision, records.WrittenSpan.ToArray(), until, more);
            revision = IntelEdit.RevisionAfter(decision.ToString());
            records.ResetWrittenCount();
            return decision;
        }
    }

    /// <summary>Returns the lists without their entries; null without agreement.</summary>
    public Task<IntelResponse?> ListAsync(CancellationToken cancel) => cores.QueryAsync(IntelApi.Lists, Empty.Value, cancel);

    /// <summary>Returns the entries of a list, or none for null. The result is null without agreement.</summary>
    public async Task<IndicatorSet?> DownloadAsync(IntelList? list, CancellationToken cancel)
    {
        var set = IndicatorSet.Empty;
        for (int? next = 0; list is not null && next is { } from;)
        {
            if (await cores.QueryAsync(IntelApi.Entries, new(list.Revision, from), cancel) is not { } page) return null;
            (set, next) = (set.With(Indicator.ReadAll(Convert.FromBase64String(page.Records))), page.Next);
        }

        return set;
    }

    /// <summary>Returns the lists that conditions name, or an error.</summary>
    public async Task<(ImmutableArray<IndicatorList> Lists, string? Error)> DownloadAsync(
        ImmutableArray<string> names, CancellationToken cancel)
    {
        if (names.IsEmpty) return ([], null);
        if (await ListAsync(cancel) is not { Lists: var all }) return ([], Unavailable);
        if (IndicatorList.CheckKnown(names.Remove(IndicatorList.Any), [.. all.Select(list => list.Name)]) is { } error) return ([], error);
        var lists = new List<IndicatorList>();
        foreach (var list in all.Where(list => names.Any(name => IndicatorList.Selects(name, list.Name))))
        {
            if (await DownloadAsync(list, cancel) is not { } entries) return ([], Unavailable);
            lists.Add(new(list.Name, entries, Indicator.ExpiryOf(list.Expires)));
        }

        return ([.. lists], null);
    }
}
