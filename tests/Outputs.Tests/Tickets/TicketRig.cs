using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Outputs.Gateway;
using Massif.Outputs.Tests.Destinations.Http;
using Massif.Outputs.Tests.Gateway;
using Massif.Query;
using Massif.Reb.Wire;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Outputs.Tests.Tickets;

/// <summary>A ticket or PagerDuty output and its system, on a simulated clock.</summary>
internal sealed class TicketRig : IAsyncDisposable
{
    private readonly string _folder = Scratch.CreateDirectory("massif-tickets").FullName;
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UnixEpoch.AddTicks(Samples.Received / 100));
    private static readonly Massif.Domain.DomainDescription Nodes = TestNodes.Domain();
    private HttpReceiver _receiver = null!;
    private ITimedDestination? _destination;
    private int _records;

    private TicketRig(string kind) => Server = new(kind, _time);

    public FakeTicketSystem Server { get; }

    public List<FakeTicket> Tickets => Server.Tickets;

    public Func<Request, Reply?>? Proxy { get; set; }

    public int Requests => _receiver.Requests.Count;

    public TenantOutput Output { get; private set; } = null!;

    public string StateFile => Path.Combine(_folder, "soc.tickets.json");

    public string PagesFile => Path.Combine(_folder, "soc.pages.json");

    private long Now => (_time.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks * 100;

    public static async Task<TicketRig> StartAsync(string kind, string more = "")
    {
        var rig = new TicketRig(kind);
        rig._receiver = await HttpReceiver.StartAsync(request => (rig.Proxy ?? rig.Server.Answer)(request));
        await File.WriteAllTextAsync($"{rig._folder}/token", "secret\r\n", System.Text.Encoding.Unicode);
        var settings = kind switch
        {
            "cloud" => "jira, cloud: true, project: SOC, user: bot, token_file",
            "jira" => "jira, project: SOC, token_file",
            "servicenow" => "servicenow, user: bot, password_file",
            "pagerduty" => "pagerduty, routing_key_file",
            "gitlab" => "gitlab, project: soc/cases, token_file",
            _ => "thehive, token_file",
        };
        (rig.Output, var errors) = Read($"{{kind: {settings}: {rig._folder}/token, url: '{rig._receiver.Url}'{more}}}");
        Assert.Equal("", errors);
        await rig.RestartAsync();
        return rig;
    }

    public static (TenantOutput Output, string Errors) Read(string to)
    {
        var errors = new ConfigErrors();
        var outputs = OutputList.Parse("outputs", $"outputs:\n  - name: soc\n    gateway: g\n    send: incidents\n    to: {to}\n", errors)!;
        OutputSettings.Check(outputs);
        return (outputs.Outputs[0].In(DomainTenant.Default), string.Join('\n', errors.Items));
    }

    public async Task RestartAsync(bool isResumed = false)
    {
        if (_destination is not null) await _destination.DisposeAsync();
        _time.Advance(TimeSpan.FromSeconds(1));
        var context = new DestinationContext("soc", DomainTenant.Default, _folder, _time, NullLogger.Instance)
        {
            IsResumed = isResumed,
            HasRecords = isResumed,
        };
        _destination = (ITimedDestination)OutputSettings.Of(Output).Options.Create(context);
        await _destination.OpenAsync(default, default);
    }

    /// <summary>Returns an alarm that opens an incident, or joins that of another alarm.</summary>
    public Alarm Raise(string rule = "guessing", AlarmSeverity severity = AlarmSeverity.Medium, Alarm? joins = null, string? title = null)
    {
        var number = ++_records;
        var definition = new RuleDefinition
        {
            Id = rule,
            Version = 1,
            Title = title ?? rule,
            Severity = severity,
            Where = "event.outcome == failure",
            Key = ["source.ip"],
            Threshold = 1,
            WindowSeconds = 60,
            CloseSeconds = 60,
        };
        var alarm = Samples.Alarm(definition, Samples.FailedLogin.Replace("203.0.113.7", $"2001:db8::{number}", StringComparison.Ordinal));
        return alarm.WithTarget(new AlarmKeyField("host.name", "web1")).In(joins?.Incident ?? alarm.Id, [], []);
    }

    public OutputRecord Of(Alarm alarm) => Record(OutputItemKind.Alarm, alarm.ToBytes(isDescribed: true));

    public OutputRecord Of(Alarm incident, IncidentChangeKind kind, string text = "", Alarm? other = null) => Record(
        OutputItemKind.Incident,
        new IncidentChange(incident.Id, kind, other?.Id, other is null ? [] : [other.Id], "alice", text, Now).ToBytes());

    public OutputRecord Of(AlarmVerb verb, params Alarm[] alarms)
    {
        var action = new AlarmAction(verb) { Alarms = [.. alarms.Select(alarm => $"{alarm.Id}")] };
        var decision = new PastDecision(++_records, _time.GetUtcNow(), _time.GetUtcNow(), "alice", "alarms", 1, [.. action.Changes()]);
        return Record(OutputItemKind.Decision, decision.ToJson());
    }

    public (long Delivered, long Queued) TakeCounts() => _destination!.TakeCounts(0);

    /// <summary>Returns what the output has given up since the last call.</summary>
    public List<(OutputRecord Record, string Reason)> TakeRejected()
    {
        var taken = new List<(OutputRecord, string)>();
        _destination!.MoveRejected((records, refused) => taken.AddRange(refused.Select(one => (records[one.Index], one.Reason))));
        return taken;
    }

    public Task<WriteResult> WriteAsync(params OutputRecord[] records) => _destination!.WriteAsync(records, default);

    public async Task SendAsync(params OutputRecord[] records)
    {
        Assert.Empty((await WriteAsync(records)).Refused);
        Assert.Null(await RunAsync());
        Assert.Null(_destination!.Pause);
    }

    /// <summary>Lets time pass as the gateway does, and returns the last error.</summary>
    public async Task<string?> RunAsync(int seconds = 600, Func<bool>? until = null)
    {
        var (end, error) = (_time.GetUtcNow().AddSeconds(seconds), default(string));
        while (until?.Invoke() != true && _destination!.Pause is { } pause && _time.GetUtcNow() + pause <= end)
        {
            _time.Advance(pause);
            error = await _destination.ContinueAsync(default);
        }

        if (until is null) _time.SetUtcNow(end);
        return error;
    }

    /// <summary>Runs the output in the gateway's delivery until nothing is due, and returns the number of rejected records.</summary>
    public async Task<ulong> DeliverAsync(int retries, params OutputRecord[] records)
    {
        var (context, progress) =
            (new DestinationContext("soc", DomainTenant.Default, _folder, _time, NullLogger.Instance), OutputProgress.Behind(0));
        var link = new DestinationLink(OutputSettings.Of(Output).Options, context, default, error => throw new IOException(error), default);
        var delivery = new Delivery(link, context, progress, Report, default);
        await delivery.StartAsync(retries);
        await delivery.WriteAsync(records, new(1));
        while (delivery.Pause is { } pause)
        {
            _time.Advance(pause);
            await delivery.ContinueAsync();
        }

        await link.CloseAsync();
        return progress.Refused;

        ValueTask Report(OutputProgress? latest, string error)
        {
            progress = latest!;
            return default;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _destination!.DisposeAsync();
        await _receiver.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    private OutputRecord Record(OutputItemKind kind, byte[] payload)
    {
        if (kind == OutputItemKind.Alarm) return new(new("alarm/1"), Now, payload);
        var maker = new RecordMaker(Nodes, OutputSettings.Of(Output).Format);
        maker.Add(default(OutputItemHead) with { Kind = kind, Time = Now }, payload, (ulong)++_records);
        return maker.Records[0];
    }
}
