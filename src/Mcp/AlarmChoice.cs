using Massif.Admin;
using Massif.Cep;
using Massif.Client;
using Massif.Configuration;

namespace Massif.Mcp;

/// <summary>The arguments that choose alarms or incidents.</summary>
internal sealed class AlarmChoice(ToolCall call)
{
    private const int PrefixLengthMin = 6, IdLength = 32;

    private readonly (DateTimeOffset? Since, DateTimeOffset? Until) _range = call.ReadRange(TimeProvider.System.GetUtcNow());
    private readonly bool _includesClosed = call.IsSet("all");

    public static Parameter[] Parameters { get; } =
    [
        new("about", "Only those about an address, a network, or a part of a host, user, rule or title."),
        new("severity", "Only those of at least this severity.") { Choices = [.. Enum.GetValues<AlarmSeverity>().Select(YamlMap.Word)] },
        new("all", "Include closed and snoozed ones. Default: false.", "boolean"),
        Parameter.Since,
        Parameter.Until,
        Parameter.Limit,
    ];

    /// <summary>Gets the filter of the argument <c>about</c>; null without it.</summary>
    public AlarmFilter? About { get; } =
        call["about"] is { } about ? new(about) { MatchesTargets = true, FollowsAddresses = true } : null;

    /// <summary>Returns the argument <c>id</c>, which must be the ID of an alarm or an incident, or a prefix of one.</summary>
    public static string ReadPrefix(ToolCall call)
    {
        var id = call["id"]!.Trim();
        return id.Length is >= PrefixLengthMin and <= IdLength && id.All(char.IsAsciiHexDigitLower)
            ? id
            : throw Failure.Invalid("id: must be 6 to 32 hex digits, as the tools alarms and incidents return them.");
    }

    /// <summary>Returns the whole ID of the alarm that the argument <c>id</c> names.</summary>
    public static async Task<string> FindIdAsync(VotingClient cores, ToolCall call, ToolAnswer answer, CancellationToken cancel)
    {
        var prefix = ReadPrefix(call);
        if (prefix.Length == IdLength) return prefix;
        var (list, _) = await ReadAllAsync(cores, answer, cancel);
        return list.Alarms.Select(alarm => alarm.Id).Where(id => id.StartsWith(prefix, StringComparison.Ordinal)).Distinct().ToList() switch
        {
            [var only] => only,
            [] => throw Failure.Invalid($"id: no alarm's ID begins with {prefix}.").WithCode(Failure.NotFound),
            _ => throw Failure.Invalid($"id: the IDs of several alarms begin with {prefix}."),
        };
    }

    /// <summary>Returns the confirmed alarms and what users did with them.</summary>
    public static async Task<(AlarmList List, AlarmWork Work)> ReadAllAsync(VotingClient cores, ToolAnswer answer, CancellationToken cancel)
    {
        var worked = cores.GetAlarmWorkAsync(null, cancel);
        var (list, work) = (await cores.GetAlarmsAsync(cancel), await worked);
        if (!list.Answered) throw Failure.NotDone($"{cores.Options.TooFew("cores", true)} responded, so no alarm can be confirmed.");
        answer.WarnOf(list.Replicas);
        if (!work.Answered) answer.Warn(cores.Options.WhyUnknown("the triage state"));
        if (list.Unconfirmed.Count > 0) answer.Warn($"Alarms that {cores.Options.TooFew()} report are left out.");
        return (list, work);
    }

    /// <summary>Returns the word for a state, which a reader who is restricted to channels does not know.</summary>
    public static string WordFor(Contracts.AlarmState state, AlarmWork work) => work.Answered ? YamlMap.Word(state) : "unknown";

    /// <summary>Returns whether the severity and the times are wanted. The times are nanoseconds since 1970 UTC.</summary>
    public bool Fits(AlarmSeverity severity, long first, long last) =>
        !(call["severity"] is { } least && severity < Enum.Parse<AlarmSeverity>(least, ignoreCase: true))
        && !(TimeOf(last) < _range.Since)
        && !(TimeOf(first) >= _range.Until);

    /// <summary>Leaves out what needs no work, unless all are wanted, and says what the lists of the domains lack.</summary>
    public List<T> Show<T>(List<T> matches, Predicate<T> needsWork, IEnumerable<(string? Domain, AlarmList List)> lists, ToolAnswer answer)
    {
        var shown = _includesClosed ? matches : matches.FindAll(needsWork);
        var hidden = matches.Count - shown.Count;
        answer.Say(FormattableString.Invariant($"Matches: {shown.Count}."));
        if (hidden > 0) answer.Say(FormattableString.Invariant($"Closed or snoozed matches, which need the argument all: {hidden}."));
        foreach (var (domain, _) in lists.Where(one => one.List.Dropped > 0))
            answer.AddGap($"{(domain is null ? "" : $"{domain}: ")}Older alarms were evicted or erased.");
        return shown;
    }

    private static DateTimeOffset TimeOf(long nanoseconds) => DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / TimeSpan.NanosecondsPerTick);
}
