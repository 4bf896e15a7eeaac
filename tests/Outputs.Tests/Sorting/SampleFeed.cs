using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Outputs.Gateway;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Outputs.Tests.Sorting;

/// <summary>The items of a sorted output. Times are milliseconds after an origin, and an event's line is its time.</summary>
internal sealed class SampleFeed(long origin = Samples.Received)
{
    private const long Millisecond = 1_000_000;

    public List<WriterItem> Items { get; } = [];

    private ulong Next => Items.Count == 0 ? 1 : Items[^1].Position + 1;

    public SampleFeed Batch(long agreed, ushort edge, params IEnumerable<long> times)
    {
        var (draft, builder) = (new EventDraft(), PerThread.Of<BatchBuilder>());
        builder.Reset();
        foreach (var time in times)
        {
            var context = new ReceiveContext { Trusted = new(TimeAt(time), 100, TimeQuality.Sync, ClockStep: false) };
            EventTranslator.Standard.Translate(System.Text.Encoding.UTF8.GetBytes($"{time}"), context, draft);
            Assert.True(builder.TryAdd(draft));
        }

        var batch = builder.Build();
        var source = new StreamIncarnation(new(edge, StreamClass.Bulk), 7);
        return Add(new(Next, new(OutputItemKind.Batch, TimeAt(agreed), source, Next, batch.Length, Digest.Of(batch)), batch));
    }

    public SampleFeed Frontier(long agreed) =>
        Add(new(Next, new(OutputItemKind.Frontier, TimeAt(agreed), default, 0, 0, default), default));

    public SampleFeed Nothing() => Add(new(Next, null, default));

    public SampleFeed Gap() => Add(new(Next + 2, null, default, GapFrom: Next));

    private long TimeAt(long milliseconds) => origin + (milliseconds * Millisecond);

    private SampleFeed Add(WriterItem item)
    {
        Items.Add(item);
        return this;
    }
}
