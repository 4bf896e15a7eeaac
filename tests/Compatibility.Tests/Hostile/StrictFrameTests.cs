using System.Buffers.Binary;
using System.Text;
using Massif.Compatibility.Tests.Replay;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Protocol;

namespace Massif.Compatibility.Tests.Hostile;

/// <summary>A faulty edge sends a frame that is invalid, but that the current zstd library decodes.</summary>
[Trait(TestLoad.Name, TestLoad.Cpu)]
public sealed class StrictFrameTests
{
    [Theory]
    [InlineData(FeatureLevels.Level2, true, 200)]
    [InlineData(FeatureLevels.Level3, true, 0)]
    [InlineData(FeatureLevels.Level3, false, 200)]
    public void From_level_3_no_application_reads_it(int level, bool isInvalid, int events)
    {
        var (draft, builder) = (new EventDraft(), new BatchBuilder());
        for (var i = 0; i < 200; i++)
        {
            draft.Reset(Encoding.UTF8.GetBytes($"line {i}"));
            Assert.True(builder.TryAdd(draft));
        }

        var batch = builder.Build();
        var payload = new BatchPacker().Pack(batch, allowsColumns: true).ToArray();
        if (isInvalid) SetUnusedBit(payload);
        Assert.Equal(batch, new BatchUnpacker().Unpack(payload, batch.Length));

        var log = ReplayStep.ReadAll(Corpus.PathOf("0.2.0", "replay", "alarms.jsonl.gz")).Take(2).ToList();
        using var cores = new CorePair(log[0].Text!, HostileRun.AtLevel(log[1].Text!, level), []);
        var instance = new InstanceId(1, new(4, StreamClass.Bulk), 7, 1);
        cores.BeginCut(1_000_000_000_000);
        cores.Order(new(instance, 0, payload.Length, batch.Length, Digest.Of(payload), 0, 0, Guid.Empty), payload);
        cores.Restart();
        cores.EndCut();
        Assert.Equal((events, events), (cores.Steady.Host.Correlation.EventsApplied, cores.Steady.Host.Feed.Events));
    }

    /// <summary>Sets a bit in the head of a frame that an encoder must leave 0 (RFC 8878, 3.1.1.1.1.3).</summary>
    private static void SetUnusedBit(byte[] payload)
    {
        Span<byte> magic = stackalloc byte[4];
        BinaryPrimitives.WriteUInt32LittleEndian(magic, 0xFD2FB528);
        payload[payload.AsSpan().IndexOf(magic) + magic.Length] |= 0x10;
    }
}
