using System.CommandLine;
using System.Text;
using Massif.Contracts;
using Massif.Ledger;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary>What <c>massif verify</c> does with an audit report.</summary>
internal static class AuditVerification
{
    /// <summary>Prints what a report lacks, and returns its summary.</summary>
    public static AuditSummary SayLimits(ParseResult parse, AuditFile file)
    {
        var summary = ApiJson.TryRead<AuditSummary>(Encoding.UTF8.GetBytes(file.Data))
            ?? throw new FormatException("the audit report has an unknown format");
        foreach (var note in summary.Notes) LedgerOutput.Say(parse, $"NOTE: {note}");
        foreach (var missing in summary.Missing) LedgerOutput.Say(parse, $"INCOMPLETE: {missing}");
        return summary;
    }

    /// <summary>Checks the signatures and prints what they establish. Returns whether nothing is missing.</summary>
    /// <exception cref="FormatException">The cores of the policy have not signed it.</exception>
    public static bool Verify(ParseResult parse, AuditFile file, Policy policy, bool json)
    {
        if (file.CheckCores(policy) is { } error) throw new FormatException(error);
        var summary = SayLimits(parse, file);
        var unmet = file.Check(policy);
        if (unmet is not null) LedgerOutput.Say(parse, $"NOT PROVED: {unmet}. Holders and witnesses do not sign audit reports.");
        string[] lines =
        [
            "VALID: audit report",
            $"domain       {summary.Domain}",
            $"tenant       {summary.Tenant}",
            Invariant($"period       {summary.Since:u} to {summary.Until:u}, as of {summary.AsOf:u}"),
            "content      computed and signed by the cores; it claims no compliance",
        ];
        foreach (var line in json ? [file.Data] : lines) parse.InvocationConfiguration.Output.WriteLine(Output.Printable(line));
        return unmet is null && summary.Missing.Count == 0;
    }
}
