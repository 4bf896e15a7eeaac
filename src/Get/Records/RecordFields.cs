using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Records;

/// <summary>Collects the fields of one message. What was given counts, then the best name. The rest become labels.</summary>
/// <param name="given">What is already known.</param>
internal sealed class RecordFields(MessageFacts given)
{
    /// <summary>Most bytes of labels: the parser of the message needs room for its own.</summary>
    public const int LabelBytesMax = EventDraft.AttributeBytesMax * 3 / 4;

    /// <summary>Most bytes of the name of a label.</summary>
    public const int NameBytesMax = 255;

    private List<MessageLabel>? _labels; // Null while there are only the given ones.
    private Dictionary<Fact, (int Rank, MessageLabel Unlabeled)>? _chosen;
    private byte[] _fractionName = [];
    private MessageFacts _facts = given;
    private int _bytes = SentRecord.BytesOf(given.Labels) + (4 * given.Labels.Count);

    /// <summary>Gets or sets whether a field did not fit.</summary>
    public bool IsFull { get; set; }

    /// <summary>
    /// Gets everything that was collected. A sender that names the program has already read the header of the message, if there was one.
    /// What looks like a header then is a text of an author, who must not choose the program.
    /// </summary>
    public MessageFacts Facts => _facts with
    {
        Labels = _labels ?? _facts.Labels,
        MayHaveHeader = _facts.App.IsEmpty,
        IsShipped = !_facts.App.IsEmpty,
        HostCounts = !_facts.Host.IsEmpty,
    };

    /// <summary>Returns the facts of messages of which only one short label is known, or nothing if its value is empty.</summary>
    public static MessageFacts Of(ReadOnlySpan<byte> name, ReadOnlySpan<byte> value) =>
        new() { MayHaveHeader = true, Labels = value.IsEmpty ? [] : [new(name.ToArray(), value.ToArray())] };

    /// <summary>Takes a field for what it says, or as a label.</summary>
    public void Take(FactName meaning, ReadOnlySpan<byte> name, ReadOnlySpan<byte> value)
    {
        var isAmbiguous = FactNames.IsAmbiguous(meaning.Fact, value);
        if (isAmbiguous) meaning = FactNames.Demote(meaning);
        (int Rank, MessageLabel Unlabeled) rival = default;
        var hasRival = _chosen?.TryGetValue(KindOf(meaning.Fact), out rival) == true;
        if (!Offer(meaning, value, out var isUsual))
        {
            if (!name.IsEmpty && name.SequenceEqual(_fractionName))
                (_facts, _fractionName) = (_facts with { Time = _facts.Time + FactValues.Nanoseconds(value) }, []);
            AddLabel(name, value);
            return;
        }

        if (isAmbiguous && meaning.Fact == Fact.Level && Facts.Labels.Any(label => label.Name.Span.SequenceEqual("reqId"u8)))
            _facts = _facts with { Severity = FactValues.OfNextcloud(value) ?? _facts.Severity };
        if (meaning.Fact == Fact.Time) _fractionName = FactNames.FractionOf(name).ToArray();
        AddLabel(rival.Unlabeled.Name.Span, rival.Unlabeled.Value.Span);
        if (hasRival || meaning.IsLabelToo || !isUsual) AddLabel(name, value);
        else _chosen![KindOf(meaning.Fact)] = (meaning.Rank, new(name.ToArray(), value.ToArray()));
    }

    /// <summary>Takes a field for what it says, but never as a label.</summary>
    public void Offer(FactName meaning, ReadOnlySpan<byte> value) => Offer(meaning, value, out _);

    /// <summary>Keeps later fields from replacing what is known so far.</summary>
    public void Settle() => _chosen = null;

    /// <summary>Adds a label.</summary>
    public void AddLabel(ReadOnlySpan<byte> name, ReadOnlySpan<byte> value)
    {
        if (name.IsEmpty || value.IsEmpty) return;
        if (name.Length > NameBytesMax || value.Length > LabelBytesMax - _bytes)
        {
            IsFull = true;
            return;
        }

        (_labels ??= [.. _facts.Labels]).Add(new MessageLabel(name.ToArray(), value.ToArray()).AsStated());
        _bytes += BytesOf(_labels[^1]);
    }

    /// <summary>Sets what a field says; false if it is already known, or has no such value.</summary>
    public bool TrySet(Fact fact, ReadOnlySpan<byte> value) => !Has(fact) && TryReplace(fact, value, out _);

    /// <summary>Returns whether a value can name a host, program or process.</summary>
    public static bool IsName(ReadOnlySpan<byte> value) => value.Length is > 0 and <= NameBytesMax;

    private static Fact KindOf(Fact fact) =>
        fact is Fact.Priority or Fact.Level or Fact.LevelWord or Fact.OtelSeverity ? Fact.Severity : fact;

    private bool Offer(FactName meaning, ReadOnlySpan<byte> value, out bool isUsual)
    {
        isUsual = true;
        var kind = KindOf(meaning.Fact);
        var mayWin = !Has(kind) || (_chosen is not null && _chosen.TryGetValue(kind, out var rival) && meaning.Rank < rival.Rank);
        if (!mayWin || !TryReplace(meaning.Fact, value, out isUsual)) return false;
        (_chosen ??= [])[kind] = (meaning.Rank, default);
        return true;
    }

    private bool Has(Fact fact) => KindOf(fact) switch
    {
        Fact.Host => !_facts.Host.IsEmpty,
        Fact.App => !_facts.App.IsEmpty,
        Fact.ProcId => !_facts.ProcId.IsEmpty,
        Fact.Time => _facts.Time is not null,
        Fact.Facility => _facts.Facility is not null,
        Fact.Severity => _facts.Severity is not null,
        _ => true,
    };

    private bool TryReplace(Fact fact, ReadOnlySpan<byte> value, out bool isUsual)
    {
        isUsual = true;
        var before = _facts;
        _facts = KindOf(fact) switch
        {
            Fact.Host when IsName(value) => _facts with { Host = value.ToArray() },
            Fact.App when IsName(value) => _facts with { App = value.ToArray() },
            Fact.ProcId when IsName(value) => _facts with { ProcId = value.ToArray() },
            Fact.Time when FactValues.Time(value, offsetMinutes: 0, out isUsual) is { Nanoseconds: { } time } stated =>
                _facts with { Time = time, IsTimeLocal = (stated.Flags & EventFlags.TimeZoneAssumed) != 0 },
            Fact.Facility when FactValues.Facility(value) is { } facility => _facts with { Facility = facility },
            Fact.Severity when FactValues.Level(fact, value, out isUsual) is { } severity => _facts with
            {
                Severity = severity,
                Facility = _facts.Facility ?? (fact == Fact.Priority && FactValues.Pri(value) is > 7 and var pri ? pri >> 3 : null),
            },
            _ => _facts,
        };
        return !ReferenceEquals(before, _facts);
    }

    private static int BytesOf(MessageLabel label) => label.Name.Length + label.Value.Length + 4; // With their lengths.
}
