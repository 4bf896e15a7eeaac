using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Events;
using Massif.Mis.Edge.Processing.Pipeline;

namespace Massif.Cli;

/// <summary>Prints what a pipeline did with lines.</summary>
/// <param name="parse">The command line.</param>
/// <param name="json">Whether to print JSON.</param>
/// <param name="onlyTotals">Whether to print only the totals.</param>
internal sealed class PreviewOutput(ParseResult parse, bool json, bool onlyTotals)
{
    private readonly TextWriter _output = parse.InvocationConfiguration.Output;
    private long _alerts;

    /// <summary>Prints one line and its fate.</summary>
    /// <param name="number">Its number from 1.</param>
    /// <param name="done">What the pipeline did.</param>
    /// <param name="reason">Why it ended at a step; empty if it goes on.</param>
    /// <param name="before">The event before the pipeline.</param>
    /// <param name="after">The event after it.</param>
    public void Line(long number, PipelineResult done, string reason, in EventView before, in EventView after)
    {
        if (onlyTotals) return;
        var word = done.Result.ToString().ToLowerInvariant();
        if (json)
        {
            Print(new JsonObject
            {
                ["line"] = number,
                ["result"] = word,
                ["step"] = done.GoesOn ? null : done.Step,
                ["reason"] = done.GoesOn ? null : reason,
                ["before"] = ObjectOf(before),
                ["after"] = done.GoesOn ? ObjectOf(after) : null,
            });
            return;
        }

        var step = done.GoesOn ? "" : string.Create(CultureInfo.InvariantCulture, $"by step {done.Step} ({reason}): ");
        Print(number.ToString(CultureInfo.InvariantCulture), word, step + TextOf(done.GoesOn ? after : before));
        if (done.Result == StepResult.Changed) PrintChanges(ObjectOf(before), ObjectOf(after));
    }

    /// <summary>Prints an event that a step had kept until now.</summary>
    public void Released(in EventView view)
    {
        if (onlyTotals) return;
        if (json) Print(new JsonObject { ["line"] = null, ["result"] = "released", ["after"] = ObjectOf(view) });
        else Print("", "released", string.Create(CultureInfo.InvariantCulture, $"{view.Count} times: ") + TextOf(view));
    }

    /// <summary>Prints an alert of a probe.</summary>
    public void Alert(in EventView view)
    {
        _alerts++;
        if (onlyTotals) return;
        if (json) Print(new JsonObject { ["line"] = null, ["result"] = "alert", ["after"] = ObjectOf(view) });
        else Print("", "alert", EventText.Decode(view.Text(EventField.Action)) + ": " + EventText.Decode(view.Text(EventField.Message)));
    }

    /// <summary>Prints the totals.</summary>
    /// <param name="before">The events before the pipeline.</param>
    /// <param name="after">The events after it.</param>
    /// <param name="pipeline">The pipeline.</param>
    /// <param name="notUnderstood">The number of lines that no parser understood and no step dropped.</param>
    public void Totals(PackedSize before, PackedSize after, EventPipeline pipeline, long notUnderstood)
    {
        var (all, rest) = (before.Measure(), after.Measure());
        if (json)
        {
            Print(new JsonObject
            {
                ["before"] = new JsonObject { ["events"] = before.Events, ["bytes"] = all.Bytes, ["packed_bytes"] = all.Packed },
                ["after"] = new JsonObject { ["events"] = after.Events, ["bytes"] = rest.Bytes, ["packed_bytes"] = rest.Packed },
                ["alerts"] = _alerts,
                ["not_understood"] = notUnderstood,
                ["steps"] = new JsonArray([.. pipeline.Steps.Select(step => new JsonObject
                {
                    ["step"] = step.Number, ["kind"] = step.Kind, ["reason"] = step.DropReason, ["events"] = step.Events,
                })]),
            });
            return;
        }

        if (!onlyTotals) _output.WriteLine();
        var steps = new TextTable("STEP", "KIND", "REASON", "EVENTS");
        foreach (var (number, kind, reason, events) in pipeline.Steps) steps.Row(Text(number), kind, reason ?? "", Text(events));
        steps.Print(parse);
        _output.WriteLine();
        var sizes = new TextTable("", "EVENTS", "BYTES", "PACKED BYTES");
        sizes.Row("before", Text(before.Events), Text(all.Bytes), Text(all.Packed));
        sizes.Row("after", Text(after.Events), Text(rest.Bytes), Text(rest.Packed));
        sizes.Row("saved", Saved(before.Events, after.Events), Saved(all.Bytes, rest.Bytes), Saved(all.Packed, rest.Packed));
        sizes.Print(parse);
        if (_alerts > 0) _output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"\nProbe alerts: {_alerts}"));
        if (notUnderstood > 0 && pipeline.Steps.Any(step => step.Kind == PipelineSteps.Anonymise))
            _output.WriteLine($"\nLines that no parser understood: {Text(notUnderstood)}. They may still contain names.");
    }

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);

    private static string Saved(long before, long after) =>
        before == 0 ? "" : string.Create(CultureInfo.InvariantCulture, $"{100.0 * (before - after) / before:0.0} %");

    private static string TextOf(in EventView view) => EventText.Decode(view.Raw).TrimEnd('\n', '\r');

    private static JsonObject ObjectOf(in EventView view)
    {
        using var text = new MemoryStream();
        using (var writer = new Utf8JsonWriter(text)) EventJson.Write(writer, view, new("preview", 1, 1, 0));
        var all = JsonNode.Parse(text.ToArray())!.AsObject();
        all.Remove("event.id"); // It gets one in the spool.
        return all;
    }

    private void Print(JsonObject value) => _output.WriteLine(Output.Json(parse, value.ToJsonString(Output.Relaxed)));

    private void Print(string number, string word, string text) =>
        _output.WriteLine($"{number,6}  {word,-8}  {Output.Printable(text)}");

    private void PrintChanges(JsonObject before, JsonObject after)
    {
        // The line itself is shown above, and the message is part of it.
        foreach (var name in before.Concat(after).Select(one => one.Key).Distinct().Except(["event.original", "message"]))
        {
            var (old, changed) = (before[name]?.ToJsonString(Output.Relaxed), after[name]?.ToJsonString(Output.Relaxed));
            if (old != changed) _output.WriteLine($"{"",18}{Output.Printable($"{name}: {old ?? "none"} -> {changed ?? "none"}")}");
        }
    }
}
