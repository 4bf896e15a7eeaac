using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Massif.Events;

namespace Massif.Query.Erasures;

/// <summary>Recognizes the values that an erasure is about in other texts: as a whole, and in any letter case.</summary>
/// <param name="values">The values.</param>
public sealed partial class ErasedNames(IReadOnlyList<string> values)
{
    /// <summary>Gets the values.</summary>
    public IReadOnlyList<string> Values => values;

    /// <summary>Returns a text as a term of a search.</summary>
    public static string ToTerm(string text) => Token.InQuotes(text);

    /// <summary>Returns whether a text has one of them. In a query, it can also be a part of a regular expression.</summary>
    public bool OccursIn(string? text)
    {
        if (text is null) return false;
        string[] forms = [WholeText.Decode(text), text.Replace("\\", "", StringComparison.Ordinal)];
        return forms.Distinct().Any(form => values.Any(value => WholeText.Has(form, value)));
    }

    /// <summary>Returns whether a string in a JSON value has one of them.</summary>
    public bool OccursIn(JsonElement json) => json.ValueKind switch
    {
        JsonValueKind.String => OccursIn(json.GetString()),
        JsonValueKind.Array => json.EnumerateArray().Any(OccursIn),
        JsonValueKind.Object => json.EnumerateObject().Any(member => OccursIn(member.Value)),
        _ => false,
    };

    /// <summary>Returns a condition for all events in which <see cref="FindIn"/> can find one. It has four patterns for each.</summary>
    public string ToCondition()
    {
        var patterns = values.SelectMany(value => SpellingsOf(value).Append(HexOf(value))).Distinct()
            .Select(spelling => Token.InQuotes($"*{LikePattern.Escape(spelling)}*"));
        return $"{ConditionField.AllValuesName} like ({string.Join(", ", patterns)})";
    }

    /// <summary>Returns those that an event has in any field, also encoded as in a URL or in hexadecimal digits.</summary>
    /// <returns>Each with the text by which an erasure takes the event.</returns>
    public IReadOnlyList<(string Value, string Spelling)> FindIn(in EventView view)
    {
        var texts = ValueTerm.AllTextsOf(view).ConvertAll(text => (Raw: text, Decoded: WholeText.Decode(text)));
        return
        [
            .. from value in values
               let spelling = texts.Select(text => FindSpelling(value, text.Raw, text.Decoded)).FirstOrDefault(one => one is not null)
               where spelling is not null
               select (value, spelling),
        ];
    }

    private static string? FindSpelling(string value, string raw, string decoded)
    {
        var spellings = SpellingsOf(value).Where(spelling => WholeText.Has(decoded, WholeText.Decode(spelling))).ToList();
        if (spellings.Count > 0) return spellings.Find(one => raw.Contains(one, StringComparison.OrdinalIgnoreCase)) ?? value;
        return raw.Contains(HexOf(value), StringComparison.OrdinalIgnoreCase)
            ? HexRun().Matches(raw).Select(run => run.Value)
                .FirstOrDefault(run => WholeText.Has(Encoding.UTF8.GetString(Convert.FromHexString(run)), value))
            : null;
    }

    private static string[] SpellingsOf(string value)
    {
        var inUrl = Uri.EscapeDataString(value);
        return [value, inUrl, inUrl.Replace("%20", "+", StringComparison.Ordinal)];
    }

    private static string HexOf(string value) => Convert.ToHexString(Encoding.UTF8.GetBytes(value));

    [GeneratedRegex(@"\b(?:[0-9A-Fa-f]{2}){3,}\b")]
    private static partial Regex HexRun();
}
