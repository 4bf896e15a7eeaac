using System.Text;
using Massif.Archive;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;
using NSec.Cryptography;

namespace Massif.Mis.Core.Audit.Reports;

/// <summary>What a core keeps of a channel with its own files, or with the empty name of all others.</summary>
internal sealed record ChannelStorage(
    string Name, int Days, ulong First, bool IsEvicted, DateTimeOffset? Local = null, DateTimeOffset? Cold = null)
{
    public DateTimeOffset? FindOldest() => new[] { Local, Cold }.Min();
}

/// <summary>What one core's archive has. It differs between cores, so each signs its own, and all compute the report from all.</summary>
/// <param name="Core">The core.</param>
/// <param name="Tenant">The tenant.</param>
/// <param name="Time">When, by the core's clock.</param>
/// <param name="Channels">Its channels; none if it keeps no archive.</param>
internal sealed record CoreStorage(string Core, string Tenant, DateTimeOffset Time, IReadOnlyList<ChannelStorage> Channels)
{
    /// <summary>How far the clocks of a requester and the cores may differ, and how old a statement or checkpoint may be.</summary>
    public static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(5);

    private const int MaxChannels = 256; // More than a domain has, because removed ones may still have events.

    public string Expired { get; init; } = $"{ExpiredRanges.None}";

    public DateTimeOffset? LastEviction { get; init; }

    public IReadOnlyList<HistoryLoss> Losses { get; init; } = [];

    public bool HasMoreLosses { get; init; }

    public static List<ChannelStorage> ChannelsOf(EventArchive archive) =>
    [
        .. from size in ChannelSize.Of(archive).UnionBy(
               archive.Range.Channels.Keys.Select(name => new ChannelSize(name, archive.Options.Days, 0, 0)), size => size.Channel)
           let age = ChannelAge.Of(archive, size.Channel)
           let first = archive.Range.Channels.GetValueOrDefault(size.Channel, archive.Range.First)
           select new ChannelStorage(size.Channel, size.Days, first, archive.Evicted.ContainsKey(size.Channel), age.Local, age.Cold),
    ];

    /// <summary>Returns the valid and recent statements about a tenant, at most one for each core.</summary>
    public static List<CoreStorage> Verify(IEnumerable<SignedStorage?> all, DomainDescription domain, string tenant, DateTimeOffset now) =>
    [
        .. all.OfType<SignedStorage>().Take(domain.Replicas.Count).Select(signed => Read(signed, domain)).OfType<CoreStorage>()
            .Where(one => one.Tenant == tenant && (one.Time - now).Duration() <= MaxAge)
            .DistinctBy(one => one.Core).OrderBy(one => one.Core, StringComparer.Ordinal),
    ];

    /// <summary>Returns the files that have a channel's events; null without an archive.</summary>
    public ChannelStorage? Of(string channel) =>
        Channels.FirstOrDefault(one => one.Name == channel) ?? Channels.FirstOrDefault(one => one.Name.Length == 0);

    public SignedStorage Sign(DomainDescription domain, Key key)
    {
        var statement = Convert.ToBase64String(Encoding.UTF8.GetBytes(ApiJson.Write(this)));
        return new(Core, statement, $"{DomainPolicy.CosignerKey(domain, Core, key.PublicKey).Sign(key, NoteOf(domain, statement), Time)}");
    }

    // The second line is not a number, so it can never pass for a checkpoint.
    private static string NoteOf(DomainDescription domain, string statement) => $"massif-storage/v1\ndomain {domain.Name}\n{statement}\n";

    private static CoreStorage? Read(SignedStorage signed, DomainDescription domain)
    {
        if (domain.Replicas.FirstOrDefault(one => one.Id == signed.Core) is not { } core) return null;
        var key = DomainPolicy.CosignerKey(domain, core.Id, core.EndToEndKeys.Signature);
        if (NoteSignature.Parse(signed.Signature) is not { } line || !key.Verifies(line, NoteOf(domain, signed.Statement))) return null;
        var read = ApiJson.TryRead<CoreStorage>(Base64Text.ToBytes(signed.Statement));
        return read?.Core == core.Id && read.IsWellFormed() ? read : null;
    }

    // A faulty core can sign anything, and its statement goes into the report of every core.
    private bool IsWellFormed() =>
        Channels.Count <= MaxChannels
        && Losses.All(loss => loss.FindError() is null)
        && ExpiredRanges.Parse(Expired) is not null;
}
