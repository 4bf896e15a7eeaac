using System.Globalization;
using System.Net;

namespace Massif.Mis.Edge.Tests.Oracle;

/// <summary>The values that a program has logged. It is all that the model knows.</summary>
/// <param name="Message">Its text.</param>
/// <param name="Level">The name of its level; null if it has none.</param>
/// <param name="Fields">Each value is a string, a long, a <see cref="SpelledAddress"/>, an array of values or a dictionary.</param>
/// <param name="Style">How the program escapes texts.</param>
internal sealed record SentEvent(string Message, string? Level, Dictionary<string, object> Fields, EscapeStyle Style)
{
    /// <summary>Gets the fields with the level.</summary>
    public Dictionary<string, object> FieldsAndLevel => Level is null ? Fields : new(Fields) { ["level"] = Level };

    /// <summary>Gets the text of every value.</summary>
    public string[] Texts => field ??= [Message, .. Leaves(FieldsAndLevel, "").Select(leaf => TextOf(leaf.Value))];

    /// <summary>Gets every address.</summary>
    public IEnumerable<IPAddress> Addresses =>
        Leaves(Fields, "").Select(leaf => leaf.Value).OfType<SpelledAddress>().Select(one => one.Value);

    /// <summary>Returns a value that is no array or dictionary as text.</summary>
    public static string TextOf(object value) =>
        value is SpelledAddress address ? address.Text : Convert.ToString(value, CultureInfo.InvariantCulture)!;

    /// <summary>Returns the values with a name, which has dots between the names of nested dictionaries.</summary>
    public IEnumerable<string> ValuesOf(string name) =>
        Leaves(Fields, "").Where(leaf => leaf.Name == name).Select(leaf => TextOf(leaf.Value));

    /// <summary>Returns what a program sends in a format that has neither arrays nor dictionaries: the first value of each name.</summary>
    public SentEvent Flattened() =>
        new(Message, Level, Leaves(Fields, "").DistinctBy(leaf => leaf.Name).ToDictionary(leaf => leaf.Name, leaf => leaf.Value), Style);

    /// <summary>Returns the message and the fields as one object.</summary>
    public Dictionary<string, object> With(string messageName) => new(FieldsAndLevel) { [messageName] = Message };

    private static IEnumerable<(string Name, object Value)> Leaves(object value, string name) => value switch
    {
        Dictionary<string, object> members => members.SelectMany(one => Leaves(one.Value, name == "" ? one.Key : $"{name}.{one.Key}")),
        object[] items => items.SelectMany(item => Leaves(item, name)),
        _ => [(name, value)],
    };
}

/// <summary>A text that contains one address.</summary>
internal sealed record SpelledAddress(IPAddress Value, string Text);
