using System.Collections.Concurrent;
using System.Diagnostics;
using System.Security.Cryptography;
using Massif.Domain;
using Massif.Hosting;
using Massif.Ledger;
using Massif.Mis.Core;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Broadcast;
using Massif.Reb.Wire;
using Massif.Replicated.Ledgers;
using Massif.RuleFiles;
using Massif.Storage;

namespace Massif.Benchmarks;

/// <summary>What each core of an old domain has.</summary>
internal sealed record Age(long JournalBytes, long LedgerEntries);

/// <summary>Ages the stopped cores of a domain that has just entered epoch 2, and whose other nodes have never run.</summary>
/// <remarks>
/// The first core's replica of epoch 1 adds filler to its journal and ledger, and writes its last state again. The other cores get hard
/// links to those files, and all begin epoch 2 anew.
/// </remarks>
internal static class AgedFiles
{
    private const int BatchBytes = 8 * 1024, BatchesPerSync = 1_024;

    /// <summary>Writes the files.</summary>
    public static void Write(BenchDomain domain, Age age, string rules, CancellationToken cancel)
    {
        var directories = domain.Replicas.Select(domain.DataDirectoryOf).ToList();
        foreach (var directory in directories) Delete(directory, "*journal2*", "ledger-*");
        Extend(domain, age, rules, cancel);
        string[] shared = ["*journal*", "ledger", IncrementalCheck.KeyName];
        foreach (var directory in directories.Skip(1))
        {
            Delete(directory, shared);
            Run("cp", ["-al", .. Find(directories[0], shared), directory]);
        }

        Run("sync", ["-f", directories[0]]); // Otherwise the first syncs of the cores would wait for these files.
    }

    private static void Run(string program, string[] arguments)
    {
        using var process = Process.Start(program, arguments);
        process.WaitForExit();
        if (process.ExitCode != 0) throw new BenchException($"{program} failed on {arguments[^1]}");
    }

    private static void Extend(BenchDomain domain, Age age, string rules, CancellationToken cancel)
    {
        using var config = NodeConfig.Load(domain.NodeFile(domain.Replicas[0]), EdgeOptions.Read).Config!;
        var (first, self, directory, clock) = (domain.Domain, config.Index, config.Options.DataDirectory, new SystemClock());
        using var synced = new BlockingCollection<long>();
        using var disk = FileDisk.Open(directory, new(), synced.Add);
        using var keys = new PairwiseKeys(first, self, config.Keys.Agreement);
        var parts = new ReplicaParts(
            first, self, keys, new(first, self, config.Keys.Signature), new(first), new NoLinks(), disk, long.MaxValue / 4, 0, Nonces.Next,
            new());
        var copy = new LedgerCopy(new(Path.Combine(directory, "ledger")));
        var host = new CoreHost(parts, RuleFile.Parse("rules", rules, new())!, clock.Read(), ledger: copy);
        EndTurn();

        var payload = RandomNumberGenerator.GetBytes(BatchBytes);
        var stream = new StreamId(first.Edges[0].Index.Value, StreamClass.Bulk);
        var header = new BatchHeader(new(1, stream, 1, 0), 0, BatchBytes, BatchBytes, Digest.Of(payload), 0, 0, default);
        while (host.Replica.Kernel.Journal.TotalBytes < age.JournalBytes)
        {
            header = header with { Instance = header.Instance with { Seq = header.Instance.Seq + 1 } };
            AddBatch(host.Replica, header, payload);
            if (header.Instance.Seq % BatchesPerSync == 0) EndTurn();
        }

        var ledger = host.State.Find<AgreedLedger>()!;
        string[] fields = [first.Channels[0].Name, "0"];
        while (ledger.Size < age.LedgerEntries)
        {
            cancel.ThrowIfCancellationRequested();
            ledger.Add(LeafKind.Event, fields, "{}"u8);
        }

        copy.Finish(Path.Combine(directory, IncrementalCheck.KeyName));
        host.Replica.Order.Epoch.WriteEnd(host.Replica.Order.Core.Applied!);
        EndTurn();

        void EndTurn()
        {
            host.EndTurn(clock.Read());
            disk.Sync(long.MaxValue);
            while (synced.Take(cancel) is var ticket and not long.MaxValue) host.Step(HostInput.OfSynced(ticket), clock.Read());
        }
    }

    private static void AddBatch(Replica replica, in BatchHeader header, byte[] payload)
    {
        var (bytes, payloads) = (new byte[BatchHeader.Length], replica.Broadcast.Payloads);
        header.Write(bytes);
        var (instance, digest) = (header.Instance, Digest.Of(bytes));
        payloads.Store(instance, digest, new(bytes, payload));
        payloads.KeepOnly(instance, digest);
        replica.Kernel.Journal.Append((byte)BroadcastRecord.Delivered, BroadcastRecords.Delivered(instance, digest, BatchBytes, digest));
        payloads.Drop(instance);
        payloads.OnDelivered(instance.Incarnation, instance.Seq);
    }

    private static List<string> Find(string directory, string[] patterns) =>
        [.. patterns.SelectMany(pattern => Directory.GetFileSystemEntries(directory, pattern))];

    private static void Delete(string directory, params string[] patterns)
    {
        foreach (var path in Find(directory, patterns))
        {
            if (Directory.Exists(path)) Directory.Delete(path, recursive: true);
            else File.Delete(path);
        }
    }

    private sealed class NoLinks : ILinks
    {
        public bool TrySend(NodeIndex to, ReadOnlyMemory<byte> frame) => false;

        public bool IsUp(NodeIndex to) => false;

        public void Close(NodeIndex to, string reason)
        {
        }
    }
}
