using Massif.Contracts;
using Massif.Domain;
using Massif.Outputs.Gateway;
using Massif.Reb.Links;
using Massif.Telemetry;

namespace Massif.Outputs.Tests.Gateway;

public sealed class GatewayOutputTests
{
    /// <summary>
    /// The next writer cuts a file to its own mark. A gateway that ends then must not continue with the mark of the earlier one.
    /// </summary>
    [Fact]
    public void The_late_report_of_an_earlier_writer_does_not_count()
    {
        var output = Make(new());
        output.Begin(life: 1, OutputProgress.Behind(5), run: 1);
        output.Begin(life: 2, OutputProgress.Behind(5), run: 2);

        Assert.False(output.OnReport(new(1, Run: 1, OutputProgress.Behind(9), "")));
        Assert.Equal(5UL, output.Progress.Position);
        Assert.True(output.OnReport(new(1, Run: 2, OutputProgress.Behind(6), "")));
        Assert.Equal(6UL, output.Progress.Position);
    }

    /// <summary>The replicas would delete what comes before, and a power failure could take back where the gateway stands (F5).</summary>
    [Fact]
    public void Where_it_begins_is_acknowledged_only_when_that_is_durable()
    {
        var sent = new Recorder();
        var output = Make(sent);
        output.Begin(life: 1, OutputProgress.Behind(5), run: 1);
        for (var second = 1; second < 60; second++) output.Advance(new(second * 1_000_000_000L));
        Assert.Empty(sent.Frames);
        output.OnStored(OutputProgress.Behind(5));
        output.Advance(new(60_000_000_000));
        Assert.NotEmpty(sent.Frames);
    }

    private static GatewayOutput Make(Recorder recorder)
    {
        const string Text = "outputs:\n  - name: archive\n    gateway: gateway1\n    to:\n      kind: file\n";
        var definition = Assert.Single(OutputList.Parse("outputs", Text, new())!.Outputs).In(DomainTenant.Default);
        var domain = TestNodes.Domain();
        return new(domain, recorder, recorder, definition, new(1, 1), new("archive", domain, new Counters()));
    }

    /// <summary>Links that lead nowhere, and no writers.</summary>
    private sealed class Recorder : ILinks, IOutputWriters
    {
        public List<ReadOnlyMemory<byte>> Frames { get; } = [];

        public bool TrySend(NodeIndex to, ReadOnlyMemory<byte> frame)
        {
            Frames.Add(frame);
            return false;
        }

        public bool IsUp(NodeIndex to) => false;

        public void Close(NodeIndex to, string reason)
        {
        }

        public void Open(uint output, int run, TenantOutput definition, OutputProgress progress)
        {
        }

        public void Write(uint output, in WriterItem item)
        {
        }

        public void Close(uint output)
        {
        }
    }
}
