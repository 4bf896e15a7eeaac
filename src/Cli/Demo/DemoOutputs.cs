using System.Diagnostics;
using System.Globalization;
using Massif.Client;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>The two files that the gateway of a demonstration writes, and how the cores learn of them.</summary>
/// <param name="directory">Full path of the directory for the files.</param>
internal sealed class DemoOutputs(string directory)
{
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Again = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(5);

    /// <summary>Gets the path of the file with all events.</summary>
    public string Events => Path.Combine(directory, "events.jsonl");

    /// <summary>Gets the path of the file with all alarms.</summary>
    public string Alarms => Path.Combine(directory, "alarms.jsonl");

    /// <summary>Gets the path of the proof from the ledger.</summary>
    public string Proof => Path.Combine(directory, "demo.tlog-proof");

    /// <summary>Gets the path of the policy that verifies it.</summary>
    public string Policy => Path.Combine(directory, "ledger.policy");

    /// <summary>Gives the files of an earlier demonstration another name, so that this one begins new ones and nothing is lost.</summary>
    /// <returns>Why the directory cannot be used; null if it can.</returns>
    public string? PutAside()
    {
        try
        {
            Directory.CreateDirectory(directory);
            foreach (var file in new[] { Events, Alarms, Proof, Policy }.Where(File.Exists))
            {
                var written = File.GetLastWriteTimeUtc(file).ToString("yyyyMMdd-HHmmss.fffffff", CultureInfo.InvariantCulture);
                File.Move(file, $"{file}.{written}");
            }

            return null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return $"--out: {e.Message}";
        }
    }

    /// <summary>Defines the outputs, as an operator does, and waits until the cores have agreed on them.</summary>
    /// <param name="client">Asks the cores.</param>
    /// <param name="domain">The domain.</param>
    /// <param name="keyFile">The key of the operator.</param>
    /// <param name="cancel">Ends waiting.</param>
    public async Task DefineAsync(VotingClient client, DomainDescription domain, string keyFile, CancellationToken cancel)
    {
        if (!OperatorKeys.TryReadSignatureKey(await File.ReadAllTextAsync(keyFile, cancel), out var key))
            throw new DemoFailedException($"{keyFile} contains no signing key.");
        using var owned = key;
        var id = domain.Operators.First(known => known.Key.Equals(key.PublicKey)).Id;
        var decision = SignedText.Sign(domain, DecisionKind.Outputs, id, key, TimeProvider.System.GetUtcNow(), TextFor(domain));
        for (var began = DateTime.UtcNow; DateTime.UtcNow - began < Longest;)
        {
            var answers = await client.DecideAsync(decision.ToBytes(), cancel);
            if (answers.FirstOrDefault(answer => answer.Refused) is { } refusal)
                throw new DemoFailedException($"{refusal.Replica} rejected the outputs: {refusal.Error}");
            for (var sent = DateTime.UtcNow; DateTime.UtcNow - sent < Again; await Task.Delay(50, cancel))
                if (await client.GetOutputsAsync(cancel) == decision.Text) return;
        }

        throw new DemoFailedException("The cores have not agreed on the outputs within a minute.");
    }

    /// <summary>Waits until the gateway has written everything, and compares its files with what the cores have.</summary>
    /// <param name="delivered">The events that a core delivered.</param>
    /// <param name="look">Reads the state of the domain.</param>
    /// <param name="timeout">Time limit without anything new in the files.</param>
    /// <param name="cancel">Ends waiting.</param>
    public async Task<IReadOnlyList<OutputResult>> AuditAsync(
        SeenEvents delivered, Func<Task<DomainReading>> look, Func<TimeSpan> timeout, CancellationToken cancel)
    {
        var audit = new OutputAudit(Events, Alarms);
        var (written, since) = (-1L, Stopwatch.StartNew());
        while (true)
        {
            var reading = await look();
            audit.ReadOn();
            var results = audit.Compare(delivered, reading.Alarms.Select(alarm => alarm.Id));
            var now = results.Sum(result => result.Written);
            if (now != written) (written, since) = (now, Stopwatch.StartNew());
            // A repetition could still come while something waits. But a user may send events all the time.
            var isSettled = reading.Outputs.All(output => output.WaitingSince is null) || since.Elapsed > SettleTime;
            if ((isSettled && !results.Any(result => result.Broken.Any())) || since.Elapsed > timeout()) return results;
            await Task.Delay(100, cancel);
        }
    }

    // From the beginning, because an edge reports its start before anybody can define an output. One file has everything.
    private string TextFor(DomainDescription domain) => $"""
        outputs:
          - name: events
            gateway: {domain.Gateways[0].Id}
            from: beginning
            to:
              kind: file
              path: {YamlText.Value(Events)}
              rotate_mib: 1048576
          - name: alarms
            gateway: {domain.Gateways[0].Id}
            send: alarms
            from: beginning
            to:
              kind: file
              path: {YamlText.Value(Alarms)}
              rotate_mib: 1048576

        """;
}
