using System.Security.Cryptography;
using Massif.Reb.Protocol;

namespace Massif.Benchmarks;

/// <summary>The erasure coder of <c>paths: coded</c> on one processor, in message bytes per second of CPU time.</summary>
internal static class CoderBenchmark
{
    /// <summary>About the size of a full, compressed batch of varied lines.</summary>
    private const int MessageBytes = 48 * 1024;

    /// <summary>Measures the codes for one, two and three faulty paths.</summary>
    /// <exception cref="BenchException">A decoded message differs from the original.</exception>
    public static Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        run.Request.Progress($"coder: t + 1 of 2t + 1 shards of {MessageBytes / 1024} KiB messages on one processor");
        return Task.FromResult<IReadOnlyList<BenchRow>>([.. Enumerable.Range(1, 3).SelectMany(faults => Measure(run, faults, cancel))]);
    }

    private static BenchRow[] Measure(BenchRun run, int faults, CancellationToken cancel)
    {
        var coder = new ErasureCoder(faults + 1, (2 * faults) + 1);
        var (message, decoded) = (RandomNumberGenerator.GetBytes(MessageBytes), new byte[MessageBytes]);
        var shards = Enumerable.Range(0, coder.Total).Select(_ => new byte[coder.ShardLength(MessageBytes)]).ToArray();
        var encode = Row("encode", () =>
        {
            for (var i = 0; i < shards.Length; i++) coder.Encode(message, i, shards[i]);
        });

        // The worst case: the t missing shards are all data shards.
        var received = shards.Select((shard, index) => (index, (ReadOnlyMemory<byte>)shard)).Skip(faults).ToList();
        var decode = Row("decode", () => coder.Decode(received, decoded));
        return decoded.AsSpan().SequenceEqual(message) ? [encode, decode] : throw new BenchException("the coder changed a message");

        BenchRow Row(string what, Action call) => BenchRow.OfRate(
            $"coder: {what}, t = {faults}",
            MessageBytes / Measurement.CpuSecondsOf(run, call, cancel) / 1e9,
            "GB/s",
            run.Machine.MemoryCopy / 1e9,
            "memory copy");
    }
}
