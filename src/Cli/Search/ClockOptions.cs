using System.CommandLine;
using Massif.Client;
using Massif.Get.Parsers;

namespace Massif.Cli;

/// <summary>The options that decide what the times of a search mean.</summary>
internal sealed class ClockOptions
{
    /// <summary>Gets <c>--clock</c>.</summary>
    public Option<SearchClock> Clock { get; } = CreateClock();

    /// <summary>Gets <c>--timezone</c>.</summary>
    public Option<TimeZoneInfo?> Zone { get; } = new("--timezone")
    {
        Description = "Time zone of days, weeks and times that name none, such as Europe/Berlin. " +
            "JSON and exports stay in UTC. Default: UTC.",
        HelpName = "ZONE",
        CustomParser = result =>
        {
            var zone = TimeZones.Find(result.Tokens[0].Value);
            if (zone is null) result.AddError($"--timezone is {result.Tokens[0].Value}; allowed: {TimeZones.AllowedHere}.");
            return zone;
        },
    };

    /// <summary>Makes an option for a time, which is read in the zone.</summary>
    public Option<DateTimeOffset?> Time(string name, string description) => PastTime.InZone(name, description, result =>
        result.GetResult(Zone)?.Tokens is [{ Value: var zone }] ? TimeZones.Find(zone) : null);

    private static Option<SearchClock> CreateClock()
    {
        var option = new Option<SearchClock>("--clock")
        {
            Description = "The time that ranges and the order use: event, when it happened (default), or arrival.",
            HelpName = "CLOCK",
            CustomParser = result =>
            {
                var name = result.Tokens[0].Value;
                if (name is not ("arrival" or "event")) result.AddError($"--clock is {name}; allowed: arrival, event.");
                return name == "event" ? SearchClock.Event : SearchClock.Arrival;
            },
        };
        option.CompletionSources.Clear();
        option.CompletionSources.Add("arrival", "event");
        return option;
    }
}
