using System.Text;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Http;
using Massif.Mis.Edge.Settings;
using Microsoft.Extensions.Logging;
using OpenTelemetry;
using OpenTelemetry.Exporter;
using OpenTelemetry.Logs;
using OpenTelemetry.Resources;

namespace Massif.Mis.Edge.Tests.Inputs.Http;

/// <summary>Logs that the exporter of OpenTelemetry sends.</summary>
public sealed class OtlpTests : IAsyncDisposable
{
    private readonly MessageSink _sink = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly HttpInput _input;
    private readonly Task _run;

    public OtlpTests()
    {
        var options = new HttpOptions("http", OwnAddress.AnyPort) { Token = new("secret", null) };
        _input = (HttpInput)options.Create(new(0, _sink, TimeProvider.System));
        _input.Open();
        _run = _input.RunAsync(_stop.Token);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _run.WaitAsync(Wait.Hang);
        _input.Dispose();
        _stop.Dispose();
    }

    [Theory]
    [InlineData(OtlpExportProtocol.HttpProtobuf, "/v1/logs")]
    [InlineData(OtlpExportProtocol.Grpc, "")]
    public void A_program_with_the_SDK_can_send(OtlpExportProtocol protocol, string path)
    {
        using (var factory = LoggerFactory.Create(logging => logging.AddOpenTelemetry(options =>
        {
            options.SetResourceBuilder(ResourceBuilder.CreateEmpty().AddAttributes(
                [new("service.name", "shop"), new("host.name", "web1")]));
            options.AddOtlpExporter((exporter, _) =>
            {
                exporter.Protocol = protocol;
                exporter.Endpoint = new($"http://{_input.EndPoint}{path}");
                exporter.Headers = "Authorization=Bearer secret";
                exporter.TimeoutMilliseconds = (int)Wait.Hang.TotalMilliseconds;
                exporter.ExportProcessorType = ExportProcessorType.Simple;
            });
        })))
        {
            KeyValuePair<string, object?>[] attributes = [new("disk", "sda"), new("free", 7L)];
            factory.CreateLogger("store").Log(LogLevel.Error, default, attributes, null, (_, _) => "disk full");
        }

        var (text, _, known) = Assert.Single(_sink.Messages);
        Assert.Equal("disk full", Text(text));
        Assert.Equal(("web1", "shop", 3), (Text(known!.Host), Text(known.App), known.Severity));
        var time = DateTime.UnixEpoch.AddTicks(known.Time!.Value / 100);
        Assert.InRange(time, DateTime.UtcNow.AddMinutes(-10), DateTime.UtcNow.AddMinutes(1));
        var labels = known.Labels.Select(one => $"{Text(one.Name)}={Text(one.Value)}").ToHashSet();
        Assert.Superset(new HashSet<string> { "disk=sda", "free=7", "otel.scope.name=store" }, labels);
    }

    private static string Text(ReadOnlyMemory<byte> bytes) => Encoding.UTF8.GetString(bytes.Span);
}
