using Massif.Cep;
using Massif.Configuration;
using Massif.Events;
using Massif.Query;

namespace Massif.Mis.Edge.Processing.Pipeline;

/// <summary>The fields by which a step tells events apart.</summary>
/// <param name="fields">The fields.</param>
/// <param name="withKind">Whether dataset, action, outcome, tags of steps, and the flags same_attempt and replayed also count.</param>
internal sealed class EventKey(string[] fields, bool withKind = false)
{
    private const int KindBytesMax = 4 + (2 * EventWord.LengthMax) + EventTags.BytesMax;

    private readonly RuleKey _fields = RuleKey.Parse(fields, Dialect.Decoded, _ => { }); // Each was checked, and there may be none.
    private readonly byte[] _bytes = new byte[(fields.Length * (1 + KeyReader.ValueBytesMax)) + KindBytesMax];

    /// <summary>Reads the key <c>key</c> of a map: a list of fields or labels; empty if it is missing.</summary>
    public static string[] Read(YamlMap map) => [.. Read(map, ParseName).Select(key => key.Text)];

    /// <summary>Reads a key that can have only fields of the schema.</summary>
    public static EventField[] ReadFields(YamlMap map) => [.. Read(map, Parse)];

    /// <summary>Returns the values of the event, valid until the next call. False if it lacks one of the fields.</summary>
    public bool TryGet(in EventView view, out ReadOnlySpan<byte> key)
    {
        var length = _fields.Read(view, _bytes);
        if (length >= 0 && withKind) length = AddKind(view, length);
        key = length < 0 ? default : _bytes.AsSpan(0, length);
        return length >= 0;
    }

    private static IEnumerable<T> Read<T>(YamlMap map, Func<string, T?> parse)
        where T : struct => map.Values("key", parse, "text, keyword, address or number fields", 0, RuleDefinition.KeyFieldsMax).Distinct();

    private static KeyName? ParseName(string name) => RuleKey.Parse([name], Dialect.Decoded, _ => { }).Names.IsEmpty ? null : new(name);

    private static EventField? Parse(string name) => FieldNames.TryParse(name, out var field) && KeyReader.CanRead(field) ? field : null;

    /// <summary>Unlike the fields of a key, action and outcome may be missing. Returns the new length of the key.</summary>
    private int AddKind(in EventView view, int end)
    {
        _bytes[end++] = (byte)view.Outcome;
        _bytes[end++] = (byte)((view.Flags.HasFlag(EventFlags.SameAttempt) ? 1 : 0) | (view.Flags.HasFlag(EventFlags.Replayed) ? 2 : 0));
        end = AddWord(view.Action, AddWord(view.Dataset, end));
        view.Tags.CopyTo(_bytes.AsSpan(end));
        return end + view.Tags.Length;
    }

    private int AddWord(ReadOnlySpan<byte> word, int end)
    {
        _bytes[end] = (byte)word.Length;
        word.CopyTo(_bytes.AsSpan(end + 1));
        return end + 1 + word.Length;
    }

    private readonly record struct KeyName(string Text);
}
