using Massif.Client;
using Massif.Contracts;

namespace Massif.Admin;

/// <summary>The time that each core's archive and journal cover, and whether their size limits suffice. Never a problem.</summary>
internal sealed class RetentionCheck : StateCheck
{
    /// <inheritdoc />
    public override string Name => "retention";

    /// <inheritdoc />
    protected override IEnumerable<Finding> Look(CheckedDomain domain)
    {
        foreach (var same in domain.Answers.GroupBy(core => SpansOf(core.Report), core => core.Id))
        {
            var cores = string.Join(", ", same);
            yield return same.Key is null
                ? Finding.NotDone($"{cores}: this version does not report it", "upgrade massif there")
                : Finding.Ok($"{cores}: {same.Key}");
        }

        foreach (var warning in domain.Status.RetentionWarnings) yield return Finding.Warning(warning.ToString(), warning.Remedy);
    }

    private static string? SpansOf(ReplicaReport report)
    {
        if (report.Retention is not { } retention) return null;
        var archive = retention.Archive is { } open
            ? FormattableString.Invariant($"the archive covers {RetentionWarning.FormatSpan(open.SpanSeconds ?? 0)} of {open.Days} days")
            : "no archive is open";
        return retention.JournalSpanSeconds is { } span ? $"{archive}; the journal covers {RetentionWarning.FormatSpan(span)}" : archive;
    }
}
