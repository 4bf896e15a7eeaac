using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;

namespace Massif.Client;

/// <summary>Gets the audit report that f + 1 cores have computed identically and signed.</summary>
/// <param name="client">The connections to the cores.</param>
/// <param name="domain">The description with their keys.</param>
public sealed class AuditReportClient(VotingClient client, DomainDescription domain)
{
    private const int Attempts = 4; // Cores differ if events expire or incidents merge while they compute.

    /// <summary>Returns the report of a period.</summary>
    /// <exception cref="LedgerGapException">The cores did not agree on one.</exception>
    public async Task<AuditFile> CreateAsync(DateTimeOffset since, DateTimeOffset until, CancellationToken cancel)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await CreateOnceAsync(since, until, cancel);
            }
            catch (LedgerGapException) when (attempt < Attempts)
            {
                await Task.Delay(TimeSpan.FromSeconds(attempt), cancel);
            }
        }
    }

    private static LedgerGapException Failure(string what, IEnumerable<string?> errors) =>
        new($"{what} ({string.Join("; ", errors.OfType<string>().Distinct())}); see: massif status");

    private async Task<AuditFile> CreateOnceAsync(DateTimeOffset since, DateTimeOffset until, CancellationToken cancel)
    {
        var body = await ReadStatementsAsync(cancel);
        var head = (await new LedgerClient(client, domain).GetCheckpointAsync(cancel)).Head;
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds();
        var path = AuditReportApi.Report.PathFor(new(since.ToUnixTimeMilliseconds(), until.ToUnixTimeMilliseconds(), now, head.Size));
        var began = TimeProvider.System.GetTimestamp();
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var answers = new List<(AuditFile? File, string? Error)>();
        await foreach (var next in Task.WhenEach(client.Connections.Select(AskAsync)))
        {
            answers.Add(await next);
            // A faulty core could send heartbeats forever.
            if (Agreed() is not null) end.CancelAfter(client.Options.Timeout);
            else if (answers.Count == client.Options.AllCorrect)
                end.CancelAfter(client.Options.LongestTimeout + TimeProvider.System.GetElapsedTime(began));
        }

        var errors = answers.Select(one => one.Error ?? "a core's report is unconfirmed");
        return Agreed() ?? throw Failure("fewer than f + 1 cores signed the same report", errors);

        AuditFile? Agreed() => client.Options.Votes.Group(answers.Select(one => one.File).OfType<AuditFile>(), file => file.Note)
            .Select(alike => alike.First() with { Signatures = [.. alike.SelectMany(file => file.Signatures)] }).FirstOrDefault();

        async Task<(AuditFile?, string?)> AskAsync(ReplicaConnection core)
        {
            try
            {
                var answer = await core.AskWhileAliveAsync(path, body, end.Token);
                using var document = answer.Document;
                if (ApiJson.TryRead<AuditReportResponse>(document?.RootElement) is not { } response)
                    return (null, answer.Error ?? "invalid response");
                var signatures = response.Signatures.Select(NoteSignature.Parse).OfType<NoteSignature>();
                var file = new AuditFile(head.Origin, response.Page, response.Data, [.. signatures]);
                return IsSignedBy(core.Address.Id, file) ? (file, null) : (null, $"the signature of {core.Address.Id} is invalid");
            }
            catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
            {
                return (null, "no response");
            }
        }
    }

    private async Task<byte[]> ReadStatementsAsync(CancellationToken cancel)
    {
        var responses = await Task.WhenAll(client.Connections.Select(core => core.GetBytesAsync(AuditReportApi.Storage.Path, cancel)));
        var statements = responses.Select(one => SignedStorage.Rewrite(one.Bytes)).OfType<string>().ToList();
        if (statements.Count <= 2 * client.Options.Votes.Faults)
            throw Failure("fewer than 2f + 1 cores described their archives", responses.Select(one => one.Error));
        return Encoding.UTF8.GetBytes($"[{string.Join(',', statements)}]");
    }

    private bool IsSignedBy(string core, AuditFile file) =>
        domain.Find(core)?.EndToEndKeys.Signature is { } key && file.Signatures is [var log, var cosignature]
        && new NoteKey(file.Origin, NoteKeyType.Log, key).Verifies(log, file.Note)
        && DomainPolicy.CosignerKey(domain, core, key).Verifies(cosignature, file.Note);
}
