using System.Security.Cryptography;
using System.Text;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Cold;
using Massif.Storage;

namespace Massif.Backup;

/// <summary>The erasures that a domain directory has recorded, so that the restore of an earlier backup repeats them.</summary>
/// <param name="home">The domain directory.</param>
internal sealed class SavedErasures(string home)
{
    private const string Extension = ".txt", QuotesExtension = ".json";

    private readonly string _directory = Path.Combine(home, "erasures");

    /// <summary>Records the redactions of a running domain that the directory lacks. A failure is only a warning.</summary>
    public static Task TryUpdateAsync(DomainSession session, CancellationToken cancel) => TryAsync(session, async () =>
    {
        if (session.FindOperator() is not { Tenant: null }) return; // A tenant's key can neither read the ledger nor restore.
        var reader = await OpenLedgerAsync(session, cancel);
        await UpdateAsync(session, reader, await Redactions.ReadAllAsync(reader, cancel), cancel);
    });

    /// <summary>Does the same for the redactions of a verified ledger.</summary>
    public static Task TryAddAsync(DomainSession session, LedgerReader reader, Redactions all, CancellationToken cancel) =>
        TryAsync(session, () => UpdateAsync(session, reader, all, cancel));

    /// <summary>Records the lines of events that are about to be erased. A failure is only a warning.</summary>
    public static Task TryAddLinesAsync(DomainSession session, IEnumerable<EventToErase> events) => TryAsync(session, () =>
    {
        if (!session.IsDryRun && session.FindOperator() is { Tenant: null }) new SavedLines(session).Add(events);
        return Task.CompletedTask;
    });

    /// <summary>Records an erasure of ledger entries that the cores have applied. A failure is only a warning.</summary>
    public static Task TryAddEntriesAsync(DomainSession session, Erasure erasure, CancellationToken cancel) => TryAsync(
        session, async () => await new SavedEntries(session.Home).AddAsync(await OpenLedgerAsync(session, cancel), erasure, cancel));

    /// <summary>Reads one of the records in JSON.</summary>
    /// <exception cref="IOException">It cannot be read, or is damaged.</exception>
    public static T ReadJson<T>(string path)
        where T : class => ApiJson.TryRead<T>(File.ReadAllBytes(path)) ?? throw Damaged(path);

    /// <summary>Records a verified note.</summary>
    /// <exception cref="IOException">The directory cannot be written.</exception>
    public void Add(ErasureNote note)
    {
        OwnerOnly.CreateDirectory(_directory);
        AtomicFile.Write(PathOf(note.Origin, note.Leaf), note.ToText(), isPrivate: true);
    }

    /// <summary>Returns the notes from an agreed time on, oldest first.</summary>
    /// <exception cref="IOException">One cannot be read, or is damaged.</exception>
    public List<ErasureNote> Read(DateTimeOffset since) => !Directory.Exists(_directory) ? [] :
    [
        .. from path in Directory.GetFiles(_directory, $"*{Extension}").Order(StringComparer.Ordinal)
           let note = ErasureNote.Parse(File.ReadAllText(path)) ?? throw Damaged(path)
           where note.Time.ToUnixTimeSeconds() >= since.ToUnixTimeSeconds()
           orderby note.Time, note.Leaf
           select note,
    ];

    /// <summary>Does the same for what the erasures have named besides events.</summary>
    /// <exception cref="IOException">One cannot be read, or is damaged.</exception>
    public List<QuoteNote> ReadQuotes(DateTimeOffset since) => !Directory.Exists(_directory) ? [] :
    [
        .. Directory.GetFiles(_directory, $"*{QuotesExtension}").Order(StringComparer.Ordinal).Select(ReadJson<QuoteNote>)
            .Where(note => note.Time.ToUnixTimeSeconds() >= since.ToUnixTimeSeconds()),
    ];

    /// <summary>Returns whether those are known for a note. The cold store does not have them.</summary>
    public bool HasQuotesOf(ErasureNote note) => File.Exists(PathOf(note.Origin, note.Leaf, QuotesExtension));

    private static async Task<LedgerReader> OpenLedgerAsync(DomainSession session, CancellationToken cancel)
    {
        var ledger = new LedgerClient(session.Cores.In(DomainTenant.DefaultName), session.Domain);
        return await ledger.OpenAsync(await ledger.GetCheckpointAsync(cancel), cancel);
    }

    private static BackupException Damaged(string path) =>
        new($"{path} is damaged. Without it, erased events may return; to accept that, delete it");

    private static async Task UpdateAsync(DomainSession session, LedgerReader reader, Redactions all, CancellationToken cancel)
    {
        var saved = new SavedErasures(session.Home);
        await saved.AddAsync(reader, all, cancel);
        new SavedLines(session).Prune();
        if (session.Domain.Has(Feature.ErasedNames)) await saved.AddQuotesAsync(reader, all, cancel);
    }

    private static async Task TryAsync(DomainSession session, Func<Task> record)
    {
        try
        {
            await record();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            session.Say($"WARNING: {session.Home} has not recorded all erasures, so a restore may undo some: {failure.Message}");
        }
    }

    private async Task AddAsync(LedgerReader reader, Redactions redactions, CancellationToken cancel)
    {
        foreach (var leaf in redactions.All.GroupBy(one => one.Leaf))
            if (!File.Exists(PathOf(reader.Tree.Head.Origin, leaf.Key))) Add(await ErasureNote.ReadAsync(reader, leaf, cancel));
    }

    private async Task AddQuotesAsync(LedgerReader reader, Redactions redactions, CancellationToken cancel)
    {
        foreach (var (leaf, _, _) in redactions.Leaves.OrderByDescending(one => one.Index))
        {
            if (PathOf(reader.Tree.Head.Origin, leaf, QuotesExtension) is var path && File.Exists(path)) continue;
            OwnerOnly.CreateDirectory(_directory);
            AtomicFile.Write(path, ApiJson.Write(await QuoteNote.ReadAsync(reader, leaf, cancel)), isPrivate: true);
        }
    }

    private string PathOf(string origin, long leaf, string extension = Extension)
    {
        var tag = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(origin)), 0, 8);
        return Path.Combine(_directory, FormattableString.Invariant($"{tag}-{leaf}{extension}"));
    }
}
