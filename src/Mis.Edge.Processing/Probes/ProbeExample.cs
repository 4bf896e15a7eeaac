using System.Text;
using Massif.Configuration;
using Massif.Events;
using Massif.Get.Definitions;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Processing.Probes;

/// <summary>Lines with the alerts that a probe must raise for them. Time passes as the lines say.</summary>
/// <param name="Line">The line of the example in its file.</param>
/// <param name="Lines">The lines as they are received.</param>
/// <param name="Alerts">For each alert, names of fields with their values as text; an empty one must be absent.</param>
public sealed record ProbeExample(
    int Line, IReadOnlyList<string> Lines, IReadOnlyList<IReadOnlyDictionary<string, string>> Alerts)
{
    private const int LinesMax = 1_000;
    private const int AlertsMax = 100;

    // Lines without a year get the one that is nearest to this day.
    private static readonly long Received = new DateTimeOffset(2026, 12, 1, 12, 0, 0, TimeSpan.Zero).ToUnixTimeSeconds() * 1_000_000_000;

    /// <summary>Reads an entry of the list <c>examples</c>.</summary>
    public static ProbeExample Read(YamlMap map)
    {
        var lines = new List<string>();
        foreach (var item in map.List("lines", 1, LinesMax))
        {
            if (item is YamlScalar scalar) lines.Add(scalar.Text);
            else map.Error(item, $"is {item.Kind}", "a line");
        }

        if (!map.Has("alerts")) map.Error("alerts", "is missing: list the fields of each expected alert, or [] if none is expected");
        var alerts = map.Maps("alerts", 0, AlertsMax).Select(ReadFields).ToList();
        map.End();
        return new(map.Line, lines, alerts);
    }

    /// <summary>Returns each difference in one line; empty if the probe does what the example says.</summary>
    public IReadOnlyList<string> Check(ProbeOfFile probe, EventTranslator translator)
    {
        var probes = new EdgeProbes([probe], [], "edge", new Counters());
        var (draft, found, now) = (new EventDraft(), new List<EncodedEvent>(), 0L);
        foreach (var line in Lines)
        {
            var context = new ReceiveContext
            {
                Trusted = new(Received, 0, TimeQuality.Sync, ClockStep: false),
                ReceivedWallNanoseconds = Received,
            };
            translator.Translate(Encoding.UTF8.GetBytes(line), context, draft);
            now = Math.Max(now, draft.Time ?? 0);
            draft.TimeObserved = draft.Time ?? now;
            probes.Advance(new(now));
            probes.Take(draft, new(now));
            while (probes.TryRead(draft, context.Trusted with { Nanoseconds = now }))
            {
                var alert = new EncodedEvent();
                alert.Set(draft);
                found.Add(alert);
            }
        }

        return [.. Differences(found)];
    }

    private static Dictionary<string, string> ReadFields(YamlMap map)
    {
        var fields = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (name, value) in map.Entries)
        {
            if (!FieldNames.TryParse(name, out _) && !name.StartsWith("labels.", StringComparison.Ordinal))
                map.Error(name, $"there is no field '{name}'");
            fields[name] = (value as YamlScalar)?.Text ?? "";
        }

        return fields;
    }

    private IEnumerable<string> Differences(List<EncodedEvent> found)
    {
        if (found.Count != Alerts.Count) yield return $"expected {Alerts.Count} alerts, got {found.Count}";
        for (var i = 0; i < Math.Min(found.Count, Alerts.Count); i++)
            foreach (var difference in ParserExample.Differences(found[i].View, Alerts[i])) yield return $"alert {i + 1}: {difference}";
    }
}
