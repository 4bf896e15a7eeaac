using System.Text;
using Massif.Configuration;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Collectors;
using Massif.Mis.Edge.Collectors.Http;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Tests.Inputs;

namespace Massif.Mis.Edge.Tests.Collectors;

/// <summary>A poller whose rounds a test runs, with its position in a file. Its sink drops no repeats.</summary>
internal sealed class PollerRig : IDisposable
{
    private readonly DirectoryInfo _directory = Scratch.CreateDirectory("poller");
    private readonly MockService _service;
    private HttpPoller? _poller;
    private CollectorSink? _sink;

    /// <summary>Reads the keys of a collector. The file named secret has the given text.</summary>
    public PollerRig(MockService service, string keys, string secret)
    {
        _service = service;
        Time.Wall = service.Now;
        File.WriteAllText(SecretFile, secret);
        Options = (PollerOptions)Read(keys, out var errors, Path.Combine(_directory.FullName, "node.yaml"));
        Assert.Empty(errors);
    }

    public PollerOptions Options { get; set; }

    public int IdsMax { get; set; } = PollerOptions.RememberedIdsMax;

    public ManualTime Time { get; } = new();

    public MessageSink Messages { get; } = new() { HasMarks = false };

    public InputGaps Gaps { get; } = new();

    /// <summary>Gets how much of the pause the last round has used.</summary>
    public TimeSpan PauseUsed => _poller!.PauseUsed;

    public bool IsOnTime => _poller!.IsOnTime;

    public string SecretFile => Path.Combine(_directory.FullName, "secret");

    public string PositionFile => Path.Combine(Context.StateDirectory, "position");

    public InputContext Context => new(0, Messages, Time) { Gaps = Gaps, StateDirectory = Path.Combine(_directory.FullName, "state") };

    public static CollectorOptions Read(string keys, out IReadOnlyList<string> errors, string file = "/etc/massif/node.yaml")
    {
        var found = new ConfigErrors();
        var options = EdgeOptions.Read(YamlDocument.Parse(file, $"collectors: [{{name: idp, {keys}}}]", found)!);
        errors = [.. found.Items.Select(error => error.ToString())];
        return (CollectorOptions)options.Inputs[0];
    }

    public Task<bool> RoundAsync(CancellationToken cancel = default)
    {
        _poller ??= new(Options, Time) { IdsMax = IdsMax };
        _sink ??= new(Options, Context);
        return _poller.CollectAsync(_sink, cancel);
    }

    public async Task CatchUpAsync()
    {
        for (var round = 0; !await RoundAsync(); round++) Assert.True(round < 20, "it never catches up");
    }

    public async Task<CollectorException> FailAsync(CollectorFailure reason, string pattern)
    {
        var failure = await Assert.ThrowsAsync<CollectorException>(CatchUpAsync);
        Assert.Matches(pattern, failure.Message);
        Assert.Equal(reason, failure.Reason);
        return failure;
    }

    /// <summary>Lets time pass at the edge and at the service.</summary>
    public void Pass(TimeSpan time)
    {
        Time.Pass(time);
        _service.Now += time;
    }

    /// <summary>Drops everything that is not on the disk.</summary>
    public void Kill()
    {
        _poller?.Dispose();
        (_poller, _sink) = (null, null);
    }

    /// <summary>Returns a field of each record so far, separated by blanks.</summary>
    public string Values(string field) => string.Join(' ', Messages.Messages.Select(message => JsonSlices.TextOf(message.Bytes, field)));

    /// <summary>Returns the alarms of the shipped rule for a login after failed ones, if all records so far arrive at once.</summary>
    public List<string> GuessingAlarms() => ShippedRuleRun.AlarmsOf("authentication.yaml", "login-after-guessing", Messages, _service.Now);

    /// <summary>Returns the dataset, action, outcome, user, address and time that the edge finds in a record.</summary>
    public string Parsed(int index)
    {
        var (bytes, _, known) = Messages.Messages[index];
        var (draft, builder) = (new EventDraft(), new BatchBuilder());
        Processing.Parsers.ParserSet.Standard.Translator.Translate(bytes, new ReceiveContext { Known = known }, draft);
        Assert.True(builder.TryAdd(draft));
        Assert.True(BatchReader.TryOpen(builder.Build(), out var batch, out _));
        var text = new StringBuilder(EventText.Decode(batch[0].Dataset));
        Span<byte> value = stackalloc byte[256];
        foreach (var name in (string[])["event.action", "event.outcome", "user.name", "source.ip"])
        {
            Assert.True(FieldNames.TryParse(name, out var field));
            text.Append(' ').Append(batch[0].TryFormat(field, value, out var length) ? EventText.Decode(value[..length]) : "-");
        }

        return $"{text} {MockService.Iso(DateTimeOffset.UnixEpoch.AddTicks((draft.Time ?? 0) / TimeSpan.NanosecondsPerTick))}";
    }

    public void Dispose()
    {
        Kill();
        _directory.Delete(recursive: true);
    }
}
