using System.Security.Cryptography;
using System.Text;
using Massif.Events;

namespace Massif.Cep.Tests;

/// <summary>Cores of different versions must evict the same events, or their states and alarms diverge.</summary>
public sealed class EvictionCompatibilityTests
{
    private static readonly RuleStep Failure = new() { Where = "event.outcome == failure" };
    private static readonly RuleStep Success = new() { Where = "event.outcome == success" };
    private static readonly RuleDefinition Any = TestBatches.Rule(1, 10, 5) with { Where = "event.action == login", Key = ["user.name"] };

    private static readonly RuleDefinition[] Rules =
    [
        Any,
        Any with { Threshold = 3 },
        Any with { Distinct = "source.ip" },
        Any with { Distinct = "source.ip", Threshold = 3 },
        Any with { FirstSeen = "source.ip", LearnSeconds = 20 },
        Any with { Sum = "massif.count", Threshold = 5 },
        Any with { Average = "massif.count", Threshold = 2 },
        Any with { Steps = [Failure, Success], InOrder = true },
        Any with { Unless = Success },
    ];

    /// <summary>The expected digests are part of the replicated behavior. Changing them requires a new feature level.</summary>
    [Theory]
    [InlineData(40, 10_000, 10_000_000, "57EBA370A7AF6913")]
    [InlineData(10_000, 60, 10_000_000, "416030E5B4469888")]
    [InlineData(10_000, 10_000, 60_000, "DBFFB4B1D5A2BA65")]
    public void Full_tables_produce_the_recorded_states_and_alarms(int keys, int events, int bytes, string expected)
    {
        var limits = TestBatches.Level4 with { Keys = keys, Occurrences = events, BytesInAll = bytes, OccurrencesPerKey = 8 };
        var engine = new CorrelationEngine(RuleSet.Of([.. Rules.Select((rule, i) => rule with { Id = $"rule-{i}" })]), limits);
        using var trace = new Trace();
        var random = new Random(1);
        for (var seq = 1; seq <= 400; seq++)
        {
            var now = 1_000 + (seq / 3);
            var batch = TestBatches.Of([.. Enumerable.Range(0, random.Next(1, 20)).Select(_ => RandomEvent(random, now))]);
            engine.LatestTime = now * 1_000_000_000L;
            engine.OnBatch(new($"edge-{random.Next(5) / 2}", 0, 1), (ulong)seq, batch, trace);
            engine.OnTime(trace);
            if (seq % 10 == 0) trace.Add($"{Convert.ToHexString(engine.StateDigest())} {engine.Counters}");
            if (seq == 200) engine.Restore(TestBatches.SnapshotOf(engine));
        }

        Assert.InRange(engine.ForgottenKeys, 1_000, long.MaxValue);
        Assert.Equal(expected, trace.Digest());
    }

    [Fact]
    public void Selection_finds_the_same_cutoff_as_sorting()
    {
        var random = new Random(2);
        for (var round = 0; round < 2_000; round++)
        {
            (long Time, long Amount)[] entries =
                [.. Enumerable.Range(0, random.Next(1, 60)).Select(_ => (random.NextInt64(-15, 15), random.NextInt64(1, 4)))];
            var limit = random.NextInt64(entries.Sum(entry => entry.Amount));
            var left = limit;
            var expected = entries.OrderDescending().First(entry => (left -= entry.Amount) < 0).Time;
            Assert.Equal(expected, KeyEviction.Cutoff(entries, limit));
        }
    }

    private static TestEvent RandomEvent(Random random, long now)
    {
        var key = random.Next(random.Next(300) + 1); // A few keys are busy, and most have one event.
        var isReplayed = random.Next(8) == 0;
        return new(now - (isReplayed ? 100 : 0) - (random.Next(5) == 0 ? random.Next(15) : 0), $"192.0.2.{random.Next(6)}")
        {
            Count = random.Next(9) == 0 ? 3U : 1,
            ReplayedAt = isReplayed ? now : null,
            Outcome = random.Next(4) == 0 ? EventOutcome.Success : EventOutcome.Failure,
            User = $"{new string('u', key % 37)}{key}",
        };
    }

    private sealed class Trace : ICorrelationOutput, IDisposable
    {
        private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);

        public void OnAlarm(Alarm alarm) => Add($"{alarm.Id} {alarm.Revision} {alarm.Count} {alarm.First} {alarm.Last}");

        public void Add(string text) => _hash.AppendData(Encoding.UTF8.GetBytes(text));

        public string Digest() => Convert.ToHexString(_hash.GetCurrentHash())[..16];

        public void Dispose() => _hash.Dispose();
    }
}
