using System.Collections.Concurrent;
using System.Net;
using System.Text;
using Massif.Admin;
using Massif.Archive;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Cold;

namespace Massif.Backup;

/// <summary>Finds the erasures after a backup in the cold store, through the empty cores or directly.</summary>
/// <param name="session">The domain.</param>
/// <param name="backup">The backup.</param>
/// <param name="options">May name the store and its keys.</param>
/// <param name="timeline">The cores whose signatures count.</param>
internal sealed class StoredErasures(DomainSession session, OpenBackup backup, RestoreOptions options, ColdTimeline timeline)
{
    private const long MaxLength = 256 * 1024 * 1024; // From one source. A faulty core could send files without end.
    private const int MaxPages = 4_096;

    // How long the last f cores may take after the others have finished.
    private static readonly TimeSpan LongestAlone = TimeSpan.FromSeconds(10);

    private long Since => backup.Manifest.Attestation.Time.ToUnixTimeSeconds();

    /// <summary>Returns the notes that f + 1 cores have signed; null if the cores have no cold store.</summary>
    /// <exception cref="IOException">The store cannot be read.</exception>
    public async Task<List<ErasureNote>?> RunAsync(CancellationToken cancel)
    {
        var files = options.Store is { } given ? await ReadDirectlyAsync(given, cancel) : await ReadThroughCoresAsync(cancel);
        return files is null ? null : timeline.FindVouched(files.Distinct());
    }

    private static async Task<List<string>> ReadAllAsync(Func<string?, Task<ColdErasuresResponse>> readPage)
    {
        var files = new List<string>();
        var length = 0L;
        var after = default(string);
        for (var pages = 0; pages < MaxPages && length <= MaxLength; pages++)
        {
            var page = await readPage(after);
            files.AddRange(page.Files.OfType<string>());
            length += page.Files.Sum(file => (long?)file?.Length) ?? 0;
            if ((after = page.Next) is null) return files;
        }

        throw new IOException("it has too many records of erasures");
    }

    private async Task<List<string>> ReadDirectlyAsync(ColdSettings settings, CancellationToken cancel)
    {
        using var store = ColdStores.Existing(ColdStores.Open(settings));
        var keys = options.ColdKeysWith(backup);
        if (keys.Count == 0) throw new IOException("its key is missing");
        var stored = new ErasureFiles(new(store, () => keys) { Domain = session.Domain.Name });
        return await ReadAllAsync(async after =>
        {
            var (files, next) = await stored.ReadAsync(Since, after, cancel);
            return new(files.ConvertAll(Encoding.UTF8.GetString), next);
        });
    }

    // A core cannot forge a note, but it can hide one. Each may also have a store of its own, with only its own signatures.
    private async Task<List<string>?> ReadThroughCoresAsync(CancellationToken cancel)
    {
        using var client = session.Connect();
        using var late = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var (cores, faults) = (session.Domain.Replicas, session.Domain.Quorums.Faults);
        var errors = new ConcurrentDictionary<string, string>();
        var (withoutStore, ended) = (0, 0);
        var lists = (await Task.WhenAll(cores.Select(core => ReadAsync(core.Id)))).OfType<List<string>>().ToList();
        if (lists.Count > faults) return [.. lists.SelectMany(files => files)];
        return withoutStore > faults ? null : throw new IOException(string.Join("; ", errors.Select(one => one.Value).Order()));

        async Task<List<string>?> ReadAsync(string core)
        {
            try
            {
                return await ReadAllAsync(after => ReadPageAsync(core, after));
            }
            catch (Exception failure)
                when (failure is IOException or OperationCanceledException && !cancel.IsCancellationRequested)
            {
                errors[core] = $"{core}: {(failure is IOException ? failure.Message : "it is too slow")}";
                return null;
            }
            finally
            {
                if (Interlocked.Increment(ref ended) == cores.Count - faults) late.CancelAfter(LongestAlone);
            }
        }

        async Task<ColdErasuresResponse> ReadPageAsync(string core, string? after)
        {
            var path = ColdAdoptionApi.Erasures.PathFor(new(Since, after));
            var response = await new BackupClient(client).GetAsync(core, path, late.Token);
            if (response.Status == HttpStatusCode.NotFound) Interlocked.Increment(ref withoutStore);
            return response.As<ColdErasuresResponse>() ?? throw new IOException(response.Error ?? "its response is malformed");
        }
    }
}
