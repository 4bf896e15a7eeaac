using System.Globalization;
using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Outputs;
using Massif.Replicated.Feeds;

namespace Massif.Cli;

/// <summary>The outputs. How often an operator has asked for a retry is no part of the file.</summary>
internal sealed class OutputConfig(ConfigSet set) : FileKind(set, "outputs.yaml", DecisionKind.Outputs)
{
    private const string RetriesKey = "retries";

    private OutputList? _wanted, _stored;

    public override int Count => _stored!.Outputs.Count;

    /// <summary>Gets the outputs that the domain will have; null if they are unknown.</summary>
    public IReadOnlyList<OutputDefinition>? Future => (IsManaged ? _wanted : _stored)?.Outputs;

    /// <summary>Returns what an output sends if nobody says it: some kinds can only tell people of incidents.</summary>
    public static string ContentFor(string kind) => YamlMap.Word(
        DestinationKinds.All.All(one => one.Name != kind) && NotificationKinds.All.Any(one => one.Name == kind)
            ? OutputContent.Incidents
            : OutputContent.Events);

    /// <summary>Reads a text and checks all of it, also conditions and destinations. Null if it has mistakes.</summary>
    public static OutputList? Validate(string file, string text, ConfigErrors errors)
    {
        var outputs = OutputList.Parse(file, text, errors);
        if (outputs is null) return null;
        OutputSettings.Check(outputs);
        foreach (var output in outputs.Outputs)
            if (OutputCondition.ErrorIn(output) is { } error) output.Map.Error("where", error);
        return errors.None ? outputs : null;
    }

    /// <summary>Checks a file, and adds <c>send</c> to outputs that can only send incidents: the cores assume events.</summary>
    public static OutputList? Parse(string file, string text, ConfigErrors errors)
    {
        if (OutputList.Parse(file, text, errors) is not { } list) return null;
        if (!list.Outputs.Any(LacksSend)) return Validate(file, text, errors);

        var send = new Dictionary<string, string?> { ["send"] = "incidents" };
        var outputs = list.Outputs.Select(output => YamlText.Of(output.Map, 4, LacksSend(output) ? send : null));
        var (replaces, found) = (list.Replaces is { } hash ? $"replaces: {YamlText.Quoted(hash)}\n" : "", new ConfigErrors());
        var completed = Validate(file, replaces + ListOf("outputs", outputs), found);
        errors.AddRange(found.Items.Select(error => error with { Line = LineOf(error.Key) })); // That text has other lines.
        return completed;

        int LineOf(string key) => list.Outputs.FirstOrDefault(one => key.StartsWith(one.Map.Path, StringComparison.Ordinal))?.Map.Line ?? 0;

        static bool LacksSend(OutputDefinition one) => !one.Map.Has("send") && ContentFor(one.To.Text("kind")) == "incidents";
    }

    public override async Task LoadAsync(CancellationToken cancel) => _stored = await OutputOperations.ReadAsync(Session, cancel);

    public override void Check()
    {
        if (_wanted is null) return;
        var errors = new ConfigErrors();
        ConditionFiles.AdmitOutputs(_stored ?? OutputList.Empty, Source!, _wanted.Text, errors);
        Set.Errors.AddRange(errors.Items);
        if (Set.Session?.View!.UsableGateways() is not { } gateways) return;
        foreach (var output in _wanted.Outputs.Where(one => gateways.All(gateway => gateway.Id != one.Gateway)))
        {
            if (_stored!.Outputs.Any(output.IsSteeredFrom)) continue;
            Set.Errors.Add(Source!, output.Map.Line, output.Name, $"the domain has no gateway {output.Gateway}; see: massif domain add");
        }
    }

    public override string Export() => Render(_stored!);

    protected override void Read(string file, string text, ConfigErrors errors) => _wanted = Parse(file, text, errors);

    protected override IEnumerable<ConfigChange> Plan()
    {
        var text = ConditionFiles.AdmitOutputs(_stored!, _stored!.Next(_wanted!.Outputs.Select(WithRetries)));
        var next = OutputList.Parse(Path, text, new())!;
        if (_stored.ChangesTo(next) is not [_, ..] changes) yield break;
        if (_wanted.Replaces is { } hash && hash != _stored.Hash)
            Set.Errors.Add(Source!, 0, "replaces", "the outputs were changed by somebody else since; review them, and delete this key");
        var lines = Compare(Export(), Render(next));
        yield return new(Path, DecisionKind.Outputs, lines, cancel => Session.DecideAsync(DecisionKind.Outputs, text, cancel))
        {
            Operation = _stored.IsSteeredTo(next) ? null : "define",
            Subjects = [.. changes.Select(change => change["output"]).OfType<string>()],
            Removes = _stored.Outputs.Select(one => one.Name).Except(next.Outputs.Select(one => one.Name)).Count(),
        };
    }

    private static string Render(OutputList list) => ListOf("outputs", list.Outputs.Select(output => TextOf(output, retries: 0)));

    private static string TextOf(OutputDefinition output, int retries)
    {
        var value = retries > 0 ? retries.ToString(CultureInfo.InvariantCulture) : null;
        return YamlText.Of(output.Map, 4, new Dictionary<string, string?> { [RetriesKey] = value });
    }

    private string WithRetries(OutputDefinition output) =>
        TextOf(output, Math.Max(output.Retries, _stored!.Outputs.FirstOrDefault(one => one.Name == output.Name)?.Retries ?? 0));
}
