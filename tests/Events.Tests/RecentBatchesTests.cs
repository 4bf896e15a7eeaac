using System.Text;

namespace Massif.Events.Tests;

public sealed class RecentBatchesTests
{
    [Fact]
    public void A_second_reader_gets_the_same_events_however_far_it_lags()
    {
        var (recent, random, waiting) = (new RecentBatches(), new Random(1), new List<(PackedBatch Packed, byte[] Plain)>());
        var (packer, draft, hits, misses) = (new BatchPacker(), new EventDraft(), 0, 0);
        for (var round = 0; round < 150; round++)
        {
            var builder = new BatchBuilder();
            for (var i = random.Next(1, 2000); i > 0; i--)
            {
                draft.Reset(Encoding.UTF8.GetBytes($"batch {round} line {i}".PadRight(200)));
                builder.TryAdd(draft);
            }

            var plain = builder.Build();
            waiting.Add((new(packer.Pack(plain, allowsColumns: true).ToArray(), plain.Length), plain));
            Assert.True(recent.Unpack(waiting[^1].Packed).Span.SequenceEqual(plain));
            while (waiting.Count > random.Next(40))
            {
                var one = waiting[random.Next(waiting.Count)];
                waiting.Remove(one);
                var bytes = recent.Take(one.Packed);
                (bytes.Length == one.Plain.Length ? ref hits : ref misses)++;
                Assert.True(new PackedBatch(bytes, one.Plain.Length).Unpack().Bytes.Span.SequenceEqual(one.Plain));
            }
        }

        Assert.True(hits > 50 && misses > 0, $"{hits} hits, {misses} misses");
    }
}
