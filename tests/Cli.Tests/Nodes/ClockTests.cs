using Massif.Domain;
using Massif.Events;
using Massif.Mis.Edge;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;

namespace Massif.Cli.Tests;

/// <summary>The clock of an edge is changed: its events have the time of the clock, and the change is reported once.</summary>
public sealed class ClockTests : IDisposable
{
    private const long Second = 1_000_000_000;
    private const long Hour = 3600 * Second;
    private const long Start = 1_800_000_000 * Second;

    private readonly TemporaryDirectory _directory = new();
    private readonly MemoryDisk _disk = new();
    private readonly NodeConfig _config;
    private readonly PairwiseKeys _keys;
    private long _monotonic;

    public ClockTests()
    {
        Assert.Empty(DomainMaker.Create(_directory["domain"], new() { RulesText = "rules: []\n" }));
        _config = NodeConfig.Load(_directory["domain/nodes/edge1/node.yaml"], EdgeOptions.Read).Config!;
        _keys = new(_config.Domain, _config.Index, _config.Keys.Agreement);
    }

    public void Dispose()
    {
        _keys.Dispose();
        _config.Dispose();
        _directory.Dispose();
    }

    [Fact]
    public void After_two_hours_ahead_events_have_the_right_time_again_and_the_change_is_an_event()
    {
        var host = Open(Start + (2 * Hour));
        Send(host, "before", Start + (2 * Hour) + Second);
        Send(host, "after-1", Start + (2 * Second));
        Send(host, "after-2", Start + (3 * Second));
        host.Flush(At(Start + (3 * Second)));

        var events = Read();
        Assert.Equal((Start + (2 * Hour) + Second, false), Event(events, "before"));
        Assert.Equal((Start + (2 * Second), true), Event(events, "after-1"));
        Assert.Equal((Start + (3 * Second), false), Event(events, "after-2"));
        Assert.Single(events, one => one.Action == "clock_stepped" && one.Flagged);
    }

    [Fact]
    public void A_clock_that_was_corrected_while_the_edge_was_down_is_reported_at_the_first_start_alone()
    {
        var ahead = Open(Start + (2 * Hour));
        Send(ahead, "before", Start + (2 * Hour) + Second);
        ahead.Flush(At(Start + (2 * Hour) + Second));

        for (var run = 1; run <= 2; run++)
        {
            var host = Open(Start + (run * 10 * Second));
            Send(host, $"after-{run}", Start + (run * 10 * Second) + Second);
            host.Flush(At(Start + (run * 10 * Second) + Second));
            var events = Read();
            Assert.Equal((Start + (run * 10 * Second) + Second, false), Event(events, $"after-{run}"));
            Assert.Single(events, one => one.Action == "clock_stepped");
        }
    }

    private static (long Time, bool Flagged) Event(List<(string Line, long Time, bool Flagged, string Action)> events, string text)
    {
        var found = events.Single(one => one.Line.EndsWith(text, StringComparison.Ordinal));
        return (found.Time, found.Flagged);
    }

    private EdgeHost Open(long wall) => new(
        EdgeOptions.Of(_config.Options),
        new(_config.Domain, _config.Index, 0, _keys, new NoLinks(), _disk, long.MaxValue, 0, Guid.Empty, () => 1, new()),
        At(wall));

    private void Send(EdgeHost host, string text, long wall)
    {
        _monotonic += Second;
        host.Step(new(EdgeInputKind.Datagram, InputNumber: 0, Bytes: System.Text.Encoding.UTF8.GetBytes($"<13>{text}")), At(wall));
        host.EndTurn(At(wall));
    }

    private ClockReading At(long wall) => new(new Instant(_monotonic), wall, ClockQuality.Sync, 100);

    private List<(string Line, long Time, bool Flagged, string Action)> Read()
    {
        var events = new List<(string, long, bool, string)>();
        EventLines.ReadSpool(_disk, payload =>
        {
            Assert.True(BatchReader.TryOpen(payload.Span, out var reader, out _));
            foreach (var view in reader)
            {
                var text = System.Text.Encoding.UTF8.GetString(view.Raw);
                events.Add((text, view.TimeObserved, (view.Flags & EventFlags.ClockStep) != 0, EventText.Decode(view.Action)));
            }
        });
        return events;
    }

    private sealed class NoLinks : ILinks
    {
        public bool TrySend(NodeIndex to, ReadOnlyMemory<byte> frame) => false;

        public bool IsUp(NodeIndex to) => false;

        public void Close(NodeIndex to, string reason)
        {
            // There is none.
        }
    }
}
