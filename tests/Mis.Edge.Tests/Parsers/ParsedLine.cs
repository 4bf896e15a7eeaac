using System.Text;
using Massif.Events;
using Massif.Get.Definitions;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Mis.Edge.Tests.Parsers;

/// <summary>A line as an edge with the built-in parsers reads it.</summary>
internal sealed class ParsedLine
{
    private const long Received = 1_796_126_400_000_000_000; // 2026-12-01T12:00:00Z

    private static readonly EventTranslator HeadersOnly = new(ParserList.Standard with { Messages = [] });

    private readonly byte[] _batch;

    public ParsedLine(string line, string app = "", bool headerOnly = false, short offsetMinutes = 0, MessageFacts? known = null)
    {
        var context = new ReceiveContext
        {
            Trusted = new(Received, 0, TimeQuality.Sync, ClockStep: false),
            ReceivedWallNanoseconds = Received,
            DefaultOffsetMinutes = offsetMinutes,
            Known = app.Length == 0 ? known : new() { App = Encoding.UTF8.GetBytes(app) },
        };
        var draft = new EventDraft();
        var builder = PerThread.Of<BatchBuilder>();
        builder.Reset();
        (headerOnly ? HeadersOnly : ParserSet.Standard.Translator).Translate(Encoding.UTF8.GetBytes(line), context, draft);
        Assert.True(builder.TryAdd(draft));
        _batch = builder.Build();
    }

    /// <summary>Gets the example lines of all built-in parsers.</summary>
    public static IReadOnlyList<string> Examples { get; } =
        [.. ParserSet.Standard.Files.SelectMany(file => file.Examples.Select(one => one.Example.Line)).Distinct()];

    public EventView View => BatchReader.TryOpen(_batch, out var batch, out var reason) ? batch[0] : throw new InvalidDataException(reason);

    /// <summary>Gets what the message means: its parser, and all fields and labels that do not describe the header.</summary>
    public IReadOnlyList<string> Meaning
    {
        get
        {
            var view = View;
            var values = new List<string>();
            foreach (var one in FieldNames.All.Where(IsOfMessage))
                if (ParserExample.ValueOf(view, FieldNames.NameOf(one)) is { Length: > 0 } value) values.Add($"{one}={value}");
            for (var labels = view.Attributes; labels.MoveNext();)
                if (EventText.Decode(labels.Name) is not "sequence_id" and var name) values.Add($"{name}={this[$"labels.{name}"]}");
            return values;
        }
    }

    /// <summary>Gets a field or label; empty if it is absent.</summary>
    public string this[string name] => ParserExample.ValueOf(View, name);

    /// <summary>Describes how another reading of the same message differs; null if it does not.</summary>
    public string? DifferenceTo(ParsedLine other, params string[] more)
    {
        List<string> wanted = [.. Meaning, .. more.Select(name => $"{name}={this[name]}")];
        List<string> found = [.. other.Meaning, .. more.Select(name => $"{name}={other[name]}")];
        var (lost, added) = (wanted.Except(found).Take(3).ToList(), found.Except(wanted).Take(3).ToList());
        return lost.Count + added.Count == 0 ? null : $"lost [{string.Join(", ", lost)}], added [{string.Join(", ", added)}]";
    }

    private static bool IsOfMessage(EventField field) => field is (>= EventField.UserName and < EventField.Channel)
        or EventField.Category or EventField.Action or EventField.Outcome or EventField.Dataset or EventField.ParserName;
}
