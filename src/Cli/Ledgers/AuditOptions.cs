using System.CommandLine;
using Massif.Contracts;
using Massif.Ledger;

namespace Massif.Cli;

/// <summary>The filters of <c>massif ledger ls</c> by time and user.</summary>
internal sealed class AuditOptions
{
    /// <summary>Gets <c>--since</c>.</summary>
    public Option<DateTimeOffset?> Since { get; } =
        PastTime.Option("--since", "Show only entries that were ordered at or after this time.");

    /// <summary>Gets <c>--until</c>.</summary>
    public Option<DateTimeOffset?> Until { get; } = PastTime.Option("--until", "Show only entries that were ordered before this time.");

    /// <summary>Gets <c>--user</c>.</summary>
    public Option<string?> User { get; } =
        new("--user") { Description = "Show only audit entries about this console user or operator.", HelpName = "NAME" };

    /// <summary>Returns the record in an entry; null for another kind, or without its body.</summary>
    public static AuditRecord? RecordOf(LedgerEntry entry) =>
        entry is { Leaf.Kind: LeafKind.Audit, Body: { } body } ? AuditRecord.Read(body.Data.Span) : null;

    /// <summary>Returns the index at which to start reading.</summary>
    public async Task<long> FirstAsync(ParseResult parse, LedgerReader reader, CancellationToken cancel) =>
        parse.GetValue(Since) is { } since ? await reader.FindSinceAsync(since, cancel) : 0;

    /// <summary>Returns whether an entry from that index on is shown.</summary>
    public bool Accepts(ParseResult parse, LedgerEntry entry) => !(entry.Leaf.When >= parse.GetValue(Until))
        && (parse.GetValue(User) is not { } user || RecordOf(entry)?.IsAbout(user) == true);
}
