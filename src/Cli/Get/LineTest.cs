using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Massif.Admin;
using Massif.Events;
using Massif.Get.Recognition;

namespace Massif.Cli;

/// <summary>Translates lines as an edge does, and prints the events.</summary>
internal static class LineTest
{
    private static readonly JsonWriterOptions Json = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Reads to the end of the input.</summary>
    public static void Run(Stream input, EventTranslator translator, LogOptions options, TextWriter output, bool json)
    {
        using var reader = new LogReader(input, translator, options with { KeepsOrder = true });
        var (draft, builder) = (reader.Draft, new BatchBuilder());
        var number = 0;
        while (reader.Read())
        {
            draft.ParserName ??= HeaderParserOf(draft);
            builder.Reset();
            builder.TryAdd(draft);
            if (!BatchReader.TryOpen(builder.Build(), out var batch, out var reason)) throw new InvalidDataException(reason);
            Print(batch[0], ++number, output, json);
        }
    }

    /// <summary>Returns the kind of source of an event, and what was found in its message.</summary>
    public static string Summary(EventDraft draft)
    {
        var builder = new BatchBuilder();
        builder.TryAdd(draft);
        return BatchReader.TryOpen(builder.Build(), out var batch, out var reason) ? Summary(batch[0]) : reason;
    }

    // Without a parser for the message, the version in the event is that of this one.
    private static EventWord HeaderParserOf(EventDraft draft) =>
        EventWord.Of(EventText.Decode(EventWords.Of(draft.Parser == EventParser.Input ? EventParser.Raw : draft.Parser)));

    private static void Print(in EventView view, int number, TextWriter output, bool json)
    {
        if (!json)
        {
            output.WriteLine(Summary(view));
            return;
        }

        using var text = new MemoryStream();
        using (var writer = new Utf8JsonWriter(text, Json)) EventJson.Write(writer, view, new("test", 1, 1, number - 1));
        var line = Encoding.UTF8.GetString(text.ToArray());
        // The JSON of an event leaves out an empty list. Scripts that read this command rely on the field.
        output.WriteLine(EventTags.Any(view) ? line : line[..^1] + ",\"tags\":[]}");
    }

    /// <summary>Returns the kind of source and what was found in the message; the line itself if nothing was.</summary>
    private static string Summary(in EventView view)
    {
        var text = new StringBuilder(EventText.Decode(view.Dataset).PadRight(18)).Append("  "); // Names of plug-ins can be longer.
        var found = 0;
        Span<byte> value = stackalloc byte[256];
        foreach (var field in FieldNames.All)
        {
            if (!IsFinding(field) || !view.Has(field)) continue;
            if (!view.TryFormat(field, value, out var length) || length == 0) continue;
            text.Append(found++ > 0 ? "  " : "").Append(FieldNames.NameOf(field)).Append('=')
                .Append(EventText.Printable(EventText.Decode(value[..length])));
        }

        if (found == 0) text.Append("nothing recognized: ").Append(EventText.Printable(EventText.Decode(view.Text(EventField.Message))));
        return text.ToString();
    }

    // What a parser has found in the message; the header of the line and the channel are not interesting here.
    private static bool IsFinding(EventField field) => field is EventField.Category or EventField.Action or EventField.Outcome
        || (FieldNames.KindOf(field) is FieldKind.Text or FieldKind.Address or FieldKind.Number
            && field is >= EventField.UserName and < EventField.Channel);
}
