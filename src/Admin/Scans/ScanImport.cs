using Massif.Analysis.Inventory;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;

namespace Massif.Admin;

/// <summary>What an import did with each host scan and rating list, in the order in which they were given.</summary>
internal sealed record ScanOutcomes(
    IReadOnlyList<ScanOutcome> Hosts, IReadOnlyList<ScanOutcome> Lists, IReadOnlyList<(string Host, string Id)> Removed, int Kept);

/// <summary>Changes the scan inventory of a domain.</summary>
/// <remarks>After a <see cref="FormatException"/>, nothing was changed. A <see cref="ScansUnavailableException"/> says what was.</remarks>
internal static class ScanImport
{
    private const int Attempts = 5;

    /// <summary>Returns why scans cannot come from a zone; null if they can.</summary>
    public static string? CheckZone(string zone, Assets assets)
    {
        var names = assets.Zones.Select(one => one.Name).Union([Zone.Internet]).ToList();
        if (assets.Zones.Count == 0 || names.Contains(zone)) return null;
        var hint = Spelling.Closest(zone, names) is { } meant ? $" Did you mean '{meant}'?" : "";
        return $"There is no zone '{zone}'.{hint} The zones are: {string.Join(", ", names)}";
    }

    /// <summary>Imports a report, rating lists, or both.</summary>
    public static async Task<ScanOutcomes> ImportAsync(
        DomainSession session, ScanReport? report, IReadOnlyList<RatingList> lists, bool isIncremental, bool isDryRun,
        CancellationToken cancel)
    {
        using var cores = session.Connect();
        ScanOutcomes? first = null;
        for (var attempt = 0; attempt < Attempts; attempt++)
        {
            var table = (await ScanClient.ReadAsync(cores, cancel)).Table;
            foreach (var list in lists) CheckLength(list, table.ReadRatings(list.Name));
            var plan = new ScanPlan(table) { StoresLogins = session.Has(Feature.ScanLogins) };
            ScanOutcome[] hosts = [.. report?.Scans.Select(scan => plan.Add(scan, report.Covers, report.Rechecks)) ?? []];
            ScanOutcome[] ratings = [.. lists.Select(list => isIncremental ? plan.AddChanges(list) : plan.Add(list))];
            first ??= new(hosts, ratings, plan.Removed, plan.Kept);
            var edits = plan.ToEdits();
            if (isDryRun || await SubmitAsync(session, edits, cancel)) return first;
        }

        throw new ScansUnavailableException("The import is incomplete, because others keep changing the inventory. Run it again.");
    }

    /// <summary>Submits decisions in turn. Returns false if a concurrent change removed a part that they refer to.</summary>
    public static async Task<bool> SubmitAsync(OperationContext context, IReadOnlyList<ScanEdit> edits, CancellationToken cancel)
    {
        foreach (var (done, edit) in edits.Index())
        {
            var errors = await context.SubmitAsync(DecisionKind.Scans, edit.ToString(), cancel);
            if (errors.Any(error => error.Mentions(ScanEdit.Conflict))) return false;
            if (errors.Count == 0) continue;
            var progress = done > 0 ? $"\nConfirmed parts: {done} of {edits.Count}. Run the command again to resume." : "";
            throw new ScansUnavailableException(string.Join('\n', errors) + progress);
        }

        return true;
    }

    // Both lists grow. A CSV file that was cut at the end of a line shows no other sign of it.
    private static void CheckLength(RatingList list, RatingList? stored)
    {
        if (stored is null || stored.Date > list.Date || stored.Values.Count - list.Values.Count <= 10 + (stored.Values.Count / 20)) return;
        throw new FormatException(
            $"The --{list.Name} file looks truncated (entries: {list.Values.Count:N0}, stored: {stored.Values.Count:N0}). "
            + $"To use it anyway, run 'massif scan remove --{list.Name}' first");
    }
}
