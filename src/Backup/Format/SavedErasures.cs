using System.Security.Cryptography;
using System.Text;
using Massif.Admin;
using Massif.Client;
using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Cold;
using Massif.Storage;

namespace Massif.Backup;

/// <summary>The erasures that a domain directory has recorded, so that the restore of an earlier backup repeats them.</summary>
/// <param name="home">The domain directory.</param>
internal sealed class SavedErasures(string home)
{
    private const string Extension = ".txt";

    private readonly string _directory = Path.Combine(home, "erasures");

    /// <summary>Records the redactions of a running domain that the directory lacks. A failure is only a warning.</summary>
    public static Task TryUpdateAsync(DomainSession session, CancellationToken cancel) => TryAsync(session, async () =>
    {
        if (session.FindOperator() is not { Tenant: null }) return; // A tenant's key can neither read the ledger nor restore.
        var ledger = new LedgerClient(session.Cores.In(DomainTenant.DefaultName), session.Domain);
        var reader = await ledger.OpenAsync(await ledger.GetCheckpointAsync(cancel), cancel);
        await new SavedErasures(session.Home).AddAsync(reader, await Redactions.ReadAllAsync(reader, cancel), cancel);
    });

    /// <summary>Does the same for the redactions of a verified ledger.</summary>
    public static Task TryAddAsync(DomainSession session, LedgerReader reader, Redactions all, CancellationToken cancel) =>
        TryAsync(session, () => new SavedErasures(session.Home).AddAsync(reader, all, cancel));

    /// <summary>Records a verified note.</summary>
    /// <exception cref="IOException">The directory cannot be written.</exception>
    public void Add(ErasureNote note)
    {
        OwnerOnly.CreateDirectory(_directory);
        AtomicFile.Write(PathOf(note.Origin, note.Leaf), note.ToText(), isPrivate: true);
    }

    /// <summary>Returns the notes from an agreed time on.</summary>
    /// <exception cref="IOException">One cannot be read, or is damaged.</exception>
    public List<ErasureNote> Read(DateTimeOffset since) => !Directory.Exists(_directory) ? [] :
    [
        .. from path in Directory.GetFiles(_directory, $"*{Extension}").Order(StringComparer.Ordinal)
           let note = ErasureNote.Parse(File.ReadAllText(path))
               ?? throw new BackupException($"{path} is damaged. Without it, erased events may return; to accept that, delete it")
           where note.Time.ToUnixTimeSeconds() >= since.ToUnixTimeSeconds()
           select note,
    ];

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

    private string PathOf(string origin, long leaf)
    {
        var tag = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(origin)), 0, 8);
        return Path.Combine(_directory, FormattableString.Invariant($"{tag}-{leaf}{Extension}"));
    }
}
