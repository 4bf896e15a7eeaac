using System.Globalization;
using System.Text;
using Massif.Events;
using Massif.Reb.Protocol;

namespace Massif.Ledger;

/// <summary>Finds the bodies in a copy that mention an alarm or a batch. The results are candidates, and not verified.</summary>
/// <remarks>
/// Each full bundle gets a small file with its alarm IDs and its range of batches per stream, so that a lookup skips most bundles. The
/// file is made when it is first needed, and again if its checksum is wrong.
/// </remarks>
/// <param name="files">The copy.</param>
public sealed class SubjectIndex(LedgerFiles files)
{
    /// <summary>Returns the indexes of the leaves about an alarm, or about the batch of an event, newest first.</summary>
    /// <param name="id">The ID of the alarm or event.</param>
    /// <param name="size">The size of the tree.</param>
    /// <param name="cancel">Ends the lookup.</param>
    /// <exception cref="LedgerGapException">After the last result: cold seals that may have more cannot be read.</exception>
    public IEnumerable<long> Find(string id, long size, CancellationToken cancel)
    {
        var (wanted, outage) = (KeyOf(id), default(LedgerGapException));
        for (var bundle = (size - 1) / Tile.FullWidth; bundle >= 0; bundle--)
        {
            cancel.ThrowIfCancellationRequested();
            if ((bundle + 1) * Tile.FullWidth <= size && !Covers(Summarize(bundle), wanted)) continue;
            var found = IndexesIn(KeysOf(bundle)).ToList();
            try
            {
                if (MovedSeals.Read(files, bundle) is { } moved && Covers(moved.Subjects, wanted))
                {
                    var seals = files.ReadMovedAsync(bundle, cancel).GetAwaiter().GetResult();
                    found.AddRange(IndexesIn(KeysOf(seals ?? throw moved.Unreadable("they are lost or altered"))));
                }
            }
            catch (LedgerGapException failure)
            {
                outage = failure; // An event with its own entry needs no seal.
            }

            foreach (var index in found.Distinct().OrderDescending()) yield return index;
        }

        if (outage is not null) throw outage;

        IEnumerable<long> IndexesIn(IEnumerable<(long Index, Key Key)> keys) =>
            keys.Where(one => one.Key == wanted && one.Index < size).Select(one => one.Index);
    }

    /// <summary>Returns the bundles that may have batches of an event's edge and incarnation, with their lowest and highest seq.</summary>
    public IEnumerable<(long Bundle, ulong Low, ulong High)> FindBundles(EventId id, long size, CancellationToken cancel)
    {
        var (wanted, full) = (KeyOf($"{id}"), size / Tile.FullWidth);
        for (var bundle = 0L; bundle < full; bundle++)
        {
            cancel.ThrowIfCancellationRequested();
            if (RangeOf(Summarize(bundle), wanted) is var (low, high)) yield return (bundle, low, high);
        }

        yield return (full, 0, ulong.MaxValue);
    }

    /// <summary>Returns the summary of a full bundle, and stores it if necessary.</summary>
    public string Summarize(long bundle)
    {
        var name = LedgerFiles.SubjectsOf(bundle);
        if (files.Read(name) is { Length: >= Digest.Length } stored
            && Digest.Read(stored) == ChecksumOf(name, stored.AsSpan(Digest.Length)))
        {
            return Encoding.UTF8.GetString(stored.AsSpan(Digest.Length));
        }

        lock (files.Gate)
        {
            var summary = SummaryOf(KeysOf(bundle).Select(one => one.Key).Concat(BoundsIn(MovedSeals.Read(files, bundle)?.Subjects ?? "")));
            var bytes = Encoding.UTF8.GetBytes(summary);
            byte[] file = [.. Tile.Write([ChecksumOf(name, bytes)]), .. bytes];
            files.Write(name, file);
            return summary;
        }
    }

    /// <summary>Returns the summary of some seals, which does not depend on their order.</summary>
    public static string SummarizeSeals(IEnumerable<Body> seals) =>
        string.Join('\n', SummaryOf(KeysOf(seals).Select(one => one.Key)).Split('\n').Order(StringComparer.Ordinal));

    private static string SummaryOf(IEnumerable<Key> keys) => string.Concat(keys.GroupBy(key => key.Name, key => key.Seq)
        .Select(seqs => FormattableString.Invariant($"\n{seqs.Key} {seqs.Min()} {seqs.Max()}")));

    private static IEnumerable<Key> BoundsIn(string summary) => summary.Split('\n').Select(line => line.Split(' '))
        .SelectMany(words => words.Skip(1).Select(seq => new Key(words[0], ulong.Parse(seq, CultureInfo.InvariantCulture))));

    private static Digest ChecksumOf(string name, ReadOnlySpan<byte> summary) => Digest.Of([.. Encoding.UTF8.GetBytes(name), .. summary]);

    private static bool Covers(string summary, Key key) => RangeOf(summary, key) is var (low, high) && low <= key.Seq && key.Seq <= high;

    private static (ulong Low, ulong High)? RangeOf(string summary, Key key)
    {
        var start = summary.IndexOf($"\n{key.Name} ", StringComparison.Ordinal);
        return start >= 0 && summary[(start + 1)..].Split('\n', 2)[0].Split(' ') is [_, var low, var high]
            ? (ulong.Parse(low, CultureInfo.InvariantCulture), ulong.Parse(high, CultureInfo.InvariantCulture))
            : null;
    }

    private static Key KeyOf(string id) =>
        EventId.TryParse(id, out var one) ? new(FormattableString.Invariant($"{one.Edge}/{one.Incarnation}"), one.Seq) : new(id, 0);

    private IEnumerable<(long Index, Key Key)> KeysOf(long bundle)
    {
        foreach (var body in files.ReadBodies(bundle, ofSeals: false))
            if (Subject.Of(body.Data.Span) is { } id) yield return (body.Index, KeyOf(id));
        foreach (var one in KeysOf(files.ReadBodies(bundle, ofSeals: true))) yield return one;
    }

    private static IEnumerable<(long Index, Key Key)> KeysOf(IEnumerable<Body> seals)
    {
        foreach (var body in seals)
        {
            foreach (var line in Encoding.ASCII.GetString(body.Data.Span).Split('\n'))
                if (line.Split(' ', 5) is [_, _, _, var batch, _]) yield return (body.Index, KeyOf(batch + "/0"));
        }
    }

    private readonly record struct Key(string Name, ulong Seq);
}
