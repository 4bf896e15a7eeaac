using System.Globalization;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>The decision to erase the bodies of ledger entries.</summary>
/// <param name="Indexes">The indexes of the entries.</param>
public sealed record Erasure(IReadOnlyList<long> Indexes)
{
    /// <summary>The most entries in one decision.</summary>
    public const int IndexesMax = 1_000;

    /// <summary>Gets the tenant of the entries. While there are legal holds, those of other tenants are not erased.</summary>
    public required string Tenant { get; init; }

    /// <summary>Gets the indexes, separated by commas.</summary>
    public string List => ListOf(Indexes);

    /// <summary>Returns some indexes, separated by commas.</summary>
    public static string ListOf(IEnumerable<long> indexes) =>
        string.Join(", ", indexes.Select(index => index.ToString(CultureInfo.InvariantCulture)));

    /// <summary>Gets how the kind is shown.</summary>
    public static DecisionWording Wording { get; } = new(
        DecisionKind.Ledger,
        (text, errors) => text.StartsWith(LedgerLimits.Prefix, StringComparison.Ordinal)
            ? LedgerLimits.Parse(text, errors) is { } limits ? [$"set the quotas of the ledger, in MiB per day: {limits}"] : null
            : Parse(text, errors) is { } erasure ? [$"permanently erase these ledger entries: {erasure.List}"] : null,
        c => c.Code switch
        {
            "ledger.erased" => $"ledger entries erased: {c["entries"]}",
            "ledger.quotas" => $"ledger quotas set, in MiB per day: {c["quotas"]}",
            _ => null,
        });

    /// <summary>Reads the text of the decision. Returns null if it has errors.</summary>
    public static Erasure? Parse(string text, ConfigErrors errors) => Parse(text, errors, hasTenants: true);

    /// <summary>The same, for a domain that may lack tenants. The text then cannot name one.</summary>
    public static Erasure? Parse(string text, ConfigErrors errors, bool hasTenants)
    {
        if (YamlDocument.Parse("ledger", text, errors) is not { } map) return null;
        var indexes = new List<long>();
        foreach (var item in map.List("erase", 1, IndexesMax))
        {
            if (long.TryParse((item as YamlScalar)?.Text, NumberStyles.None, CultureInfo.InvariantCulture, out var index))
                indexes.Add(index);
            else
                map.Error(item, "is not the index of an entry", "a whole number");
        }

        var tenant = hasTenants ? map.Text("tenant", DomainTenant.DefaultName) : DomainTenant.DefaultName;
        map.End();
        return errors.None ? new(indexes) { Tenant = tenant } : null;
    }

    /// <summary>Returns the text of the decision.</summary>
    public override string ToString() =>
        $"erase: [{List}]\n" + (Tenant == DomainTenant.DefaultName ? "" : $"tenant: \"{Tenant}\"\n");
}
