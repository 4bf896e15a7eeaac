using System.Globalization;
using Massif.Contracts;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Query;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Enforcement;

/// <summary>
/// The settings that commands have changed (<see cref="EdgeSetting"/>). They hold on top of those in <c>node.yaml</c>, and only while their
/// commands are in force.
/// </summary>
/// <param name="sources">Reads the lines, with all parsers but the one that is switched off; null on an agent.</param>
/// <param name="counters">Count what is dropped.</param>
/// <param name="earlier">The stored filter, if it keeps its meaning from before an upgrade.</param>
internal sealed class CommandSettings(IParserHost? sources, Counters counters, EarlierConditions earlier)
{
    private const string Reason = "command"; // Of all drops.

    // What other settings drop does not count for the rate of a source.
    private static readonly string[] Order = [EdgeSetting.Filter, EdgeSetting.Verbosity, EdgeSetting.Rate];

    private readonly Queue<string> _news = [];
    private readonly Dictionary<ulong, string> _failures = [];
    private Dictionary<string, EdgeCommand> _commands = [];

    /// <summary>Gets the steps that events go through before those of <c>node.yaml</c>; null if there are none.</summary>
    public EventPipeline? Pipeline { get; private set; }

    /// <summary>Gets the stored filter, if it keeps its meaning from before an upgrade.</summary>
    public EarlierConditions Earlier => earlier;

    /// <summary>Gets why commands have no effect although this edge accepted them, by their ids.</summary>
    public IReadOnlyDictionary<ulong, string> Failures => _failures;

    /// <summary>Takes the next change to report; null if there is none.</summary>
    public string? TakeNews() => _news.TryDequeue(out var news) ? news : null;

    /// <summary>Returns why this edge cannot carry out a command; null if it can.</summary>
    public string? Refusal(EdgeCommand command)
    {
        if (command.Target == EdgeSetting.Parser && sources?.Parsers.Names.Contains(command.Value) != true)
            return $"this edge has no parser \"{command.Value}\"; massif get parsers lists them";
        Read(command, out var error);
        return error;
    }

    /// <summary>Lets the settings of these commands hold, and no others.</summary>
    public void Apply(IEnumerable<EdgeCommand> inForce)
    {
        var next = inForce.Where(one => one.Kind == CommandKind.Set).ToDictionary(one => one.Target, StringComparer.Ordinal);
        var ended = _commands.Values.Where(one => next.GetValueOrDefault(one.Target)?.Id != one.Id).ToList();
        var begun = next.Values.Where(one => _commands.GetValueOrDefault(one.Target)?.Id != one.Id).ToList();
        if (ended.Count + begun.Count == 0) return; // A new pipeline would count the events of each source from 0.
        foreach (var one in ended.Where(one => !next.ContainsKey(one.Target)))
            _news.Enqueue($"the setting {one.Target} reverted to node.yaml: command {IdOf(one)} is no longer active");
        foreach (var one in begun)
            _news.Enqueue($"the setting {one.Target} is \"{one.Value}\" while command {IdOf(one)} is active");
        foreach (var warning in earlier.Among(begun.Select(one => one.Value)).Warnings) _news.Enqueue(warning);

        _commands = next;
        _failures.Clear();
        var steps = new List<StepOptions>();
        foreach (var name in Order)
        {
            if (!next.TryGetValue(name, out var command)) continue;
            if (Read(command, out var error) is { } step) steps.Add(step);
            if (error is not null) _failures.Add(command.Id, error);
        }

        Pipeline = steps.Count == 0 ? null : new(steps, counters);
        sources?.Failures.SwitchedOff = next.GetValueOrDefault(EdgeSetting.Parser)?.Value;
    }

    private static string IdOf(EdgeCommand command) => command.Id.ToString("x16", CultureInfo.InvariantCulture);

    /// <summary>Returns the step that a command adds; null if it adds none, or if there is a mistake.</summary>
    private StepOptions? Read(EdgeCommand command, out string? error)
    {
        error = EdgeSetting.RefusalOf(command.Target, command.Value);
        if (error is not null || command.Target == EdgeSetting.Parser) return null;
        if (command.Target == EdgeSetting.Rate)
        {
            var rate = EdgeSetting.RateOf(command.Value)!.Value;
            return new("rate", null, () => new RateStep(rate, Reason)) { Setting = command.Target };
        }

        var condition = command.Target == EdgeSetting.Filter
            ? command.Value
            : string.Create(CultureInfo.InvariantCulture, $"log.syslog.severity.code > {EdgeSetting.SeverityOf(command.Value)}");
        return earlier.TryParse(condition, new(PatternCost.OfFilter), out var filter, out error)
            ? new("drop", filter, () => new DropStep(Reason)) { Setting = command.Target }
            : null;
    }
}
