using System.Text;
using System.Text.Json;
using Massif.Configuration;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Processes;
using Massif.Mis.Edge.Processing.GeoIp;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Tests.Pipeline;

/// <summary>A pipeline from its YAML, with a clock that the test sets.</summary>
internal sealed class TestPipeline
{
    public const long Start = 1_700_000_000_000_000_000;

    private readonly EventPipeline _pipeline;
    private readonly EventDraft _draft = new();
    private readonly BatchBuilder _batch = new();
    private readonly EventMemory _earlier = new();

    public TestPipeline(string yaml)
    {
        var errors = new ConfigErrors();
        var steps = Read(yaml, errors);
        Assert.Empty(errors.Items);
        _pipeline = new(steps, Counters);
        GeoIpFiles = PipelineSteps.GeoIpFilesOf(steps);
    }

    public IReadOnlyList<GeoIpFile> GeoIpFiles { get; }

    public Counters Counters { get; } = new();

    /// <summary>Gets or sets the time since the start in seconds.</summary>
    public double Seconds { get; set; }

    /// <summary>Gets what the input knows of each line.</summary>
    public MessageFacts? Known { get; init; }

    public StepScope Scope { get; init; }

    /// <summary>Gets the batch with the last event, one character for each byte.</summary>
    public string StoredBytes { get; private set; } = "";

    public Instant? NextRelease => _pipeline.NextRelease;

    public long MemoryBytes => _pipeline.MemoryBytes;

    public Instant Now => new((long)(Seconds * 1e9));

    public static IReadOnlyList<StepOptions> Read(string yaml, ConfigErrors errors) =>
        PipelineSteps.Read(YamlDocument.Parse("node.yaml", yaml, errors)!);

    /// <summary>Sends a line through the pipeline, and returns the event as JSON; null if it does not go on.</summary>
    public JsonElement? Take(string line, bool replay = false) => TakeResult(line, replay).GoesOn ? Event() : null;

    public PipelineResult TakeResult(string line, bool replay = false, bool isAwaited = false)
    {
        var time = Start + Now.Nanoseconds;
        var context = new ReceiveContext
        {
            Trusted = new(time, null, TimeQuality.Unsync, ClockStep: false),
            ReceivedWallNanoseconds = time,
            Replay = replay,
            Earlier = _earlier,
            Known = Known,
        };
        ParserSet.Standard.Translator.Translate(Encoding.UTF8.GetBytes(line), context, _draft);
        return _pipeline.Take(_draft, new(Now, isAwaited) { Scope = Scope });
    }

    /// <summary>Returns the events that the steps have kept until now.</summary>
    public List<JsonElement> Released(KeptEvents which = KeptEvents.Due)
    {
        var events = new List<JsonElement>();
        while (_pipeline.TryRelease(_draft, Now, which)) events.Add(Event());
        return events;
    }

    public long Counter(string name) => Counters.All().SingleOrDefault(counter => counter.Name == name)?.Value ?? -1;

    private JsonElement Event()
    {
        _batch.Reset();
        Assert.True(_batch.TryAdd(_draft));
        var stored = _batch.Build();
        StoredBytes = Encoding.Latin1.GetString(stored);
        Assert.True(BatchReader.TryOpen(stored, out var batch, out var reason), reason);
        using var json = new MemoryStream();
        using (var writer = new Utf8JsonWriter(json)) EventJson.Write(writer, batch[0], new("edge1", 1, 1, 0));
        return JsonSerializer.Deserialize<JsonElement>(json.ToArray());
    }
}
