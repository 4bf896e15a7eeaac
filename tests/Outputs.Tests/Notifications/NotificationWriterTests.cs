using System.Collections.Concurrent;
using System.Text.Json;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Outputs.Gateway;
using Massif.Outputs.Tests.Destinations.Http;
using Massif.Outputs.Tests.Gateway;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Outputs.Tests.Notifications;

/// <summary>A gateway's writer with an output to people.</summary>
public sealed class NotificationWriterTests : IDisposable
{
    private readonly string _folder = Scratch.CreateDirectory("massif-night-").FullName;
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UtcNow);
    private readonly ConcurrentQueue<string> _errors = new();
    private volatile OutputProgress _progress = OutputProgress.Behind(0);
    private volatile bool _maySend = true;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task A_message_is_due_although_no_further_alarm_comes_and_also_after_a_restart()
    {
        var answer = 503;
        await using var tool = await HttpReceiver.StartAsync(_ => new(Volatile.Read(ref answer)));
        await using (var writer = Start(tool.Url))
        {
            writer.Write(Alarm(1));
            await PassUntilAsync(() => _errors.Any(error => error.Contains("is overloaded", StringComparison.Ordinal)));
            Assert.Equal((0UL, 1u), (_progress.Records, _progress.Counts.Queued));
        }

        Volatile.Write(ref answer, 200);
        var failed = tool.Requests.Count;
        _maySend = false;
        await using (Start(tool.Url))
        {
            await PassUntilAsync(() => _errors.Any(error => error.Contains("erasures", StringComparison.Ordinal)));
            Assert.Equal(failed, tool.Requests.Count);
            _maySend = true;
            await PassUntilAsync(() => tool.Requests.Count > failed);
            await PassUntilAsync(() => _errors.LastOrDefault() is "");
            Assert.Equal((1UL, 0u), (_progress.Records, _progress.Counts.Queued));
        }

        var message = JsonElement.Parse(tool.Requests.Last().Body);
        Assert.Equal(Samples.Alarm().Id.ToString(), message.GetProperty("incidents")[0].GetProperty("id").GetString());
        Assert.Equal(failed + 1, tool.Requests.Count);
        var description = message.GetProperty("incidents")[0].GetProperty("alarms")[0].GetProperty("description").GetString();
        Assert.Equal("Look for a login that succeeded.\nRunbook: https://wiki.example.org/ssh", description);
        Assert.Contains(
            "\nWhat it means and what to do:\n  Many failed logins | from one address: Look for a login that succeeded. "
            + "Runbook: https://wiki.example.org/ssh\n\nDetails:",
            message.GetProperty("text").GetString(),
            StringComparison.Ordinal);
    }

    private Task PassUntilAsync(Func<bool> holds) => Wait.UntilAsync(() =>
    {
        if (holds()) return true;
        _time.Advance(TimeSpan.FromSeconds(1));
        return false;
    });

    private OutputWriter Start(Uri url)
    {
        var errors = new ConfigErrors();
        var to = $"{{ kind: webhook, url: '{url}', timeout: 10m }}";
        var text = $"outputs:\n  - name: night\n    gateway: gateway1\n    send: incidents\n    to: {to}\n";
        var outputs = OutputList.Parse("outputs", text, errors);
        Assert.Empty(errors.Items);
        var definition = outputs!.Outputs[0].In(DomainTenant.Default);
        return new(
            Task.CompletedTask, TestNodes.Domain(), definition, OutputSettings.Of(definition), OutputProgress.Behind(0), _folder,
            _time, new(_folder + ".none/clock", _time), NullLogger.Instance, (progress, error) =>
            {
                _progress = progress ?? _progress;
                _errors.Enqueue(error);
                return ValueTask.CompletedTask;
            },
            () => _maySend);
    }

    private WriterItem Alarm(ulong position)
    {
        var bytes = Samples.Alarm().ToBytes(isDescribed: true);
        var time = (_time.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks * 100;
        return new(position, new OutputItemHead(OutputItemKind.Alarm, time, default, 0, bytes.Length, Digest.Of(bytes)), bytes);
    }
}
