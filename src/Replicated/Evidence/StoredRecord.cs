using System.Collections.Immutable;
using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Framework;

namespace Massif.Replicated.Evidence;

/// <summary>The replicated state of one record.</summary>
/// <param name="Info">What the API shows.</param>
/// <param name="Revisions">The sum of the latest revision numbers of its alarms; 0 if it continues an earlier record.</param>
/// <param name="Draft">What the cores need to build it; null once it is sealed.</param>
/// <param name="Sources">From where the cores get their pieces; null once it is safe, or if too few remain.</param>
internal sealed record StoredRecord(EvidenceRecord Info, long Revisions, RecordDraft? Draft = null, RecordSources? Sources = null)
{
    /// <summary>Returns the <see cref="EvidenceRecord.Tenant"/> of a tenant's records.</summary>
    public static string? TenantOf(DomainTenant tenant) => tenant.IsDefault ? null : tenant.Name;

    /// <summary>Returns whether a core holds a piece, or is a source.</summary>
    public bool IsOn(string core) => Info.Holders.Contains(core) || Sources?.Cores.Contains(core) == true;
}

/// <summary>The cores with a whole copy of a record, or with a piece for an earlier f.</summary>
/// <param name="Needed">f + 1 at that time. Even one whole copy takes as many, because f cores can claim one falsely.</param>
/// <param name="Cores">Their IDs.</param>
internal sealed record RecordSources(int Needed, IReadOnlyList<string> Cores)
{
    /// <summary>Returns the sources that remain; null if they are too few.</summary>
    public RecordSources? Among(Func<string, bool> remains) =>
        Cores.Count(remains) < Needed ? null : this with { Cores = [.. Cores.Where(remains)] };
}

/// <summary>A record that is not sealed yet.</summary>
/// <param name="Salt">The secret from which its salts and its key are derived.</param>
/// <param name="Alarms">The revisions of its alarms, in binary form.</param>
/// <param name="Events">The further events, as <see cref="EventRange"/> texts.</param>
/// <param name="Proposals">The latest proposal of each core.</param>
/// <param name="Due">The agreed time at which settling or the wait for agreement ends.</param>
/// <param name="AlarmsOnly">Why its events are left out; null if they are not.</param>
internal sealed record RecordDraft(
    byte[] Salt, ImmutableList<byte[]> Alarms, IReadOnlyList<string> Events, ImmutableList<CoreProposal> Proposals, long? Due = null,
    string? AlarmsOnly = null)
{
    /// <summary>The value of <see cref="Due"/> with which the next cut starts the wait for agreement again.</summary>
    public const long RestartTimer = 1;

    /// <summary>Returns roughly how many bytes of replicated state it takes, with room for proposals.</summary>
    public long Weight() => 4096 + Alarms.Sum(alarm => (long)alarm.Length) + Events.Sum(range => (long)range.Length);
}

/// <summary>The header of a record as one core has built it.</summary>
internal sealed record CoreProposal(string Core, RecordHeader Header);

/// <summary>A post of a core.</summary>
/// <param name="Built">Records that it has built, and of which it has synced a whole copy.</param>
/// <param name="Held">Records of which it has synced its piece.</param>
/// <param name="Lost">Records whose piece it no longer has.</param>
internal sealed record EvidencePost(IReadOnlyList<RecordHeader> Built, IReadOnlyList<string> Held, IReadOnlyList<string> Lost)
{
    public const string Topic = "evidence";

    public const int MaxBuilt = 32, MaxIds = 256;

    private const int MaxHeaderLength = 2048;

    /// <summary>Reads a post; null if it is malformed or too large.</summary>
    public static EvidencePost? Read(string body, StateJson json)
    {
        try
        {
            var post = json.Read<EvidencePost>(Encoding.UTF8.GetBytes(body));
            return post is { Built.Count: <= MaxBuilt, Held.Count: <= MaxIds, Lost.Count: <= MaxIds } && post.Built.All(IsValid)
                ? post
                : null;
        }
        catch (FormatException)
        {
            return null;
        }

        bool IsValid(RecordHeader header) => Encoding.UTF8.GetCharCount(json.ToBytes(header)) <= MaxHeaderLength
            && header.ReadManifest() is not null && Convert.TryFromBase64String(header.Wrap, new byte[MaxHeaderLength], out _);
    }
}
