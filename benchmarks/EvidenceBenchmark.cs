using System.Diagnostics;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Vault;

namespace Massif.Benchmarks;

/// <summary>The time to seal a record, and the space that it takes on all cores.</summary>
internal static class EvidenceBenchmark
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "evidence";

    private const int Events = 1_000, MaxRounds = 100;

    /// <summary>Measures from signing the request until n - f cores hold a piece. The first record includes key generation.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        run.Request.Progress($"{Name}: records of {Events:N0} events on four cores");
        using var domain = BenchDomain.CreateDefault(run.Request);
        await domain.StartAllAsync(cancel);
        using var connections = new Connections([domain.Syslog]);
        using var client = new OperatorClient(domain);
        var pem = await File.ReadAllTextAsync(domain.OperatorFile("key.pem"), cancel);
        using var key = OperatorKeys.TryReadSignatureKey(pem, out var read) ? read : throw new BenchException("the operator has no key");
        var (store, signer, times, bytes) = (new EvidenceClient(client.Voting), domain.Domain.Operators[0].Id, new List<double>(), 0L);
        for (var round = 0; round <= Math.Min(run.Slices, MaxRounds); round++)
        {
            var address = AlarmProbes.AddressOf(round);
            await connections.Sockets[0].SendAsync(SyslogLines.FailedLogins(address, Events), cancel);
            var alarm = await UntilAsync("an alarm", async () => (await client.Voting.GetAlarmsAsync(cancel)).Alarms
                .FirstOrDefault(one => one.Count == Events && one.Key.Any(field => field.Value == address))?.Id, cancel);
            var search = new SearchRequest { Where = $"source.ip == {address}", Limit = Events };
            var found = await UntilAsync("the archive", async () =>
                (await client.Voting.SearchAsync(search, cancel)).Json?.GetProperty("events").EnumerateArray().ToList()
                    is { Count: Events } all ? all : null, cancel);
            var events = found.ConvertAll(one => one.GetProperty("event.id").GetString()!);
            var (request, watch) = (new KeepRequest(alarm, [alarm], Events: events), Stopwatch.StartNew());
            var errors = await DecisionMaker.MakeAsync(
                client.Voting, domain.Domain, DecisionKind.Evidence, signer, key, new EvidenceDecision(request).ToString(), cancel);
            if (errors is [var error, ..]) throw new BenchException(error);
            var record = await store.WaitAsync(request.Subject(), RecordState.Safe, cancel);
            times.Add(watch.Elapsed.TotalMilliseconds);
            var manifest = record.Header!.ReadManifest()!;
            if (manifest.Events < Events) throw new BenchException($"a record has {manifest.Events} of {Events} events");
            bytes += manifest.Files.Sum(file => file.Bytes);
        }

        await UntilAsync("all pieces", async () => await store.GetStatusAsync(cancel) is { Lacking: [] } status ? status : null, cancel);
        var stored = domain.Replicas.Select(core => new DirectoryInfo(Path.Combine(domain.DataDirectoryOf(core), Piece.DirectoryName)))
            .SelectMany(directory => directory.EnumerateFiles()).Sum(file => file.Length);
        return
        [
            BenchRow.OfTime($"{Name}: seal 1,000 events, first record", times[0]),
            BenchRow.OfTime($"{Name}: seal 1,000 events, later records", Measurement.Median(times.Skip(1))),
            BenchRow.OfRate($"{Name}: a record on four cores", stored / times.Count, "bytes", bytes / times.Count, "its plaintext"),
        ];
    }

    private static async Task<T> UntilAsync<T>(string what, Func<Task<T?>> read, CancellationToken cancel)
        where T : class
    {
        for (var watch = Stopwatch.StartNew(); watch.Elapsed < TimeSpan.FromMinutes(2); await Task.Delay(200, cancel))
            if (await read() is { } result) return result;
        throw new BenchException($"timed out waiting for {what}");
    }
}
