using System.Diagnostics;

namespace Massif.Mis.Edge.Tests.Inputs.Shippers;

[Trait(Tier.Name, Tier.System)]
public sealed class RealShipperTests
{
    [ToolFact("rsyslogd")]
    public Task Rsyslog_repeats_a_bulk_request_that_found_the_edge_full() => SendWithRsyslogAsync("on");

    [ToolFact("rsyslogd")]
    public Task Rsyslog_sends_single_documents_by_default() => SendWithRsyslogAsync("off");

    [ToolFact("python3")]
    public async Task The_Fluent_logger_of_Python_can_send()
    {
        await using var edge = new ShipperEdge();
        var script = $$"""
            from fluent import sender
            for exact in (False, True):
                logger = sender.FluentSender("shop", host="{{edge.Forward.Address}}", port={{edge.Forward.Port}}, timeout=60)
                time = sender.EventTime(1795176001.5) if exact else 1795176001
                assert logger.emit_with_time("login", time, {"message": "j\u00f6rg", "cart": {"items": [1, -2.5]} })
                logger.close()
            """;
        var result = await Shell.RunAsync("/usr/bin/python3", ["-c", script]);
        Assert.True(result.Code == 0, result.Error);
        Assert.Equal(["jörg", "jörg"], await edge.Sink.WaitAsync(2));
        Assert.Equal("tag=shop.login cart.items=[1,-2.5]", edge.LabelsOf(0));
        Assert.Equal([1_795_176_001_000_000_000, 1_795_176_001_500_000_000], edge.Sink.Messages.Select(one => one.Known!.Time).Order());
    }

    private static async Task SendWithRsyslogAsync(string bulk)
    {
        await using var edge = new ShipperEdge("secret");
        using var directory = new TemporaryDirectory();
        string[] lines = ["one \"jörg\"", "three", "two"];
        var configuration = directory.Write("conf", $$"""
            global(workDirectory="{{directory.Path}}" localHostname="web-1")
            module(load="imfile")
            module(load="omelasticsearch")
            input(type="imfile" file="{{directory.Write("log", string.Join('\n', lines) + "\n")}}" tag="shop" ruleset="out")
            ruleset(name="out") {
              action(type="omelasticsearch" server="{{edge.Http.Address}}" serverport="{{edge.Http.Port}}" uid="any" pwd="secret"
                     bulkmode="{{bulk}}" action.resumeRetryCount="-1" action.resumeInterval="1")
            }
            """);
        Process? sender = null;
        try
        {
            await edge.RefuseOneAsync(() => sender = Shell.Start("/usr/sbin/rsyslogd", ["-n", "-f", configuration, "-i", "NONE"]));
            await Wait.UntilAsync(() => edge.Sink.Texts.Distinct().Count() >= lines.Length);
            Assert.Equal(lines, edge.Sink.Texts.Distinct().Order(StringComparer.Ordinal));
            Assert.All(edge.Sink.Messages, message => Assert.NotNull(message.Known!.Time));
        }
        finally
        {
            sender?.Kill();
            if (sender is not null) await sender.WaitForExitAsync().WaitAsync(Wait.Hang);
            sender?.Dispose();
        }
    }
}
