using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using Massif.Cep;
using Massif.Client;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>Finds the alarms that a command line names by their ids, or by the beginnings of ids.</summary>
internal static class AlarmChoice
{
    private const int DigitsMin = 6;
    private const int DigitsMax = 32;

    /// <summary>Makes the argument for one id.</summary>
    public static Argument<string> One()
    {
        var id = new IdArgument<string>("ID")
        {
            Description = "Alarm ID; a prefix of at least 6 digits is enough.",
            CustomParser = result => WithoutTenant(result.Tokens[0].Value),
        };
        id.Validators.Add(Check);
        return id;
    }

    /// <summary>Makes the argument for several ids.</summary>
    public static Argument<string[]> Several(string name = "ID")
    {
        var ids = new IdArgument<string[]>(name)
        {
            Description = "Alarm IDs; a prefix of at least 6 digits is enough.",
            Arity = ArgumentArity.OneOrMore,
            CustomParser = result => [.. result.Tokens.Select(token => WithoutTenant(token.Value))],
        };
        ids.Validators.Add(Check);
        return ids;
    }

    /// <summary>Returns the ID in a text such as <c>acme/1db601c0</c>; any other text as it is.</summary>
    public static string WithoutTenant(string text) =>
        text.Split('/') is [not DomainTenant.All and var tenant, var id] && DomainNames.IsValid(tenant) ? id : text;

    /// <summary>Makes the option for the severities to list.</summary>
    public static Option<string[]> SeverityOption()
    {
        var severity = new Option<string[]>("--severity")
        {
            Description = "Show only these severities.",
            AllowMultipleArgumentsPerToken = true,
        };
        severity.AcceptOnlyFromAmong([.. Enum.GetValues<AlarmSeverity>().Select(YamlMap.Word)]);
        return severity;
    }

    /// <summary>Makes the option for what the listed alarms are about.</summary>
    public static Option<AlarmFilter?> AboutOption() => new("--about")
    {
        Description = "Show only entries that concern this host, user, address, network (such as 10.0.0.0/24), or rule. Names match by " +
            "substring. An alarm matches by its key. An incident also matches by the names of its targets, and by each word separately.",
        HelpName = "TEXT",
        CustomParser = result => new(result.Tokens[0].Value),
    };

    /// <summary>Returns whether a severity is to be listed.</summary>
    public static bool Fits(string[]? chosen, string severity) => chosen is not { Length: > 0 } || chosen.Contains(severity);

    /// <summary>Returns the whole id of an alarm; null if there is none or are several, which is told.</summary>
    public static async Task<string?> CompleteAsync(VotingClient client, string text, Action<string> say, CancellationToken cancel) =>
        text.Length == DigitsMax ? text : (await FindAsync(client, [text], say, cancel))?[0].Id;

    /// <summary>Finds the alarms. Returns null if one cannot be found, or several begin alike; that is told.</summary>
    /// <param name="client">The cores.</param>
    /// <param name="texts">What the command line has.</param>
    /// <param name="say">Takes each mistake.</param>
    /// <param name="cancel">Ends the questions.</param>
    public static async Task<IReadOnlyList<AlarmInfo>?> FindAsync(
        VotingClient client, IReadOnlyList<string> texts, Action<string> say, CancellationToken cancel)
    {
        if (texts is [{ Length: DigitsMax } id])
        {
            var detail = await client.GetAlarmAsync(id, cancel);
            if (detail.Alarm is { } alarm) return [alarm];
            say($"{id}: {detail.Error}");
            return null;
        }

        var list = await client.GetAlarmsAsync(cancel);
        if (!list.Answered)
        {
            say("Fewer than f + 1 replicas responded, so no alarm can be found. See: massif status");
            return null;
        }

        var (found, known, isWhole) = (new List<AlarmInfo>(), new HashSet<string>(), true);
        var byId = list.Alarms.DistinctBy(alarm => alarm.Id).ToDictionary(alarm => alarm.Id);
        foreach (var text in texts)
        {
            var alike = byId.TryGetValue(text, out var one)
                ? [one]
                : list.Alarms.Where(alarm => alarm.Id.StartsWith(text, StringComparison.Ordinal)).ToList();
            if (alike.Count == 1)
            {
                if (known.Add(alike[0].Id)) found.Add(alike[0]);
                continue;
            }

            isWhole = false;
            say(alike.Count == 0
                ? $"{text}: no such alarm. See: massif alarm ls --all"
                : string.Create(
                    CultureInfo.InvariantCulture,
                    $"{text}: {alike.Count} alarms have this prefix: {string.Join(", ", alike.Take(5).Select(alarm => alarm.Id))}"));
        }

        return isWhole ? found : null;
    }

    private static void Check(ArgumentResult result)
    {
        foreach (var token in result.Tokens.Select(token => WithoutTenant(token.Value)))
        {
            if (token.Length is < DigitsMin or > DigitsMax || !token.All(char.IsAsciiHexDigitLower))
                result.AddError($"\"{token}\" is not an alarm ID: expected 32 hex digits, or a prefix of at least 6");
        }
    }

    private sealed class IdArgument<T>(string name) : Argument<T>(name), TenantOption.IQualified;
}
