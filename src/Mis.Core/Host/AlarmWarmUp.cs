using System.Buffers;
using System.Text;
using Massif.Archive;
using Massif.Archive.Search;
using Massif.Configuration;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated;
using Massif.RuleFiles;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core;

/// <summary>Raises alarms in a scratch copy of the replicated applications, so that the runtime compiles their code.</summary>
/// <remarks>
/// Incidents and commands use much generic code that cannot be precompiled. Without this, the first alarm after a start stops the
/// host thread while that is compiled, on all cores at once. Nothing here is stored, sent or counted in the node's metrics.
/// </remarks>
public static partial class AlarmWarmUp
{
    /// <summary>The number of alarms, each for another address. So many make their incident a flood, which has its own code.</summary>
    internal const int Alarms = 30;

    private const int FailuresPerAlarm = 5;
    private const long Second = 1_000_000_000;

    private const string Rule = """
        rules:
          - id: warm-up
            version: 1
            title: Warm-up
            severity: high
            where: event.category == authentication and event.outcome == failure
            key: [source.ip]
            threshold: 5
            window_seconds: 60
            reaction: {deny: source.ip, for: 1h, mode: simulated}
        """;

    // A core that has just started needs its processors to catch up.
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(5);

    /// <summary>Runs this warm-up and that of searches in the background, a few seconds from now. The process may end first.</summary>
    public static void Schedule(DomainDescription domain, ILogger logger) => _ = RunLaterAsync(domain, logger);

    /// <summary>Raises the alarms, and returns the scratch applications.</summary>
    internal static ReplicatedState Run(DomainDescription domain)
    {
        var errors = new ConfigErrors();
        var rules = RuleFile.Parse("warm-up", Rule, errors) ?? throw new FormatException(string.Join("; ", errors.Items));
        var state = new ReplicatedState(domain, rules, new());
        if (domain.Edges is not [var edge, ..]) return state;

        var builder = new BatchBuilder();
        var start = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds() * Second;
        for (var number = 1; number <= Alarms; number++)
        {
            var time = start + (number * Second);
            var batch = FailedLogins(builder, $"198.18.0.{number}", time);
            var instance = new InstanceId(domain.Epoch, new(edge.Index.Value, StreamClass.Bulk), 1, (ulong)number);
            var header = new BatchHeader(instance, 0, batch.Length, batch.Length, Digest.Of(batch), time, 0, Guid.Empty);
            ApplyCut(state, time, header, batch);
        }

        // A later cut releases the batches that wait for other edges.
        ApplyCut(state, start + (10 * Alarms * Second), header: null, []);

        // The host also writes each checkpoint between two cuts.
        foreach (var application in state.Applications) application.Snapshot(new ArrayBufferWriter<byte>());
        return state;
    }

    private static async Task RunLaterAsync(DomainDescription domain, ILogger logger)
    {
        try
        {
            await Task.Delay(Delay, TimeProvider.System);
            await LowPriority.RunAsync("warm-up", () => Run(domain));
            await LowPriority.RunAsync("warm-up", () => SearchWarmUp.Run());
        }
        catch (Exception failure)
        {
            LogFailed(logger, failure.Message);
        }
    }

    private static void ApplyCut(ReplicatedState state, long time, BatchHeader? header, byte[] batch)
    {
        foreach (var application in state.Applications) application.BeginCut(time);
        if (header is { } ordered)
            foreach (var application in state.Applications) application.Apply(ordered, batch);
        foreach (var application in state.Applications) application.EndCut();
    }

    private static byte[] FailedLogins(BatchBuilder builder, string address, long time)
    {
        var draft = new EventDraft();
        draft.Reset("failed login"u8.ToArray());
        draft.TimeObserved = time;
        draft.Count = 1;
        draft.Category = EventCategory.Authentication;
        draft.Outcome = EventOutcome.Failure;
        draft.SetText(EventField.Host, "server"u8);
        draft.SetText(EventField.UserName, "guest"u8);
        if (IpAddress.TryParse(Encoding.UTF8.GetBytes(address), out var source)) draft.SetAddress(EventField.SourceAddress, source);

        builder.Reset();
        for (var i = 0; i < FailuresPerAlarm; i++) builder.TryAdd(draft);
        return builder.Build();
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "the warm-up failed, so the first alarm or search will be slower: {Cause}")]
    private static partial void LogFailed(ILogger logger, string cause);
}
