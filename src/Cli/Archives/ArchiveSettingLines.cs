using Massif.Admin;
using Massif.Contracts;
using Massif.Domain;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary>Renders archive settings and their changes. Cores with the same report share its lines.</summary>
internal static class ArchiveSettingLines
{
    public static IReadOnlyList<string> Of(ArchiveOverview overview) =>
    [
        overview.Domain is { } domain
            ? $"Domain: {Describe(domain, hasOwnStore: false)}"
            : "Domain: no settings, so each core's node.yaml decides, and a replaced core may keep less. See: massif archive set --help",
        .. Group(overview.Cores.SelectMany(core => LinesOf(core, overview.Domain).Select(line => (core.Core, line)))),
    ];

    public static IReadOnlyList<string> Of(ArchivePlan plan) =>
        [.. plan.Notes, .. Group(plan.Cores.SelectMany(core => LinesOf(core, plan).Select(line => (core.Core, line))))];

    private static IEnumerable<string> Group(IEnumerable<(string Core, string Line)> lines) =>
        lines.GroupBy(one => one.Line, one => one.Core).Select(cores => $"{string.Join(", ", cores)}: {cores.Key}");

    private static string Describe(DomainArchive archive, bool hasOwnStore) => archive.Cold is { } store
        ? $"{archive.DescribeDays()}; cold store {store.Describe()}{(hasOwnStore ? " (from node.yaml)" : "")}"
        : $"{archive.DescribeDays()}; no cold store";

    private static IEnumerable<string> LinesOf(CoreArchive core, DomainArchive? domain)
    {
        if (core.Keeps is not { } keeps)
        {
            yield return core.Error is null ? "no archive" : $"the settings are unknown: {core.Error}";
            yield break;
        }

        yield return Describe(keeps, core.HasOwnStore);
        if (domain is not null && keeps.ShorterIn(domain).Any()) yield return "node.yaml keeps more than the domain";
        if (core.Error is not null) yield return core.Error;
    }

    private static IEnumerable<string> LinesOf(CorePreview core, ArchivePlan plan)
    {
        if (core.Preview is not { Keeps: { } keeps } preview)
        {
            yield return core.Error is null ? "no archive" : $"the effect is unknown: {core.Error}";
            yield break;
        }

        if (preview.StoreError is { } error) yield return $"cannot use the store: {error}";
        if (preview.IsStoreUntried) yield return "tries the store when the proposal is submitted";
        if (preview.Expired is { } expired) yield return $"will delete {Describe(expired)}";
        else if (plan.Shortened.Count > 0) yield return "no event expires at once";
        if (preview.Uncataloged is { } old)
            yield return Invariant($"will delete about {old.Objects:N0} older objects in the store, from {old.Since:u} to {old.Until:u}");
        if (preview.Unreachable is { } lost) yield return $"will lack the store or key of {Describe(lost)}";
        if (preview.SharedChannels is [_, ..] channels)
            yield return Invariant($"earlier events of {string.Join(", ", channels)} share files that are kept {keeps.Days} days");
        if (keeps.ShorterIn(plan.Archive).Any())
            yield return $"node.yaml still keeps {keeps.DescribeDays()}; remove days there to follow the domain";
        if (preview.HasOwnStore && keeps.Cold is { } own && own != WithoutKeys(plan.Archive.Cold))
            yield return $"node.yaml overrides the domain's store with {own.Describe()}";
    }

    private static DomainColdStore? WithoutKeys(DomainColdStore? store) => store is null ? null : store with { Key = "", OldKeys = [] };

    private static string Describe(ArchiveLoss loss) =>
        Invariant($"{loss.Events:N0} events from {loss.Since:u} to {loss.Until:u}")
        + (loss.Objects > 0 ? Invariant($" (cold objects: {loss.Objects:N0})") : "");
}
