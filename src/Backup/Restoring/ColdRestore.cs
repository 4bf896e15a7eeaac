using System.Collections.Concurrent;
using System.Text;
using Massif.Admin;
using Massif.Archive;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Cold;
using static System.FormattableString;

namespace Massif.Backup;

/// <summary>Has the cores of a restored epoch adopt the cold objects that the backup lists, and those that are newer.</summary>
/// <param name="session">The domain.</param>
/// <param name="backup">The backup.</param>
/// <param name="options">The options.</param>
/// <param name="newer">The newer objects.</param>
/// <param name="replacements">The entries that erasures have put in place of some that the backup lists.</param>
internal sealed class ColdRestore(
    DomainSession session, OpenBackup backup, RestoreOptions options, RestorePlan newer, IReadOnlyList<string> replacements)
{
    private readonly ILookup<(string, ulong, ulong, string), ColdObject> _replacements =
        replacements.Select(ColdObject.Parse).OfType<ColdObject>().ToLookup(LaterErasures.PlaceOf);

    private readonly CopiedRanges _copies = new(backup.Manifest.Parts);
    private readonly ConcurrentDictionary<string, string?> _errors = new();

    /// <summary>Gets the tenant. A backup refers only to objects of the default one, and copies the events of the others.</summary>
    public required string Tenant { get; init; }

    private bool IsDefault => Tenant == DomainTenant.DefaultName;

    private IEnumerable<Part> Listed => IsDefault ? backup.Manifest.PartsOf(Part.Cold) : [];

    /// <summary>Gives the cores the keys from the backup and the command line. One that needs them and fails reports that later.</summary>
    public static async Task GiveKeysAsync(DomainSession session, IReadOnlyList<byte[]> keys, CancellationToken cancel)
    {
        if (keys.Count == 0 || session.IsDryRun) return;
        using var client = session.Connect();
        await Task.WhenAll(session.Domain.Replicas.Select(core => new ColdKeyClient(client).GiveAsync(core.Id, keys, cancel)));
    }

    /// <summary>Sends the entries. This precedes the events, which then fill only what is left.</summary>
    /// <remarks>A lost object must not keep the others from being restored.</remarks>
    public async Task SendAsync(CoreUploads cores, CancellationToken cancel)
    {
        if (IsDefault) await GiveKeysAsync(session, options.ColdKeysWith(backup), cancel);
        if (options.WithoutCold) return;
        foreach (var channel in newer.Objects.GroupBy(entry => entry.Channel).OrderBy(channel => channel.Key, StringComparer.Ordinal))
        {
            foreach (var page in channel.Chunk(ColdApi.PageSize)) await SendAsync(cores, page, new(From: "store"), cancel);
        }

        foreach (var part in Listed.Reverse())
        {
            // Where the backup has a copy, a lost object must leave a gap for it.
            foreach (var alike in EntriesOf(part).GroupBy(_copies.Has))
                await SendAsync(cores, [.. alike], new(Lost: alike.Key ? "gap" : "damaged"), cancel);
        }

        foreach (var (core, error) in _errors) session.Say(TenantParts.Prefix(Tenant, $"WARNING: {core}: {error}."));
    }

    /// <summary>Reports the events that only cold objects have. Returns false if some that have not expired cannot be searched.</summary>
    public async Task<bool> ConfirmAsync(VotingClient client, CancellationToken cancel)
    {
        var referred = IsDefault ? Coverage.CountReferred(backup.Manifest.Parts) : 0;
        if (referred == 0 && newer.Objects.Count == 0) return true;
        var searchable = await SearchableFrom.ReadAsync(client, session.Domain, cancel);
        var needs = await new ColdPeers(client, session.Domain).ListChannelsAsync(cancel);
        var hasObjects = _errors.Count <= session.Domain.Quorums.Faults;
        var lacking = Listed.Where(part => (ulong)part.First < searchable.Of(part.Only))
            .SelectMany(EntriesOf).Where(entry => IsHidden(entry) && !_copies.Has(entry)).ToList();
        var bound = hasObjects ? "" : "at most ";
        var restored = Math.Max(0, referred - lacking.Sum(entry => entry.Events));
        if (referred > 0) session.Show($"Restored {bound}{Events(restored)} in the cold tier.");
        if (newer.Objects.Count > 0)
        {
            var adopted = newer.Objects.Where(entry => !IsHidden(entry)).ToList();
            var objects = BackupSummary.Count(adopted.Count, "cold object", "cold objects");
            session.Show(TenantParts.Prefix(
                Tenant, $"Adopted {objects} newer than the backup, with {bound}{Events(adopted.Sum(entry => entry.Events))}."));
        }

        var lost = lacking.Concat(newer.Objects.Where(IsHidden))
            .Where(entry => entry.Ordered / 1_000_000 >= needs.GetValueOrDefault(entry.Channel).ToUnixTimeMilliseconds())
            .Sum(entry => entry.Events);
        if (lost > 0)
        {
            session.Say(TenantParts.Prefix(Tenant, Invariant($"{lost:N0} cold events are not searchable. The cores need the store, ")
                + "keys and channels that they had before. Correct that, and run this command again."));
        }

        return hasObjects && lost == 0;

        bool IsHidden(ColdObject entry) => entry.First < searchable.Of(entry.Channel);

        static string Events(long count) => BackupSummary.Count(count, "event", "events");
    }

    private IEnumerable<ColdObject> EntriesOf(Part part) =>
        Encoding.UTF8.GetString(backup.Read(part).Span).Split('\n').Select(line => ColdObject.Parse(line)!)
            .Select(entry => _replacements[LaterErasures.PlaceOf(entry)].FirstOrDefault(entry));

    private Task SendAsync(CoreUploads cores, ColdObject[] entries, ColdRestoreRequest request, CancellationToken cancel)
    {
        var path = ColdApi.Restore.PathFor(request);
        var body = Encoding.UTF8.GetBytes(string.Join('\n', entries.Select(entry => entry.ToLine())));
        return cores.EachAsync(
            async (core, end) =>
            {
                var response = await cores.PostAsync(Tenant, core, path, body, end);
                if (response is { Bytes: null, IsTransient: false } && request.Lost != "gap") _errors.TryAdd(core, response.Error);
                return response.IsTransient ? response : null;
            },
            cancel);
    }
}
