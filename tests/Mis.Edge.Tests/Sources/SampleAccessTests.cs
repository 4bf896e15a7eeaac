using System.Net;
using System.Net.Sockets;
using System.Text;
using Massif.Domain;
using Massif.Hosting;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Sources;
using Massif.Provisioning;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Edge.Tests.Sources;

/// <summary>Who gets samples of unparsed lines from a running edge.</summary>
public sealed class SampleAccessTests
{
    private const string Line = "<13>Nov 20 12:00:01 web1 shop: order of alice";

    [Theory]
    [InlineData(null, null)]
    [InlineData("{anonymise: {fields: [host.name], how: drop}}", SamplesWithheld.Pipeline)]
    [InlineData("{drop: all, if: host.name == web1}", SamplesWithheld.Dropped)]
    public async Task Samples_need_the_key_and_a_pipeline_that_hides_nothing(string? step, SamplesWithheld? expected)
    {
        MadeDomain made;
        IPEndPoint listener;
        using (var ports = new FreePorts())
        {
            made = new(options => options with { Address = OwnAddress.Value.ToString(), PickPort = ports.Next });
            listener = new(OwnAddress.Value, OwnPort.Next());
        }

        using var domain = made;
        var file = domain.Node("edge1");
        var text = await File.ReadAllTextAsync(file);
        await File.WriteAllTextAsync(
            file,
            text[..text.IndexOf("  syslog:\n", StringComparison.Ordinal)]
            + $"  syslog: [{{name: tcp, protocol: tcp, address: '{listener}'}}]\n" + (step is null ? "" : $"  pipeline: [{step}]\n"));
        var (config, errors) = NodeConfig.Load(file, EdgeOptions.Read);
        Assert.Empty(errors);
        using var _ = config;
        await using var node = await NodeHost.StartAsync(
            "edge1", (actors, _) => EdgeNode.StartAsync(config!, actors, NullLogger.Instance), NullLogger.Instance);
        using var sender = new TcpClient();
        await sender.ConnectAsync(listener);
        await sender.GetStream().WriteAsync(Encoding.UTF8.GetBytes(Line + "\n"));
        using var http = HttpClients.Create(Wait.Hang);
        await Wait.UntilAsync(async () => (await ReadAsync(SourcePage.Path)).Count == 1, () => "the line did not arrive");

        var open = (await ReadAsync(SourcePage.Path))[0];
        Assert.Equal((100, 0), (open.UnparsedPercent, open.UnparsedSamples.Count));
        var unlocked = (await ReadAsync(SampleKey.PagePath(config!.Options.DataDirectory)!))[0];
        Assert.Equal(expected, unlocked.SamplesWithheld);
        Assert.Equal(expected is null ? [Line] : Array.Empty<string>(), unlocked.UnparsedSamples);
        var metrics = await http.GetStringAsync(new Uri($"http://{config.Options.HttpListen}/metrics"));
        if (expected == SamplesWithheld.Pipeline) Assert.DoesNotContain("massif_source_unparsed_ratio", metrics, StringComparison.Ordinal);
        Assert.Contains("massif_listener_unparsed_events_total{listener=\"tcp\"} 1", metrics, StringComparison.Ordinal);

        async Task<IReadOnlyList<SourceEntry>> ReadAsync(string path) =>
            SourcePage.Parse(await http.GetByteArrayAsync(new Uri($"http://{config!.Options.HttpListen}{path}"))).Sources;
    }
}
