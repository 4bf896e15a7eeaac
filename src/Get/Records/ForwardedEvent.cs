using System.Text;
using System.Text.Json;
using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Records;

/// <summary>An event that another domain has already parsed. It keeps its fields, but not those that only this edge may set.</summary>
public static class ForwardedEvent
{
    private const int BytesMax = 4 << 20; // The longest line and its fields fit, even if every byte is escaped.
    private const int HopsMax = 8;
    private const string LabelPrefix = "labels.";
    private const string Id = "origin_id", Domain = "origin_domain", Created = "origin_created", Tags = "origin_tags";
    private const EventFlags OwnFlags = EventFlags.Replayed | EventFlags.ClockStep;

    private static readonly EventWord Mark = EventWord.Of("massif.forwarded");
    private static readonly EventWord OfNode = EventWord.Of("forwarded"), OfAlarm = EventWord.Of("forwarded.alarm");

    /// <summary>Validates a record in the ECS format, so that the translator cannot fail on it.</summary>
    /// <param name="json">The record.</param>
    /// <param name="domain">The name that this edge has for the sending domain.</param>
    /// <param name="scratch">A draft that is overwritten.</param>
    /// <exception cref="FormatException">The record is invalid.</exception>
    public static SentRecord Read(ReadOnlyMemory<byte> json, string domain, EventDraft scratch)
    {
        if (json.Length > BytesMax) throw new FormatException("it is larger than 4 MiB");
        try
        {
            using var document = JsonDocument.Parse(json);
            var root = document.RootElement;
            var id = Text(root, "event.id") ?? throw new FormatException("it has no event.id");
            var created = Text(root, "event.created") ?? Text(root, "@timestamp") ?? "";
            // Any log line can have these labels, but only a listener with from_domain sets the tag.
            if (TagsOf(root).Contains(Mark.Text))
            {
                (id, created) = (Text(root, LabelPrefix + Id) ?? id, Text(root, LabelPrefix + Created) ?? created);
                domain += $"/{Text(root, LabelPrefix + Domain)}";
            }

            if (domain.AsSpan().Count('/') >= HopsMax) throw new FormatException($"it has passed over {HopsMax} domains, as in a loop");
            scratch.Reset([]);
            Fill(root, scratch);
            MessageLabel[] labels = [MessageLabel.Of(Domain, domain), MessageLabel.Of(Id, id), MessageLabel.Of(Created, created)];
            var line = Encoding.UTF8.GetBytes(Text(root, "event.original") ?? Text(root, "message") ?? "");
            return new(line, new() { MayHaveHeader = true, Labels = labels, Forwarded = json.ToArray() });
        }
        catch (Exception invalid) when (invalid is InvalidOperationException or ArgumentException or OverflowException)
        {
            throw new FormatException("a value has the wrong type", invalid);
        }
    }

    /// <summary>Sets the fields of a record that <see cref="Read"/> has accepted.</summary>
    internal static void Fill(MessageFacts facts, EventDraft draft)
    {
        if (!facts.PeerSubject.IsEmpty) draft.SetText(EventField.PeerSubject, facts.PeerSubject.Span);
        using var document = JsonDocument.Parse(facts.Forwarded);
        Fill(document.RootElement, draft);
    }

    private static void Fill(JsonElement root, EventDraft draft)
    {
        var tags = TagsOf(root).ToList();
        var wasForwarded = tags.Remove(Mark.Text);
        foreach (var tag in tags)
            if (FlagNames.TryParse(tag, out var flag)) draft.Flags |= flag & ~OwnFlags;
        tags.RemoveAll(tag => FlagNames.TryParse(tag, out var flag) && (flag & OwnFlags) == 0);
        if (tags.Count > 0) draft.AddAttribute(Encoding.UTF8.GetBytes(Tags), Encoding.UTF8.GetBytes(string.Join(',', tags)));
        draft.AddTag(Mark);

        var seen = new HashSet<EventField>();
        foreach (var member in root.EnumerateObject())
        {
            var name = member.Name;
            if (member.Value.ValueKind == JsonValueKind.Null) throw new FormatException("a value is null");
            if (FieldNames.TryParse(name, out var field))
            {
                // The author of a line chooses its time, and must not be able to get the event rejected.
                if (field == EventField.Time && !Rfc3339.TryParse(member.Value.GetString()!, out _)) draft.Flags |= EventFlags.BadTimestamp;
                else if (!IsOwn(field) && seen.Add(field)) EventJsonReader.Set(field, member.Value, draft);
            }
            else if (name.StartsWith(LabelPrefix, StringComparison.Ordinal))
            {
                name = name[LabelPrefix.Length..];
                if (!(wasForwarded && name is Id or Domain or Created)) AddLabel(name, member.Value, draft);
            }
        }

        EventJsonReader.SetSpan(root, draft);
        if (draft is not { Facility: >= 0 and <= 23, Severity: >= 0 and <= 7, Count: > 0 })
            throw new FormatException("its facility, severity or count is out of range");
        // Cores and rules act on what their own nodes report, so the reports of other nodes must look different.
        if (draft.Parser == EventParser.Internal) draft.Parser = EventParser.Input;
        if (Text(root, "event.id")!.StartsWith("alarm/", StringComparison.Ordinal)) draft.Dataset = OfAlarm;
        else if (draft.Dataset.Text.Split('.')[0] is "massif" or "container_ledger") draft.Dataset = OfNode;
        else if (draft.Dataset.Text == Datasets.Generic.Text) draft.Dataset = Datasets.Generic; // Words are compared by reference.
    }

    private static bool IsOwn(EventField field) => field is EventField.TimeObserved or EventField.TimeQuality or EventField.TimeError
        or EventField.Transport or EventField.PeerAddress or EventField.PeerPort or EventField.PeerSubject or EventField.Channel
        or EventField.Flags;

    private static void AddLabel(string name, JsonElement value, EventDraft draft)
    {
        var claimed = MessageLabel.Of(name, "").AsStated().Name.Span;
        if (value.ValueKind == JsonValueKind.Number) draft.AddAttribute(claimed, value.GetInt64());
        else draft.AddAttribute(claimed, Encoding.UTF8.GetBytes(value.GetString() ?? ""));
    }

    private static IEnumerable<string> TagsOf(JsonElement root) =>
        root.TryGetProperty("tags", out var tags) ? tags.EnumerateArray().Select(tag => tag.GetString() ?? "") : [];

    private static string? Text(JsonElement root, string name) => root.TryGetProperty(name, out var value) ? value.GetString() : null;
}
