using Massif.Configuration;
using static System.FormattableString;

namespace Massif.Contracts;

/// <summary>How much may enter the ledger for good, in MiB per day before compression.</summary>
/// <param name="Source">Events of ledger channels from one sender at one edge.</param>
/// <param name="Edge">Events of ledger channels from one edge.</param>
/// <param name="Records">Container records, and other events that one edge creates itself.</param>
/// <param name="Alarms">Alarms of one rule at one edge, and the automatic changes that one rule or edge causes.</param>
/// <param name="Signer">Decisions of one operator or console user.</param>
/// <param name="Audit">Audit records of one core or console.</param>
public sealed record LedgerLimits(
    int Source = 2_048, int Edge = 4_096, int Records = 256, int Alarms = 128, int Signer = 128, int Audit = 165)
{
    /// <summary>The largest quota.</summary>
    public const int Max = 16 * 1024 * 1024;

    /// <summary>How the text of a decision of the kind <c>ledger</c> begins if it sets the quotas.</summary>
    public const string Prefix = "quotas:";

    /// <summary>Returns the quotas by their keys.</summary>
    public IReadOnlyList<(string Key, int Mebibytes)> ByKey() =>
        [("source", Source), ("edge", Edge), ("records", Records), ("alarms", Alarms), ("signer", Signer), ("audit", Audit)];

    /// <summary>Reads the text of a decision. Returns null if it has errors.</summary>
    public static LedgerLimits? Parse(string text, ConfigErrors errors)
    {
        if (YamlDocument.Parse("ledger", text, errors) is not { } root || root.Map("quotas") is not { } map) return null;
        var limits = new LedgerLimits(Read("source"), Read("edge"), Read("records"), Read("alarms"), Read("signer"), Read("audit"));
        map.End();
        root.End();
        return errors.None ? limits : null;

        int Read(string key) => (int)map.Integer(key, 1, Max);
    }

    /// <summary>Returns the text of the decision that sets some quotas.</summary>
    public static string TextOf(IEnumerable<(string Key, int Mebibytes)> quotas) =>
        $"{Prefix} {{{string.Join(", ", quotas.Select(one => Invariant($"{one.Key}: {one.Mebibytes}")))}}}\n";

    /// <summary>Returns the quotas as a list for people to read.</summary>
    public override string ToString() => string.Join(", ", ByKey().Select(one => Invariant($"{one.Key} {one.Mebibytes}")));
}

/// <summary>The quotas of the ledger, and who has used them up.</summary>
/// <param name="Limits">The quotas.</param>
/// <param name="Exceeded">The accounts that have raised an alarm in the last day, such as <c>events/edge1/192.0.2.7</c>.</param>
public sealed record LedgerQuotaReport(LedgerLimits Limits, IReadOnlyList<string> Exceeded);
