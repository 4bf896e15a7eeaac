using Massif.Domain;

namespace Massif.Ledger;

/// <summary>The records of the containers and services that a name or an ID selects.</summary>
/// <param name="Entries">The records by time, without confirmations and repetitions.</param>
/// <param name="Ambiguous">The IDs that start with the given prefix, if there are several; there are no entries then.</param>
/// <param name="Problems">Why records may be missing.</param>
public sealed record ContainerHistory(
    IReadOnlyList<RecordEntry> Entries, IReadOnlyList<string> Ambiguous, IReadOnlyList<RecordProblem> Problems)
{
    /// <summary>Reads the history of everything that ever had a name, or of an ID or a prefix. A service includes its containers.</summary>
    /// <exception cref="LedgerGapException">A tile is unavailable.</exception>
    public static async Task<ContainerHistory> ReadAsync(RecordReader reader, string wanted, CancellationToken cancel)
    {
        var (problems, all) = (new RecordProblems(), new AllSeries());
        var (exact, prefixed) = (new HashSet<string>(), new SortedSet<string>(StringComparer.Ordinal));
        await foreach (var (_, _, record) in reader.ReadAsync(problems, 0, cancel))
        {
            if (all.Add(record) is null) continue;
            Match(record.Id, record.Name);
            Match(record.ServiceId, record.Service);
        }

        List<RecordProblem> found =
            [.. problems.All, .. all.InOrder.SelectMany(series => series.Blackouts).Select(one => one.Gap).OfType<RecordProblem>()];
        if (exact.Count == 0 && prefixed.Count != 1) return new([], [.. prefixed], found);

        // A second pass, because a container can have had another name earlier.
        ISet<string> ids = exact.Count > 0 ? exact : prefixed;
        var numbers = new AllSeries();
        var entries = await reader.ReadAsync(new(), 0, cancel)
            .Where(one => numbers.Add(one.Record) is not null && one.Record.Action != ContainerRecord.Confirm)
            .Where(one => ids.Contains(one.Record.Id ?? "") || ids.Contains(one.Record.ServiceId ?? ""))
            .DistinctBy(one => (one.Record.Edge, one.Record.Id, one.Record.Time, one.Record.Action))
            .ToListAsync(cancel);
        return new([.. entries.OrderBy(one => one.Record.Time)], [], found);

        void Match(string? id, string? name)
        {
            if (string.IsNullOrEmpty(id)) return;
            var isOfPod = name?.Split('/') is [var space, var pod, _]
                && (wanted == pod || wanted == $"{space}/{pod}" || wanted == id.Split('/')[0]);
            if (id == wanted || name == wanted || isOfPod) exact.Add(id);
            else if (id.StartsWith(wanted, StringComparison.Ordinal)) prefixed.Add(id);
        }
    }
}
