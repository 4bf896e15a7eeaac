using System.Security.Cryptography;
using System.Text;
using Massif.Contracts;
using static System.FormattableString;

namespace Massif.Client;

/// <summary>Evidence cannot be kept or read. The message is for the user.</summary>
public sealed class EvidenceException(string message) : IOException(message);

/// <summary>Reads the agreed state of resilient storage. The methods throw <see cref="EvidenceException"/>.</summary>
public sealed class EvidenceClient(VotingClient cores)
{
    /// <summary>The error when there is no agreed response.</summary>
    public const string Unavailable = "Fewer than f + 1 cores agree on the evidence store. See: massif status";

    // Longer than the minute after which the cores give up on the events, and keep only the alarms.
    private static readonly TimeSpan SealTimeout = TimeSpan.FromMinutes(2), Pause = TimeSpan.FromMilliseconds(50);

    /// <summary>Returns what a record lacks, one sentence each.</summary>
    /// <param name="manifest">Its manifest.</param>
    /// <param name="shortfall">How many events its alarms count that were not requested for it.</param>
    public static IEnumerable<string> GapsOf(EvidenceManifest manifest, long shortfall = 0)
    {
        var cause = manifest.AlarmsOnly == "quota" ? "they exceed a quota" : "the cores did not agree on them";
        if (manifest.AlarmsOnly is not null) yield return $"The record has no events, because {cause}.";
        else if (manifest.Missing > 0) yield return Invariant($"Events that were not found or did not fit: {manifest.Missing:N0}.");
        if (shortfall > 0)
            yield return Invariant($"Events of its alarms that are not in this record: {shortfall:N0}. Another record may have them.");
    }

    /// <summary>Returns the usage and the quotas.</summary>
    public Task<EvidenceStatus> GetStatusAsync(CancellationToken cancel) => GetAsync(EvidenceApi.Status, Empty.Value, cancel);

    /// <summary>Returns the signing key.</summary>
    public Task<SigningResponse> GetKeyAsync(CancellationToken cancel) => GetAsync(SigningApi.Get, Empty.Value, cancel);

    /// <summary>Returns the records, newest first. See <see cref="EvidenceQuery.Match"/>.</summary>
    public async Task<List<EvidenceRecord>> ListAsync(string? match, CancellationToken cancel)
    {
        var records = new List<EvidenceRecord>();
        for (EvidenceQuery? query = new(Match: match); query is not null;)
        {
            var page = await GetAsync(EvidenceApi.List, query, cancel);
            records.AddRange(page.Records);
            query = page.Next is null ? null : new(page.Next, match);
        }

        return records;
    }

    /// <summary>Keeps alarms, and returns the record that this decision made or extended, once n - f cores hold it.</summary>
    /// <param name="request">What to keep.</param>
    /// <param name="decide">Signs a text on this machine, and waits until the cores have applied it.</param>
    /// <param name="cancel">Ends the waiting.</param>
    public async Task<EvidenceRecord> KeepAsync(KeepRequest request, Func<string, Task> decide, CancellationToken cancel)
    {
        var (text, signedFrom) = (new EvidenceDecision(request).ToString(), TimeProvider.System.GetUtcNow().AddMilliseconds(-1));
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
        await decide(text);
        // Asked for the subject, a faulty core and a lagging one could confirm an earlier record.
        for (var start = TimeProvider.System.GetTimestamp(); TimeProvider.System.GetElapsedTime(start) < SealTimeout;)
        {
            var entry = (await cores.GetHistoryAsync(cancel))
                ?.LastOrDefault(one => one.Proof?.TextSha256 == hash && one.DecidedAt >= signedFrom);
            if (entry?.Details?[0]["id"] is { } id) return await WaitAsync(id, RecordState.Safe, cancel);
            await Task.Delay(4 * Pause, cancel);
        }

        throw new EvidenceException("Not confirmed: the cores accepted the request, but do not name its record. See: massif evidence ls");
    }

    /// <summary>Waits until the newest record with an ID or a subject has reached a state.</summary>
    public async Task<EvidenceRecord> WaitAsync(string match, RecordState state, CancellationToken cancel)
    {
        EvidenceRecord? record = null;
        for (var start = TimeProvider.System.GetTimestamp(); TimeProvider.System.GetElapsedTime(start) < SealTimeout;)
        {
            var page = await cores.QueryAsync(EvidenceApi.List, new(Match: match), cancel);
            record = page?.Records.FirstOrDefault(one => one.Id == match || one.Subject == match) ?? record;
            if (record?.State == RecordState.Unreadable && state == RecordState.Safe)
                throw new EvidenceException($"Not confirmed: record {record.Id} has lost its key or its pieces. See: massif check");
            if (record?.State >= state) return record;
            await Task.Delay(Pause + (TimeProvider.System.GetElapsedTime(start) / 50), cancel);
        }

        throw new EvidenceException(record is null ? Unavailable : $"Not confirmed: record {record.Id} is "
            + (record.Header is null ? "not sealed yet" : "on too few cores") + ". The cores keep trying. See: massif check");
    }

    private async Task<TResponse> GetAsync<TRequest, TResponse>(
        ApiEndpoint<TRequest, TResponse> endpoint, TRequest request, CancellationToken cancel)
        where TRequest : class
        where TResponse : class
    {
        // Correct cores can differ for a moment while records are being sealed, or an epoch begins.
        for (var start = TimeProvider.System.GetTimestamp(); ; await Task.Delay(4 * Pause, cancel))
        {
            if (await cores.QueryAsync(endpoint, request, cancel) is { } response) return response;
            if (TimeProvider.System.GetElapsedTime(start) > 2 * cores.Options.Timeout) throw new EvidenceException(Unavailable);
        }
    }
}
