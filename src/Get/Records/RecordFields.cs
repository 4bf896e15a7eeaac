using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Records;

/// <summary>Collects the fields of one message. What was given first counts, and what comes later becomes a label.</summary>
/// <param name="given">What is already known.</param>
/// <param name="labelBytesMax">Most bytes of labels.</param>
internal sealed class RecordFields(MessageFacts given, int labelBytesMax = RecordFields.LabelBytesMax)
{
    /// <summary>Most bytes of labels: the parser of the message needs room for its own.</summary>
    public const int LabelBytesMax = EventDraft.AttributeBytesMax * 3 / 4;

    /// <summary>Most bytes of the name of a label.</summary>
    public const int NameBytesMax = 255;

    private readonly List<MessageLabel> _labels = [.. given.Labels];
    private MessageFacts _facts = given;
    private int _bytes = given.Labels.Sum(BytesOf);

    /// <summary>Gets or sets whether a field did not fit.</summary>
    public bool IsFull { get; set; }

    /// <summary>
    /// Gets everything that was collected. A sender that names the program has already read the header of the message, if there was one.
    /// What looks like a header then is a text of an author, who must not choose the program.
    /// </summary>
    public MessageFacts Facts => _facts with
    {
        Labels = _labels,
        MayHaveHeader = _facts.App.IsEmpty,
        IsShipped = !_facts.App.IsEmpty,
        HostCounts = !_facts.Host.IsEmpty,
    };

    /// <summary>Takes a field for what it says, or as a label.</summary>
    public void Take(Fact fact, ReadOnlySpan<byte> name, ReadOnlySpan<byte> value)
    {
        if (!TrySet(fact, value)) AddLabel(name, value);
    }

    /// <summary>Adds a label.</summary>
    public void AddLabel(ReadOnlySpan<byte> name, ReadOnlySpan<byte> value)
    {
        if (name.IsEmpty || value.IsEmpty) return;
        if (name.Length > NameBytesMax || value.Length > labelBytesMax - _bytes)
        {
            IsFull = true;
            return;
        }

        _labels.Add(new MessageLabel(name.ToArray(), value.ToArray()).AsClaimed());
        _bytes += BytesOf(_labels[^1]);
    }

    /// <summary>Sets what a field says; false if it is already known, or has no such value.</summary>
    public bool TrySet(Fact fact, ReadOnlySpan<byte> value)
    {
        if (fact == Fact.None) return false;
        var before = _facts;
        _facts = fact switch
        {
            Fact.Host when _facts.Host.IsEmpty && IsName(value) => _facts with { Host = value.ToArray() },
            Fact.App when _facts.App.IsEmpty && IsName(value) => _facts with { App = value.ToArray() },
            Fact.ProcId when _facts.ProcId.IsEmpty && IsName(value) => _facts with { ProcId = value.ToArray() },
            Fact.Time when _facts.Time is null && FactValues.Time(value) is { } time => _facts with { Time = time },
            Fact.Facility when _facts.Facility is null && FactValues.Facility(value) is { } facility => _facts with { Facility = facility },
            Fact.Severity when _facts.Severity is null && FactValues.Severity(value) is { } severity => _facts with
            {
                Severity = severity,
                Facility = _facts.Facility ?? (FactValues.Pri(value) is > 7 and var pri ? pri >> 3 : null),
            },
            Fact.Level when _facts.Severity is null && FactValues.Level(value) is { } level => _facts with { Severity = level },
            _ => _facts,
        };
        return !ReferenceEquals(before, _facts);
    }

    private static bool IsName(ReadOnlySpan<byte> value) => value.Length is > 0 and <= NameBytesMax;

    private static int BytesOf(MessageLabel label) => label.Name.Length + label.Value.Length + 4; // With their lengths.
}
